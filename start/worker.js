// A worker: the program without a page. It gets the compiled program from the page, and loads nothing. `serve` in
// src/ui/browser/worker_pool.rs finds its work here, and answers.

import start, { begin } from 'quorum-page';

import { modules } from './modules.js';

async function run(chunks) {
  await start({ module_or_path: modules.get('program') });
  if (!await begin(chunks)) throw new Error(chunks.join(', '));
}

onmessage = ({ data: [given, work] }) => {
  for (const [name, module] of given) modules.set(name, module);
  globalThis.work = work;
  // An error has to reach the page, but the worker does not report rejected promises.
  run(/^play .*start\s+logs/s.test(work) ? ['workbench', 'editor'] : ['workbench']).catch((error) => setTimeout(() => { throw error; }));
};
// A browser that cannot hand over a compiled program has no workers for us.
onmessageerror = () => { throw new Error('The worker could not receive the Wasm module.'); };

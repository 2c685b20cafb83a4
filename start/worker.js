// A Web Worker, which runs the Wasm module without a UI. It gets the files that the page has compiled. `serve` in
// src/ui/browser/worker_pool.rs finds its work here, and answers.

import start, { begin } from 'quorum-page';

import { manifest, modules } from './modules.js';

async function run(chunks) {
  Object.assign(manifest, PROGRAM);
  await start({ module_or_path: modules.get('program') });
  if (!await begin(chunks)) throw new Error(chunks.join(', '));
}

onmessage = ({ data: [given, work] }) => {
  for (const [name, module] of given) modules.set(name, module);
  globalThis.work = work;
  // An error has to reach the page, but the worker does not report rejected promises.
  run(['workbench']).catch((error) => setTimeout(() => { throw error; }));
};
// A browser that cannot send a compiled Wasm module to a worker runs the tasks without workers.
onmessageerror = () => { throw new Error('The worker could not receive the Wasm module.'); };

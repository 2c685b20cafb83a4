// Loads the program, shows the progress, and starts it. PROGRAM has the addresses and the sizes of its files:
// scripts/program.mjs fills it in.

import start, { begin } from 'quorum-page';

import { filesOf, firstChunks } from './chunks.js';
import { compiled, loadWithModules, modules } from './modules.js';

const bar = document.querySelector('.loading progress');
const script = document.querySelector('link[rel=worker]');
// src/ui/browser/worker_pool.rs finds them here.
if (script) script.modules = modules;

// The page's own policy (scripts/assemble.mjs) forbids styles in attributes. As properties they are allowed.
const { setAttribute } = Element.prototype;
Element.prototype.setAttribute = function set(name, value) {
  if (name === 'style') this.style.cssText = value;
  else setAttribute.call(this, name, value);
};

/** Loads the files of these chunks, which moves the progress bar. */
function load(chunks) {
  const names = filesOf(chunks);
  bar.max = names.reduce((sum, name) => sum + PROGRAM.files[name].bytes, 0);
  bar.value = 0;
  return Promise.all(names.map((name) => compiled(name, (bytes) => { bar.value += bytes; })));
}

/** Starts the program with these chunks. It shows what the address asks for. Later chunks also wait for `loadStyles`. */
export async function open(chunks, loadStyles) {
  await load(chunks);
  loadWithModules(loadStyles);
  await start({ module_or_path: modules.get('program') });
  // The language may have changed on the home page meanwhile.
  const isHome = document.documentElement.dataset.playground === 'home';
  if (!await begin(isHome ? firstChunks() : chunks)) throw new Error(chunks.join(', '));
  // The program has read the course from the home page. Going back to that page loads it again.
  if (!isHome) document.getElementById('welcome-page')?.remove();
}

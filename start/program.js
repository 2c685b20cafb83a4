// Loads the Wasm module, shows the progress, and starts the app.

import start, { begin } from 'quorum-page';

import { filesOf } from './chunks.js';
import { compile, manifest, modules } from './modules.js';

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

/**
 * Downloads the Wasm files, which moves the progress bar, and starts the app.
 * @type {(program: Manifest, firstChunks: () => string[]) => Promise<void>}
 */
export async function open(program, firstChunks) {
  const chunks = firstChunks();
  const names = filesOf(Object.assign(manifest, program), chunks);
  bar.max = names.reduce((sum, name) => sum + program.files[name].bytes, 0);
  bar.value = 0;
  await Promise.all(names.map((name) => compile(name, (bytes) => { bar.value += bytes; })));
  await start({ module_or_path: modules.get('program') });
  // The language may have changed on the home page meanwhile.
  const isHome = document.documentElement.dataset.playground === 'home';
  if (!await begin(isHome ? firstChunks() : chunks)) throw new Error(firstChunks().join(', '));
  // The app has read the course from the home page. Going back to that page loads it again.
  if (!isHome) document.getElementById('welcome-page')?.remove();
}

// Loads the program, shows the progress, and starts it. PROGRAM has the addresses and the sizes of its files:
// scripts/program.mjs fills it in.

import start, { begin } from 'quorum-page';

import { filesOf, firstChunks } from './chunks.js';
import { compiled, modules } from './modules.js';

const bar = document.querySelector('.loading progress');
const script = document.querySelector('link[rel=worker]');
// src/ui/browser/crew.rs finds them here.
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

/** How long the page waits for a rehearsal, in milliseconds. */
const patience = 3_000;

/**
 * Starts a worker that rehearses the start: see start/rehearsal.js. Only Chromium needs this, and only Chromium has
 * `userAgentData`.
 */
function hire() {
  try {
    return script && navigator.userAgentData && new Worker(script.href);
  } catch {
    // A sandboxed frame has no workers.
  }
}

/** Resolves when the start was rehearsed, or could not be. */
async function rehearse(worker, chunks) {
  await new Promise((done) => {
    worker.onmessage = done;
    worker.onerror = (event) => {
      event.preventDefault();
      done();
    };
    setTimeout(done, patience);
    const text = document.querySelector('script[data-src]')?.textContent;
    // The worker's window counts as a frame, in which only this parameter opens the playground.
    const address = document.documentElement.dataset.playground ? new URL('?playground', location).href : location.href;
    const page = { address, lang: document.documentElement.lang, size: [innerWidth, innerHeight], text };
    worker.postMessage([modules, { chunks, page }]);
  });
  worker.terminate();
}

/** Starts the program with these chunks. It shows what the address asks for. */
export async function open(chunks) {
  const worker = hire();
  await load(chunks);
  if (worker) await rehearse(worker, chunks);
  await start({ module_or_path: modules.get('program') });
  // The language may have changed on the home page meanwhile.
  const isHome = document.documentElement.dataset.playground === 'home';
  const focused = document.activeElement?.closest('#first-frame [data-press]')?.dataset.press;
  if (!await begin(isHome ? firstChunks() : chunks)) throw new Error(chunks.join(', '));
  // The program has read the course from the home page. Going back to that page loads it again.
  for (const id of isHome ? ['first-frame'] : ['first-frame', 'welcome-bar', 'welcome-page']) document.getElementById(id)?.remove();
  // The focused button is gone with the first frame. Its live copy exists once the app has rendered, in a microtask.
  if (focused) setTimeout(() => document.querySelector(`#app [data-press="${focused}"]`)?.focus({ preventScroll: true }));
}

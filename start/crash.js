// The dialog for a crash of the app. A panic ends a Wasm module at once, so the app can't report it.

import { element } from './dom.js';

/**
 * Returns the storage areas that may have the run, in order of precedence.
 * @returns {Storage[]}
 */
function areas() {
  try {
    return [sessionStorage, localStorage];
  } catch {
    return [];
  }
}

/**
 * Moves the run to the key from which the app adds it to *Recent runs*.
 * @param {string} prefix
 * @param {string} run
 */
function setAside(prefix, run) {
  for (const area of areas().filter((one) => one.getItem(`${prefix}run`) === run)) {
    const isUntouched = area.getItem(`${prefix}untouched`) === run.slice(-6);
    // This makes room for the copy.
    for (const name of ['run', 'at', 'untouched']) area.removeItem(prefix + name);
    if (!isUntouched) area.setItem(`${prefix}before`, run);
  }
}

/** @param {Error | undefined} error */
function report(error) {
  const dialog = /** @type {HTMLDialogElement} */ (element('#broken'));
  // A browser API that throws ends the module too.
  const isFromApp = /wasm/.test(error?.stack ?? '') || error instanceof WebAssembly.RuntimeError;
  if (!isFromApp || dialog.open) return;
  // src/ui/app/autosave.rs sets it.
  const prefix = document.documentElement.dataset.slot;
  const run = (prefix && areas().map((area) => area.getItem(`${prefix}run`)).find(Boolean)) ?? '';
  Object.assign(element('#broken-save'), { href: URL.createObjectURL(new Blob([run])), hidden: !run });
  element('#broken-saved').hidden = !run;
  element('#broken-reload').addEventListener('click', () => location.reload());
  element('#broken-anew').addEventListener('click', () => {
    if (prefix) setAside(prefix, run);
    location.reload();
  });
  dialog.showModal();
}

export function handleCrashes() {
  addEventListener('error', (event) => report(event.error));
  addEventListener('unhandledrejection', (event) => report(event.reason));
}

// Opens the site search: with a button that has `data-site-search`, whose value is a query to start with, or with Ctrl+K or ⌘K.

import { element } from '../dom.js';
import { SearchDialog } from './dialog.js';

const QUERY_KEY = 'quorum.search';

/** Returns the tab's last query, so that a user who comes back from a result can choose another. */
function lastQuery() {
  try {
    return sessionStorage.getItem(QUERY_KEY) ?? '';
  } catch {
    return '';
  }
}

/** @param {string} query */
function saveQuery(query) {
  try {
    sessionStorage.setItem(QUERY_KEY, query);
  } catch {
    // The browser blocks storage.
  }
}

/** Focuses the top bar's search button, or the button of the menu that hides it. */
function focusTopBar() {
  for (const button of document.querySelectorAll('.topbar > :is(.topbar-search, .topbar-toggle)')) {
    /** @type {HTMLElement} */ (button).focus({ preventScroll: true });
    if (document.activeElement === button) return;
  }
}

/** @param {KeyboardEvent} event */
function isShortcut({ key, code, ctrlKey, metaKey, altKey, shiftKey, target }) {
  // In text fields on macOS, Ctrl+K deletes the rest of the line.
  const isEditing = ctrlKey && navigator.userAgent.includes('Mac') && target instanceof Element && target.matches('input, textarea');
  // A layout without Latin letters has no K, so the key's position counts.
  const isK = /^k$/i.test(key) || (code === 'KeyK' && /^[^ -~]$/.test(key));
  return (ctrlKey || metaKey) && !altKey && !shiftKey && isK && !isEditing;
}

/**
 * Handles the search buttons and the shortcut.
 * @param {string} folder The URL of the site's folder.
 * @param {string} app The URL of the app, without a query.
 */
export function handleSearch(folder, app) {
  /** @type {SearchDialog | undefined} */
  let dialog;
  /** @param {HTMLElement} [button] */
  const open = (button) => {
    /** @type {SearchConfig} */
    const config = JSON.parse(element('#site-search-config').textContent ?? '');
    dialog = new SearchDialog(config, { folder, app, isSingleFile: config.engine.startsWith('data:') });
    const { field } = dialog;
    field.addEventListener('input', () => saveQuery(field.value));
    // Safari doesn't focus a button that is clicked, and the browser returns the focus to the element that had it.
    button?.focus({ preventScroll: true });
    // The app may replace a prerendered button while the dialog is open.
    dialog.element.addEventListener('close', () => button && !button.offsetParent && focusTopBar());
    dialog.open(button?.dataset.siteSearch || lastQuery());
    saveQuery(field.value);
  };
  document.addEventListener('click', ({ target }) => {
    const button = /** @type {Element} */ (target).closest('[data-site-search]');
    if (button instanceof HTMLElement) open(button);
  });
  // An embed leaves the shortcut to the page around it.
  if ('framed' in document.documentElement.dataset) return;
  window.addEventListener('keydown', (event) => {
    // The console uses Ctrl+K as a shell does.
    if (event.defaultPrevented || !isShortcut(event)) return;
    event.preventDefault();
    open();
  });
  // The dialog keeps its keys from the listener above, and the browser would move the focus to its own search field.
  window.addEventListener('keydown', (event) => {
    if (!dialog?.element.open || !isShortcut(event)) return;
    event.preventDefault();
    dialog.field.focus();
    dialog.field.select();
  }, true);
}

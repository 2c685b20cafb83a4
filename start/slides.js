// Makes an iframe work in a slide deck: forwards unused keys to the host page, and tells the app when its slide is hidden.
// A same-origin host is accessed directly. Any other host exchanges messages: see "Slides" in docs/embedding.md.

import { isShown, watchShown } from './shown.js';

/** Keys, each with the elements in which the browser acts on them. */
const NATIVE_KEYS = /** @type {const} */ ([
  [/^(Tab|Shift|CapsLock)$/, '*'],
  [/./, 'dialog, textarea, select, input:not([type=range], [type=checkbox], [type=radio])'],
  [/^(Enter| )$/, 'button, summary, [type=checkbox], [type=radio]'],
  [/^Enter$/, 'a'],
  [/^(Arrow|Home|End)/, '[type=range], [type=radio]'],
]);

/** The origin of the host page, once it has sent a message. */
let hostOrigin = '';
/** Whether the host has sent a `visible` message, and is therefore known to handle `key` events. */
let hostHandlesKeys = false;
/**
 * The last element clicked, around which the browser scrolls if it can't take the focus.
 * @type {Element | null}
 */
let clicked = null;

/** @param {KeyboardEvent} event */
const isPlain = (event) => !(event.ctrlKey || event.metaKey || event.altKey || event.isComposing);

/**
 * Returns whether a key scrolls an element or one of its ancestors.
 * @param {string} key
 * @param {Element | null} element
 * @returns {boolean}
 */
function scrolls(key, element) {
  if (!element || !/^(Arrow|Home|End| )/.test(key)) return false;
  const { overflowX, overflowY } = getComputedStyle(element);
  const [overflow, excess] = /Left|Right/.test(key)
    ? [overflowX, element.scrollWidth - element.clientWidth]
    : [overflowY, element.scrollHeight - element.clientHeight];
  return (excess > 1 && (/auto|scroll/.test(overflow) || !element.parentElement)) || scrolls(key, element.parentElement);
}

/**
 * Sends a key to the host page. Returns whether the host handles it.
 * @param {KeyboardEvent} event
 */
function forward({ key, code, keyCode, shiftKey }) {
  // reveal.js reads only `keyCode`.
  const detail = { key, code, keyCode, shiftKey };
  const host = frameElement?.ownerDocument.defaultView;
  if (host) return !frameElement?.dispatchEvent(new host.KeyboardEvent('keydown', { ...detail, bubbles: true, composed: true, cancelable: true }));
  if (hostOrigin) parent.postMessage({ quorum: 1, event: 'key', ...detail }, hostOrigin === 'null' ? '*' : hostOrigin);
  return hostHandlesKeys;
}

/**
 * Forwards Page Up and Page Down, which clickers send, before the app can act on them.
 * @param {KeyboardEvent} event
 */
function forwardPageKey(event) {
  if (!/^Page(Up|Down)$/.test(event.key) || !isPlain(event)) return;
  event.stopImmediatePropagation();
  if (forward(event) || /** @type {Element} */ (event.target).matches('select, [type=range]')) event.preventDefault();
}

/** @param {KeyboardEvent} event */
function forwardUnusedKey(event) {
  const { key, target } = event;
  if (!(target instanceof Element) || !isPlain(event)) return;
  if (NATIVE_KEYS.some(([keys, selector]) => keys.test(key) && target.closest(selector))) return;
  if (scrolls(key, target.contains(clicked) ? clicked : target)) return;
  // The app's listener runs after this one.
  setTimeout(() => event.defaultPrevented || forward(event));
}

/**
 * Tells the app whether its slide is shown: see src/ui/browser/visibility.rs.
 * @param {boolean} shown
 */
function setShown(shown) {
  document.documentElement.toggleAttribute('data-concealed', !shown);
  document.dispatchEvent(new Event('visibilitychange'));
  // Space and the arrow keys would otherwise control an embed that the audience can't see.
  if (!shown && document.hasFocus()) parent.focus();
}

/**
 * Connects this iframe to its host page.
 * @param {string | null} allowedOrigin the `host` parameter
 */
export function joinSlides(allowedOrigin) {
  addEventListener('keydown', forwardPageKey, true);
  addEventListener('keydown', forwardUnusedKey);
  addEventListener('pointerdown', ({ target }) => { clicked = /** @type {Element} */ (target); }, true);
  addEventListener('message', (event) => {
    const { source, origin, data } = event;
    if (source !== parent || data?.quorum !== 1 || (allowedOrigin ?? origin) !== origin) return;
    hostOrigin = origin;
    if (!('visible' in data)) return;
    // The app would take the message for a method call.
    event.stopImmediatePropagation();
    hostHandlesKeys = true;
    setShown(Boolean(data.visible));
  });
  const frame = frameElement;
  if (!frame) return parent.postMessage({ quorum: 1, event: 'loading' }, '*');
  const watch = () => {
    setShown(isShown(frame));
    // The host's observers would keep this page in memory.
    addEventListener('pagehide', watchShown(frame, setShown), { once: true });
  };
  watch();
  window.addEventListener('pageshow', ({ persisted }) => persisted && watch());
}

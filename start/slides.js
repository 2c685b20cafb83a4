// Makes an iframe work in a slide deck: forwards unused keys and swipes to the host page, and tells the app when its slide is hidden.
// A same-origin host is accessed directly. Any other host exchanges messages: see docs/embedding.md.

import { isShown, watchShown } from './shown.js';

/** Keys, each with the elements in which the browser acts on them. */
const NATIVE_KEYS = /** @type {const} */ ([
  [/^(Tab|Shift|CapsLock)$/, '*'],
  [/./, 'dialog, textarea, select, input:not([type=range], [type=checkbox], [type=radio])'],
  [/^(Enter| )$/, 'button, summary, [type=checkbox], [type=radio]'],
  [/^Enter$/, 'a'],
  [/^(Arrow|Home|End)/, '[type=range], [type=radio]'],
]);

/** The time for which a slide shows its controls after the pointer has moved, in milliseconds. */
const POINTING_MS = 2_500;
/** The horizontal distance from which a touch is a swipe, in pixels. */
const SWIPE_DISTANCE = 50;

/** It has `tabbing` while the user moves the focus with Tab, and `pointing` after the pointer has moved: see styles/playground/slide.css. */
const { dataset } = document.documentElement;
/** The origin of the host page, once it has sent a message. */
let hostOrigin = '';
/** Whether the host has sent a `visible` message, and is therefore known to handle `key` events. */
let hostHandlesKeys = false;
/**
 * The last element clicked, around which the browser scrolls if it can't take the focus.
 * @type {Element | null}
 */
let clicked = null;
let pointerTimer = 0;
/**
 * The start of the touch that may become a swipe.
 * @type {PointerEvent | null}
 */
let swipeStart = null;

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
 * @param {Pick<KeyboardEvent, 'key' | 'code' | 'keyCode' | 'shiftKey'>} event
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
 * Forwards the keys that clickers send before the app can act on them: Page Up and Page Down, and in a code block on a slide
 * also Space and the arrows, unless they are meant for a dialog, a field or a control that Tab has reached.
 * @param {KeyboardEvent} event
 */
function forwardClickerKey(event) {
  const [key, target] = [event.key, /** @type {HTMLElement} */ (event.target)];
  const isSlideKey = /^(Arrow| )/.test(key) && !dataset.tabbing && document.querySelector('.as-slide') && !target.closest('dialog, select, [type=text]');
  if (!(isSlideKey || /^Page(Up|Down)$/.test(key)) || !isPlain(event)) return;
  event.stopImmediatePropagation();
  if (forward(event) || target.matches('select, [type=range]')) event.preventDefault();
}

/**
 * Notes a finger that touches a code block on a slide, unless it is meant for something that can be dragged.
 * @param {PointerEvent} event
 */
function startSwipe(event) {
  const target = /** @type {Element} */ (event.target);
  const isFree = target.closest('.as-slide') && !target.closest('dialog, input, .stage:has(.wall) :is(.member, .member-text, .wall)') && !scrolls('ArrowLeft', target);
  swipeStart = isFree && event.pointerType === 'touch' && event.isPrimary ? event : null;
  // The app would draw a partition.
  if (swipeStart && target.matches('.ground')) event.stopPropagation();
}

/**
 * Forwards a horizontal swipe as an arrow key, because the deck can't see a touch in the iframe.
 * @param {TouchEvent} event
 */
function endSwipe({ changedTouches: [end] }) {
  if (!swipeStart) return;
  const distance = end.clientX - swipeStart.clientX;
  const [key, keyCode] = distance < 0 ? ['ArrowRight', 39] : ['ArrowLeft', 37];
  if (Math.abs(distance) > Math.max(SWIPE_DISTANCE, Math.abs(end.clientY - swipeStart.clientY))) forward({ key, code: key, keyCode, shiftKey: false });
}

/** Shows a slide's controls for a while. */
function showControls() {
  if (!document.querySelector('.as-slide')) return;
  dataset.pointing ??= '';
  clearTimeout(pointerTimer);
  pointerTimer = window.setTimeout(() => delete dataset.pointing, POINTING_MS);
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
  addEventListener('keydown', forwardClickerKey, true);
  addEventListener('keydown', forwardUnusedKey);
  addEventListener('pointerdown', ({ target }) => {
    clicked = /** @type {Element} */ (target);
    delete dataset.tabbing;
    showControls();
  }, true);
  window.addEventListener('pointerdown', startSwipe, true);
  window.addEventListener('touchend', endSwipe, true);
  // The `keydown` of a Tab that enters the iframe is the host page's.
  window.addEventListener('keyup', ({ key }) => { if (key === 'Tab') dataset.tabbing ??= key; }, true);
  addEventListener('pointermove', showControls, true);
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

// Handles a presenter's keys before the page does, for the blocks on the current slide and for a block in full screen.

import { precedes } from '../dom.js';

/** @import { App } from '../app.js' */
/** @import { Frame } from '../frame.js' */
/** @import { Deck } from './slide.js' */

/** @typedef {{ element: Element, app: App, frame: Frame, deck: Deck | undefined }} Presented */

/** @type {Record<string, number | undefined>} */
const DIRECTIONS = { PageDown: 1, ArrowRight: 1, ArrowDown: 1, ' ': 1, PageUp: -1, ArrowLeft: -1, ArrowUp: -1 };

/** @type {Set<Presented>} */
const blocks = new Set();

/**
 * Returns 1 for a forward key, -1 for a backward key, and otherwise 0.
 * @param {KeyboardEvent} event
 */
function directionOf({ key, shiftKey, ctrlKey, altKey, metaKey }) {
  if (ctrlKey || altKey || metaKey) return 0;
  if (shiftKey) return key === ' ' ? -1 : 0;
  return DIRECTIONS[key] ?? 0;
}

/**
 * Finishes the step that is playing. Returns whether there is one.
 * @param {Presented} block
 */
function finishStep({ app }) {
  const { stop, isUnderWay } = app.progress;
  if (isUnderWay) app.moveTo(stop, { plays: false });
  return isUnderWay;
}

/**
 * Plays to the next stop, or returns to the previous one. Returns whether there is one.
 * @param {Presented} block
 * @param {number} direction
 */
function move({ app }, direction) {
  const stop = app.progress.stop + direction;
  const exists = stop >= 0 && stop <= app.progress.lastStop;
  if (exists) app.moveTo(stop, { plays: direction > 0 });
  return exists;
}

/**
 * Moves the first of the current slide's blocks that needs the key. Returns whether there is one.
 * @param {number} direction
 */
function pressOnSlide(direction) {
  const current = [...blocks].filter(({ deck }) => deck?.isCurrent()).toSorted((a, b) => (precedes(a.element, b.element) ? -direction : direction));
  return (direction > 0 && current.some(finishStep)) || current.some((block) => block.deck?.leavesKeyToBlock(direction) && move(block, direction));
}

/** @param {KeyboardEvent} event */
function handleKey(event) {
  const direction = event.type === 'keydown' ? directionOf(event) : 0;
  const fullScreen = [...blocks].find(({ frame }) => frame.isFullScreen);
  if (fullScreen) {
    event.stopImmediatePropagation();
    if (direction && !(direction > 0 && finishStep(fullScreen))) move(fullScreen, direction);
    // These keys would scroll the hidden page.
    if (direction || /^(Home|End|Page|Arrow)/.test(event.key)) event.preventDefault();
    return;
  }
  const [target] = event.composedPath();
  const isTyped = target instanceof HTMLElement && (target.isContentEditable || target.matches(`input, textarea, select${event.key === ' ' ? ', button' : ''}`));
  if (!direction || isTyped || !pressOnSlide(direction)) return;
  event.stopImmediatePropagation();
  event.preventDefault();
}

/**
 * Lets the presenter's keys move a block.
 * @param {Presented} block
 * @param {AbortSignal} signal
 */
export function followClicker(block, signal) {
  blocks.add(block);
  signal.addEventListener('abort', () => blocks.delete(block));
  for (const type of /** @type {const} */ (['keydown', 'keypress', 'keyup'])) addEventListener(type, handleKey, true);
}

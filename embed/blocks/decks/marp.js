// Connects a block to a Marp deck. Marp counts its fragments only when it starts, so the block takes the keys before it.

import { precedes } from '../dom.js';
import { linkCopies } from './marp-presenter.js';

/** @import { Deck, SlideBlock } from './slide.js' */

const CURRENT = '.bespoke-marp-active';

/**
 * @param {SlideBlock} block
 * @param {AbortSignal} signal
 * @returns {Deck}
 */
export function joinMarp(block, signal) {
  const { element, slide, app } = block;
  const isCurrent = () => slide.closest(CURRENT) !== null;
  /** Shows the start of a block on a later slide, and the end of one on an earlier slide. */
  const resetIfHidden = () => {
    const current = document.querySelector(CURRENT);
    if (!current || isCurrent()) return;
    const stop = precedes(element, current) ? app.progress.lastStop : 0;
    if (stop !== app.progress.stop || app.progress.isUnderWay) app.moveTo(stop, { plays: false });
  };
  const shareProgress = linkCopies(block, signal);
  const update = () => {
    resetIfHidden();
    shareProgress({ sends: isCurrent() });
  };
  const observer = new MutationObserver(update);
  for (const other of document.querySelectorAll('[data-marpit-svg]')) observer.observe(other, { attributeFilter: ['class'] });
  signal.addEventListener('abort', () => observer.disconnect());

  /** @param {number} direction */
  const leavesKeyToBlock = (direction) => {
    // The list items before the block appear first, and those after it disappear first.
    const due = slide.querySelectorAll(`[data-bespoke-marp-fragment=${direction > 0 ? 'inactive' : 'active'}]`);
    return ![...due].some((item) => precedes(item, element) === direction > 0);
  };
  return { isCurrent, leavesKeyToBlock, update };
}

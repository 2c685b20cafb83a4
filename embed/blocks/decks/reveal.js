// Gives a block an invisible reveal.js fragment for each of its stops. Keys, swipes, the URL and the speaker view then move it.

import { precedes } from '../dom.js';

/** @import { Deck, SlideBlock } from './slide.js' */

const INDEX = 'data-fragment-index';

/** Returns whether reveal.js prints. It would make a page of each fragment. */
const isPrintView = () => document.documentElement.matches('.print-pdf, .reveal-print') || /[?&](print-pdf|view=print)/.test(location.search);
/** @param {Element} fragment */
const indexOf = (fragment) => Number(fragment.getAttribute(INDEX));

/**
 * Adds `count` fragments after a block.
 * @param {SlideBlock} block
 * @param {number} count
 */
function insertFragments({ element, slide }, count) {
  const others = [...slide.querySelectorAll('.fragment')];
  const added = Array.from({ length: count }, () => Object.assign(document.createElement('span'), { className: 'fragment', hidden: true }));
  for (const fragment of added) fragment.toggleAttribute('data-quorum-stop');
  // Once reveal.js has numbered a slide's fragments, it puts those without a number last.
  if (others.every((other) => other.hasAttribute(INDEX))) {
    const first = Math.max(-1, ...others.filter((other) => precedes(other, element) || element.contains(other)).map(indexOf)) + 1;
    for (const other of others.filter((one) => indexOf(one) >= first)) other.setAttribute(INDEX, String(indexOf(other) + count));
    added.forEach((fragment, i) => fragment.setAttribute(INDEX, String(first + i)));
  }
  element.after(...added);
  return added;
}

/**
 * Removes a block's fragments, also from a copy of the slide's HTML.
 * @param {SlideBlock} block
 */
function removeFragments({ element }) {
  for (let next = element.nextElementSibling; next?.matches('[data-quorum-stop]'); next = element.nextElementSibling) next.remove();
}

/**
 * @param {SlideBlock} block
 * @param {AbortSignal} signal
 * @returns {Deck}
 */
export function joinReveal(block, signal) {
  const { slide, app } = block;
  /** @type {HTMLElement[]} */
  let fragments = [];
  const isCurrent = () => slide.matches('.present:not(.overview *)');
  const countVisible = () => fragments.filter((fragment) => fragment.matches('.visible')).length;

  const observer = new MutationObserver(() => {
    const [stop, before] = [countVisible(), app.progress.stop];
    if (stop !== before) app.moveTo(stop, { plays: stop === before + 1 && isCurrent() });
  });

  const update = () => {
    const count = isPrintView() ? 0 : app.progress.lastStop;
    if (count !== fragments.length) {
      removeFragments(block);
      fragments = insertFragments(block, count);
      for (const fragment of fragments) observer.observe(fragment, { attributeFilter: ['class'] });
      if (slide.closest('.past') && app.progress.stop !== count) app.moveTo(count, { plays: false });
    }
    const { stop } = app.progress;
    if (count === 0 || stop === countVisible()) return;
    // Only the deck's own method tells the speaker view. A deck that is imported as a module has no global.
    if (isCurrent()) Reflect.get(window, 'Reveal')?.navigateFragment?.(indexOf(fragments[0]) + stop - 1);
    fragments.forEach((fragment, i) => fragment.classList.toggle('visible', i < stop));
  };

  const checkPrintView = () => {
    if (!isPrintView() || signal.aborted) return;
    update();
    block.onPrintView();
  };
  const rootObserver = new MutationObserver(checkPrintView);
  rootObserver.observe(document.documentElement, { attributeFilter: ['class'] });
  queueMicrotask(checkPrintView);
  signal.addEventListener('abort', () => {
    observer.disconnect();
    rootObserver.disconnect();
    for (const fragment of fragments) fragment.remove();
  });
  return { isCurrent, leavesKeyToBlock: () => false, update };
}

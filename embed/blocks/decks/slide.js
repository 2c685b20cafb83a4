// Recognises the slides of reveal.js, which Quarto and Pandoc use too, and of Marp.

import { joinMarp } from './marp.js';
import { joinReveal } from './reveal.js';

/** @import { App } from '../app.js' */

/**
 * @typedef {object} SlideBlock
 * @property {HTMLElement} element
 * @property {HTMLElement} slide
 * @property {App} app
 * @property {() => void} onPrintView Called when the deck lays out its slides as pages.
 */

/**
 * @typedef {object} Deck A block's connection to its deck.
 * @property {() => boolean} isCurrent Returns whether the block's slide is being presented.
 * @property {(direction: number) => boolean} leavesKeyToBlock Returns whether a forward (1) or backward (-1) key must move the block directly.
 * @property {() => void} update Brings the deck in line with the app's progress.
 */

/**
 * Returns the slide that has a block, if there is one.
 * @param {Element} block
 * @returns {HTMLElement | null}
 */
export const slideOf = (block) => block.closest('.reveal .slides section, [data-marpit-svg] > foreignObject > section');

/**
 * @param {SlideBlock} block
 * @param {AbortSignal} signal
 * @returns {Deck}
 */
export const joinDeck = (block, signal) => (block.slide.closest('.reveal') ? joinReveal : joinMarp)(block, signal);

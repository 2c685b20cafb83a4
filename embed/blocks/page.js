// Keeps an embed for each `quorum` code block while the page changes.

import { Block } from './block.js';
import { findBlocks } from './markup.js';

/** Marks a window whose blocks are watched. Client-side navigation may run the script tag again. */
const IS_WATCHED = Symbol.for('quorum-blocks');

/**
 * Turns the document's `quorum` code blocks into embeds, now and after every change.
 * @param {Promise<string>} home The URL of Quorum's folder, once `<quorum-cluster>` is defined. Its error says why it can't be.
 */
export function watchBlocks(home) {
  // The blocks report the error, if there are any.
  home.catch(() => {});
  if (IS_WATCHED in window) return;
  Object.assign(window, { [IS_WATCHED]: true });
  /** @type {Map<HTMLElement, Block>} */
  const blocks = new Map();

  const update = () => {
    const found = findBlocks();
    for (const [element, block] of blocks) {
      if (found.has(element) && !block.hasLostEmbed) continue;
      block.dispose();
      blocks.delete(element);
    }
    for (const [element, script] of found) {
      const block = blocks.get(element) ?? new Block(element, home);
      blocks.set(element, block);
      block.setScript(script);
    }
  };
  const start = () => {
    new MutationObserver(update).observe(document, { childList: true, characterData: true, subtree: true });
    update();
  };
  // Until then, the parser may be in the middle of a block.
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', start);
  else start();
}

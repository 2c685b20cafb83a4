// Shows the live block instead of its image, in notes that "Download with images" has written.
//
// There, a block is in a closed `<details data-quorum>` below its image. Only attributes change, because React or Vue may own the nodes.

import { sheetOf } from './dom.js';

/** The attribute of a `<details>` that shows only its block. Its value is `alone` while the image above is hidden. */
const LIVE = 'data-quorum-live';
/** The caption of an image on a slide of Quarto's, which has no element around both. */
const LOOSE_CAPTION = 'img + .caption';
/** The image above such a `<details>`, with its paragraph, figure or caption. */
const IMAGE = `:is(img, :has(img), ${LOOSE_CAPTION}):has(+ [${LIVE}=alone]), img:has(+ .caption + [${LIVE}=alone])`;
/** Declarations that remove a theme's box. Docusaurus also collapses the content itself, with inline styles. */
const UNSTYLED = ['display: block', 'height: auto', 'margin-inline: 0', 'padding: 0', 'border: 0', 'background: none', 'box-shadow: none', 'overflow: visible']
  .map((declaration) => `${declaration} !important;`).join(' ');
const CSS = `[${LIVE}] > summary, ${IMAGE} { display: none !important }
  [${LIVE}], [${LIVE}] :is([class*=collapsibleContent], :has(> [class*=collapsibleContent])) { ${UNSTYLED} }`;

export class Illustration {
  #details;

  /**
   * Opens the `<details>` of `block`, if it has one, and hides the image.
   * @param {HTMLElement} block
   * @param {AbortSignal} signal Restores both.
   */
  constructor(block, signal) {
    const details = this.#details = /** @type {HTMLDetailsElement | null} */ (block.closest('details[data-quorum]'));
    if (!details) return;
    if (!document.adoptedStyleSheets.includes(sheetOf(CSS))) document.adoptedStyleSheets.push(sheetOf(CSS));
    details.open = true;
    this.showImage(false);
    signal.addEventListener('abort', () => {
      details.open = false;
      details.removeAttribute(LIVE);
    });
  }

  /**
   * Sets whether the image is shown too. Anything else above the block, such as prose with an icon, always is.
   * @param {boolean} isShown
   */
  showImage(isShown) {
    const above = this.#details?.previousElementSibling;
    // Pandoc, Quarto and Hexo repeat the alt text as a caption.
    const caption = above?.matches(LOOSE_CAPTION) ? above : above?.querySelector('figcaption, .caption');
    const isProse = above?.textContent.trim() !== (caption?.textContent.trim() ?? '');
    this.#details?.setAttribute(LIVE, isShown || isProse ? '' : 'alone');
  }
}

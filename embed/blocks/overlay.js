// Shows content in the place of a code block, without moving or removing any of the block's nodes, which React or Vue may own.
//
// A `<div>` gets a shadow root. Frameworks don't see that, so it is safe even before hydration. A bare `<pre>` can't have one, and
// gets an extra child instead.

import { div, sheetOf } from './dom.js';

/** The tag name of the extra child of a `<pre>`. */
const EXTRA_CHILD = 'quorum-block';
/** The attribute of a `<pre>` whose text is hidden. It has the media type: `all` or `print`. */
const COVERED = 'data-quorum-covered';
/** The attribute with which Marp shrinks a `<pre>` to the width of its text. */
const MARP_SCALING = 'data-auto-scaling';
/** Declarations that remove the look of a code block, but keep its place in the layout. */
const UNSTYLED = ['width: auto', 'padding: 0', 'border: 0', 'background: none', 'box-shadow: none', 'max-height: none', 'overflow: visible', 'break-inside: auto', 'break-before: avoid']
  .map((declaration) => `${declaration} !important;`).join(' ');

/** Declarations that give an element the block's width, also if the block is a flex or grid container. */
const FULL_WIDTH = 'flex: 1 1 100%; grid-column: 1 / -1; width: 100%; min-width: 0';
const SHADOW_CSS = `.overlay { all: initial; display: block; visibility: inherit; pointer-events: inherit; ${FULL_WIDTH} }`;
/** @param {string} media */
const coveringCss = (media) => `@media ${media} {
  :host { ${UNSTYLED} }
  :host::before, :host::after, slot { display: none !important }
}`;
/** The rule for a `<div>` that shows its text below the content. */
const STACKED_CSS = ':host { flex-wrap: wrap }';
const PAGE_CSS = `${EXTRA_CHILD} { display: block; ${FULL_WIDTH} } ${['all', 'print'].map((media) => {
  const pre = `[${COVERED}=${media}]`;
  return `@media ${media} {
    ${pre} { ${UNSTYLED} font-size: 0 !important; margin-block: 16px !important }
    marp-pre${pre} { display: block }
    :is(.reveal, [data-marpit-svg]) ${pre} { margin-block: 0 !important }
    ${pre}::before, ${pre}::after, ${pre} > :not(${EXTRA_CHILD}) { display: none !important }
  }`;
}).join('')}`;

export class Overlay {
  #block;
  #shadow;
  #css;
  #container;
  #marpScaling;

  /**
   * Adds `content` to the page, and hides the block's text.
   * @param {HTMLElement} block
   * @param {Node[]} content
   * @param {string} css The content's style sheet.
   */
  constructor(block, content, css) {
    this.#block = block;
    this.#css = css;
    // A copy of the page's HTML, such as reveal.js's, has the extra child without its content.
    block.querySelector(EXTRA_CHILD)?.remove();
    this.#marpScaling = block.getAttribute(MARP_SCALING);
    block.removeAttribute(MARP_SCALING);
    const host = block.matches('div') ? block : block.appendChild(document.createElement(EXTRA_CHILD));
    if (host !== block && !document.adoptedStyleSheets.includes(sheetOf(PAGE_CSS))) document.adoptedStyleSheets.push(sheetOf(PAGE_CSS));
    this.#container = div('overlay', ...content);
    this.#shadow = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    this.#shadow.replaceChildren(this.#container, document.createElement('slot'));
    this.showText(false);
  }

  /** Whether the content is still in the block. A highlighter that rewrites a `<pre>` removes it. */
  get isAttached() {
    return this.#container.isConnected;
  }

  /**
   * Sets whether the screen has the block's text too. Paper never has it.
   * @param {boolean} isShown
   */
  showText(isShown) {
    const media = isShown ? 'print' : 'all';
    this.#shadow.adoptedStyleSheets = [SHADOW_CSS, this.#css, coveringCss(media), ...isShown ? [STACKED_CSS] : []].map(sheetOf);
    if (this.#shadow.host !== this.#block) this.#block.setAttribute(COVERED, media);
  }

  /** Restores the block. A shadow root can't be removed, so its slot stays. */
  remove() {
    this.#container.remove();
    this.#shadow.adoptedStyleSheets = [];
    this.#block.querySelector(EXTRA_CHILD)?.remove();
    this.#block.removeAttribute(COVERED);
    if (this.#marpScaling !== null) this.#block.setAttribute(MARP_SCALING, this.#marpScaling);
  }
}

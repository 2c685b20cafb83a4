// Shows an embed in the place of a code block, without moving or removing any of the block's nodes, which React or Vue may own.
//
// A `<div>` gets a shadow root. Frameworks don't see that, so it is safe even before hydration. A bare `<pre>` can't have one, and
// gets an extra child instead. The text stays visible until the embed is ready, and is what the browser prints.

/** The tag name of the extra child of a `<pre>`. */
const EXTRA_CHILD = 'quorum-block';
/** The attribute of a `<pre>` whose text is hidden. */
const COVERED = 'data-quorum-covered';
/** Declarations that remove the look of a code block, but keep its place in the layout. */
const UNSTYLED = ['padding: 0', 'border: 0', 'background: none', 'box-shadow: none', 'max-height: none', 'overflow: visible']
  .map((declaration) => `${declaration} !important;`).join(' ');

// An embed that is loading takes no space, but has its final width. One faint row of pixels remains, because browsers
// throttle an iframe that isn't rendered.
const SHADOW_CSS = 'div { height: 1px; margin-bottom: -1px; overflow: hidden; opacity: 0.01 }';
const COVERING_CSS = `@media screen {
  :host { ${UNSTYLED} }
  :host::before, :host::after, slot { display: none !important }
  div { height: auto; margin: 0; opacity: 1 }
}`;
const PAGE_CSS = `${EXTRA_CHILD} { display: block }
@media screen {
  pre[${COVERED}] { ${UNSTYLED} font-size: 0 !important; margin-block: 16px !important }
  pre[${COVERED}]::before, pre[${COVERED}]::after, pre[${COVERED}] > :not(${EXTRA_CHILD}) { display: none !important }
}`;

/** @type {Map<string, CSSStyleSheet>} */
const sheets = new Map();

/**
 * Returns a constructed style sheet, which a Content Security Policy allows without `unsafe-inline`.
 * @param {string} css
 */
function sheetOf(css) {
  const sheet = sheets.get(css) ?? new CSSStyleSheet();
  if (!sheets.has(css)) sheet.replaceSync(css);
  sheets.set(css, sheet);
  return sheet;
}

/**
 * Removes the extra child and the attribute from a block. A copy of the page's HTML, such as reveal.js's, has them without an embed.
 * @param {HTMLElement} block
 */
export function removeLeftovers(block) {
  block.querySelector(EXTRA_CHILD)?.remove();
  block.removeAttribute(COVERED);
}

export class Overlay {
  #block;
  #shadow;
  #container = Object.assign(document.createElement('div'), { inert: true });

  /**
   * Adds the embed to the page, still invisible.
   * @param {HTMLElement} block
   * @param {HTMLElement} embed
   */
  constructor(block, embed) {
    this.#block = block;
    const host = block.matches('div') ? block : block.appendChild(document.createElement(EXTRA_CHILD));
    if (host !== block && !document.adoptedStyleSheets.includes(sheetOf(PAGE_CSS))) document.adoptedStyleSheets.push(sheetOf(PAGE_CSS));
    this.#shadow = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
    this.#shadow.adoptedStyleSheets = [sheetOf(SHADOW_CSS)];
    this.#container.append(embed);
    this.#shadow.replaceChildren(this.#container, document.createElement('slot'));
  }

  /** Whether the embed is still in the block. A highlighter that rewrites a `<pre>` removes it. */
  get isAttached() {
    return this.#container.isConnected;
  }

  /** Shows the embed instead of the text. */
  show() {
    this.#container.inert = false;
    this.#shadow.adoptedStyleSheets = [sheetOf(SHADOW_CSS), sheetOf(COVERING_CSS)];
    if (this.#shadow.host !== this.#block) this.#block.setAttribute(COVERED, '');
  }

  /** Shows the text again. A shadow root can't be removed, so its slot stays. */
  remove() {
    this.#container.remove();
    this.#shadow.adoptedStyleSheets = [];
    removeLeftovers(this.#block);
  }
}

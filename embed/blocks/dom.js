// DOM helpers. A Content Security Policy allows their elements and style sheets without `unsafe-inline`.

/** @type {Map<string, CSSStyleSheet>} */
const sheets = new Map();

/**
 * Returns the one constructed style sheet with this text.
 * @param {string} css
 */
export function sheetOf(css) {
  const sheet = sheets.get(css) ?? new CSSStyleSheet();
  if (!sheets.has(css)) sheet.replaceSync(css);
  sheets.set(css, sheet);
  return sheet;
}

/**
 * Creates a `<div>`.
 * @param {string} className
 * @param {(Node | string)[]} children
 */
export function div(className, ...children) {
  const element = Object.assign(document.createElement('div'), { className });
  element.append(...children);
  return element;
}

/**
 * Creates a `<div>` with an author's text, in that text's writing direction.
 * @param {string} className
 * @param {string} text
 */
export const textDiv = (className, text) => Object.assign(div(className, text), { dir: 'auto' });

/**
 * Returns whether `a` comes before `b` in the document, or contains it.
 * @param {Node} a
 * @param {Node} b
 */
export const precedes = (a, b) => Boolean(a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING);

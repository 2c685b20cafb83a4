// Fits the first frame's ring to a phone. It is drawn for one size, and merely scaled it would jump when the app starts.

import { element } from './dom.js';
import { ringAt } from './ring-layout.js';

/**
 * Moves the members and links of a prerendered stage to where the app will draw them.
 * @param {Element} stage
 * @param {DOMRectReadOnly} size
 */
function fitRing(stage, { width, height }) {
  const table = JSON.parse(element('#phone-layouts').innerHTML);
  if (width < table.widths[0] || width > table.widths.at(-1)) return;
  const layers = stage.querySelectorAll('svg');
  const drawn = layers[0].viewBox.baseVal;
  const [from, to] = [ringAt(table, drawn.width, drawn.height), ringAt(table, width, height)];
  const stretch = new DOMMatrix().translate(width / 2, to[0]).scale(to[1] / from[1], to[2] / from[2]).translate(-drawn.width / 2, -from[0]);
  /** @type {(part: Element) => DOMMatrix} */
  const matrixOf = (part) => DOMMatrix.fromMatrix(/** @type {SVGGElement} */ (part).transform.baseVal.consolidate()?.matrix);
  let move = stretch;
  // A member's text and power button follow it in the document, and move with it.
  for (const part of stage.querySelectorAll('.links, .member, .member-text, .power')) {
    const matrix = matrixOf(part);
    if (part.matches('.member')) {
      const { x, y } = stretch.transformPoint({ x: matrix.e, y: matrix.f });
      move = new DOMMatrix().translate(x, y).scale(to[3] / from[3]).translate(-matrix.e, -matrix.f);
    }
    part.setAttribute('transform', String(move.multiply(matrix)));
  }
  for (const layer of layers) layer.setAttribute('viewBox', `0 0 ${width} ${height}`);
}

/** @param {Element} firstFrame */
export function fitFirstFrame(firstFrame) {
  const observer = new ResizeObserver((entries) => entries.forEach(({ target, contentRect }) => fitRing(target, contentRect)));
  for (const stage of firstFrame.querySelectorAll('.stage.compact')) observer.observe(stage);
}

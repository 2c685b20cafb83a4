// A block on paper: its title, and one picture per step. Until the pictures are drawn, it has their captions.

import { div, textDiv } from '../dom.js';

/** @import { Outline } from '../outline.js' */

// Firefox knows no `break-after: avoid`, so the title shares a `.panel` with the first picture.
export const HANDOUT_CSS = `
.handout { display: none; background: #fff; color: #1d2128; font: 15px/1.35 'Quorum Inter', system-ui, sans-serif; overflow-wrap: anywhere }
.panel { padding-bottom: 10px; break-inside: avoid }
.heading { padding-bottom: 8px; font-size: 17px; font-weight: 700 }
.conclusion { padding-top: 8px }
.heading:empty, .conclusion:empty, .text:empty { display: none }
.text { padding: 10px 12px; border: 1px solid #c6c2b8; border-radius: 8px }
.handout svg { display: block; width: 100%; max-width: 800px; height: auto; text-rendering: geometricPrecision }
.handout.on-screen { display: block }
@media print { .handout { display: block } }

.on-slide { box-sizing: border-box; height: var(--room); padding: 12px; border-radius: 12px; font-size: 20px; print-color-adjust: exact; -webkit-print-color-adjust: exact }
.on-slide .sheet { display: grid; grid-template-columns: repeat(var(--columns), minmax(0, 1fr)); gap: 8px; align-content: center; height: 100% }
.on-slide .panel { display: contents }
.on-slide :is(.heading, .conclusion, .text) { grid-column: 1 / -1; padding-block: 0; border: 0; font-size: inherit; text-align: center }
.on-slide svg { max-width: none; max-height: var(--panel-height) }`;

/** The height on a slide of the padding, the title and the conclusion, in pixels. */
const SLIDE_TEXT_HEIGHT = 96;
const SLIDE_GAP = 8;

export class Handout {
  #sheet = div('sheet');
  element = div('handout', this.#sheet);
  #title = '';
  /** @type {SVGSVGElement[]} */
  #pictures = [];
  /** @type {{ width: number, height: number } | undefined} The room on a slide. */
  #room;

  /** @param {Outline} outline */
  setOutline({ title, captions }) {
    [this.#title, this.#pictures] = [title, []];
    this.#fill(captions.map((caption) => textDiv('text', caption)), '');
  }

  /**
   * @param {SVGSVGElement[]} pictures Each has its step's caption and outcome.
   * @param {string} conclusion
   */
  setPictures(pictures, conclusion) {
    this.#pictures = pictures;
    this.#fill(pictures, conclusion);
    this.#arrange();
  }

  showOnScreen() {
    this.element.classList.add('on-screen');
  }

  /**
   * Keeps all pictures within the block's room on a slide.
   * @param {number} width
   * @param {number} height
   */
  fitInto(width, height) {
    this.#room = { width, height };
    this.element.classList.add('on-slide');
    this.element.style.setProperty('--room', `${height}px`);
    this.#arrange();
  }

  /**
   * @param {Element[]} parts
   * @param {string} conclusion
   */
  #fill(parts, conclusion) {
    const panels = parts.map((part) => div('panel', part));
    panels[0].prepend(textDiv('heading', this.#title));
    panels.at(-1)?.append(textDiv('conclusion', conclusion));
    this.#sheet.replaceChildren(...panels);
  }

  /** Chooses the number of columns in which the pictures on a slide are largest. */
  #arrange() {
    const { width, height } = this.#room ?? { width: 0, height: 0 };
    const ratio = Math.max(...this.#pictures.map(({ viewBox }) => viewBox.baseVal.height / viewBox.baseVal.width));
    const layouts = this.#pictures.map((_, i, { length }) => {
      const rowHeight = (height - SLIDE_TEXT_HEIGHT) / Math.ceil(length / (i + 1)) - SLIDE_GAP;
      // The width of a slide that isn't rendered is unknown.
      return { columns: i + 1, rowHeight, size: Math.min(rowHeight, (width || 1.5 * height) / (i + 1) * ratio) };
    });
    const [best] = layouts.toSorted((a, b) => b.size - a.size);
    this.element.style.setProperty('--columns', String(best?.columns ?? 1));
    this.element.style.setProperty('--panel-height', `${best?.rowHeight ?? height}px`);
  }
}

// The size of a block's text and drawing on a slide: the largest at which styles/playground/slide.css has room.

/** @import { Outline } from '../outline.js' */

/** The least width and height of the app for up to five members and a caption of two lines, in pixels. */
const LANDSCAPE = [700, 410];
const PORTRAIT = [380, 640];
/** The additional width and height for each further member, up to the ninth. */
const PER_MEMBER = 45;
const CAPTION_LINE_HEIGHT = 26;
const CAPTION_CHARACTER_WIDTH = 12;

/**
 * Returns the factor by which the app is enlarged in a room of this size.
 * @param {number} width
 * @param {number} height
 * @param {Outline} outline
 */
export function slideScale(width, height, { captions, members }) {
  const [leastWidth, leastHeight] = (height >= width ? PORTRAIT : LANDSCAPE).map((least) => least + PER_MEMBER * Math.min(Math.max(members - 5, 0), 4));
  const captionWidth = Math.max(0, ...captions.map(({ length }) => length)) * CAPTION_CHARACTER_WIDTH;
  /** @param {number} lines */
  const scaleWith = (lines) => Math.min(width / Math.max(leastWidth, captionWidth / lines), height / (leastHeight + CAPTION_LINE_HEIGHT * (lines - 2)));
  // In a wide room, a long caption may save a line.
  const lines = Math.max(Math.ceil(captionWidth / leastWidth), 2);
  return Math.max(scaleWith(lines), scaleWith(Math.max(lines - 1, 2)));
}

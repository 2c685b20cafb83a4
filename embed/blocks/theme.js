// Tells a site's theme from its colours. Every generator has its own class or attribute for it, and many don't set `color-scheme`.

/** reveal.js draws a slide's own background in a separate element, and adapts the text colour to it. */
const SLIDE_WITH_BACKGROUND = '.has-dark-background, .has-light-background';

/**
 * Returns the approximate lightness and the opacity of a computed colour, each from 0 to 1.
 * @param {string} colour
 */
function parse(colour) {
  const [first = 0, second = 0, third = 0, alpha = 1] = colour.match(/(?<=[( ])(-?[\d.]+(e-?\d+)?|none)/g)?.map((word) => Number(word) || 0) ?? [];
  if (/^ok(lab|lch)/.test(colour)) return { lightness: first, alpha };
  if (/^(lab|lch)/.test(colour)) return { lightness: first / 100, alpha };
  const luma = 0.3 * first + 0.59 * second + 0.11 * third;
  return { lightness: colour.startsWith('rgb') ? luma / 255 : luma, alpha };
}

/**
 * Returns an element's ancestors, nearest first.
 * @param {Element} element
 * @returns {Element[]}
 */
const ancestors = ({ parentElement }) => (parentElement ? [parentElement, ...ancestors(parentElement)] : []);

/**
 * Returns the theme of the page around a block. The block's own colours don't count: many light sites have dark code blocks.
 * @param {Element} block
 * @returns {'light' | 'dark'}
 */
function themeAround(block) {
  for (const ancestor of ancestors(block)) {
    const { backgroundColor, backgroundImage } = getComputedStyle(ancestor);
    if (backgroundImage !== 'none' || ancestor.matches(SLIDE_WITH_BACKGROUND)) break;
    const { lightness, alpha } = parse(backgroundColor);
    if (alpha > 0.5) return lightness < 0.5 ? 'dark' : 'light';
  }
  return parse(getComputedStyle(block.parentElement ?? block).color).lightness > 0.5 ? 'dark' : 'light';
}

/**
 * Calls `apply` with the theme around a block, now and whenever it may have changed.
 * @param {Element} block
 * @param {(theme: 'light' | 'dark') => void} apply
 * @param {AbortSignal} signal Stops watching.
 */
export function followTheme(block, apply, signal) {
  const update = () => apply(themeAround(block));
  const observer = new MutationObserver(update);
  signal.addEventListener('abort', () => observer.disconnect());
  for (const ancestor of ancestors(block)) {
    observer.observe(ancestor, { attributes: true });
    // Colours that fade still have their old values when the attribute changes.
    ancestor.addEventListener('transitionend', ({ target }) => target === ancestor && update(), { signal });
  }
  // Some switches exchange style sheets.
  observer.observe(document.head, { attributes: true, childList: true, subtree: true });
  // A style sheet applies even if one of its imports fails, but then fires `error`.
  for (const type of ['load', 'error']) document.addEventListener(type, update, { capture: true, signal });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', update, { signal });
  update();
}

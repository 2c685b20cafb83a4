// Gives the blocks on a slide the height that its other content leaves.

/** The height below which a block rather overflows its slide, in pixels. */
const MIN_HEIGHT = 240;
/** The default height of a reveal.js deck, in pixels. */
const REVEAL_HEIGHT = 700;

/** @type {WeakMap<HTMLElement, { setters: Set<(height: number) => void>, height?: number }>} */
const rooms = new WeakMap();

/** @param {HTMLElement} slide */
function heightOf(slide) {
  const deck = /** @type {HTMLElement | null} */ (slide.closest('.reveal .slides'));
  if (!deck) return slide.offsetHeight;
  // The print view sets no height.
  const heights = [getComputedStyle(deck).getPropertyValue('--slide-height'), deck.style.height, Reflect.get(window, 'Reveal')?.getConfig?.().height];
  return Number.parseFloat(heights.find((height) => /^[\d.]+(px)?$/.test(height))) || REVEAL_HEIGHT;
}

/**
 * Returns the height that a slide's content needs.
 * @param {HTMLElement} slide
 */
function contentHeightOf(slide) {
  const { style } = slide;
  // Marp's slides are size containers, whose content doesn't count.
  const changes = [['height', 'auto'], ['container-type', 'normal']];
  const before = changes.map(([name]) => [name, style.getPropertyValue(name), style.getPropertyPriority(name)]);
  for (const [name, value] of changes) style.setProperty(name, value, 'important');
  const { offsetHeight } = slide;
  for (const [name, value, priority] of before) style.setProperty(name, value, priority);
  return offsetHeight;
}

/** @param {HTMLElement} slide */
function fit(slide) {
  const room = rooms.get(slide);
  if (!room?.setters.size) return;
  const setHeight = (/** @type {number} */ height) => room.setters.forEach((set) => set(height));
  // With blocks as high as the slide, its content shows how many are stacked, and how much is above and below them.
  const full = heightOf(slide);
  setHeight(full);
  const content = contentHeightOf(slide);
  const stacked = Math.min(Math.floor(content / full), room.setters.size);
  // A slide that isn't rendered has no content.
  const height = stacked > 0 ? Math.max(Math.floor((full - (content - stacked * full)) / stacked), MIN_HEIGHT) : room.height ?? full;
  setHeight(height);
  // reveal.js doesn't notice that it has to centre the slide again.
  if (height !== room.height && slide.closest('.reveal')) dispatchEvent(new Event('resize'));
  room.height = height;
}

/**
 * Calls `setHeight` with a block's room, now and whenever the slide's content changes. Returns a function that measures it again.
 * @param {HTMLElement} slide
 * @param {(height: number) => void} setHeight
 * @param {AbortSignal} signal
 */
export function fillSlide(slide, setHeight, signal) {
  const room = rooms.get(slide) ?? { setters: new Set() };
  rooms.set(slide, room);
  room.setters.add(setHeight);
  // A change of size inside the callback would be reported as an error.
  const observer = new ResizeObserver(() => requestAnimationFrame(() => fit(slide)));
  for (const element of [slide, ...slide.children]) observer.observe(element);
  signal.addEventListener('abort', () => {
    observer.disconnect();
    room.setters.delete(setHeight);
  });
  fit(slide);
  return () => fit(slide);
}

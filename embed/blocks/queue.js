// Decides when each block loads: once it nears the viewport, and after the first one has started. The others then find the Wasm
// module in the HTTP cache, instead of all downloading it at once.

/** The distance from the viewport at which a block loads. `scrollMargin` applies it to sites that scroll an inner element. */
const NEAR = { rootMargin: '600px', scrollMargin: '600px' };
/** The time after which an embed that hasn't started stops holding up the next one, in milliseconds. */
const TIMEOUT_MS = 20_000;

/** @typedef {() => Promise<boolean>} Load Resolves to true once the app has started, or to false if it has failed or was removed. */

/** @type {Map<Element, Load>} The blocks that haven't been near the viewport yet. */
const distant = new Map();
/** @type {IntersectionObserver | undefined} */
let observer;
/** @type {Set<Element>} The blocks on slides, in the order in which they were found. */
const onSlides = new Set();
let isCached = false;
/** @type {Promise<unknown>} */
let lastTurn = Promise.resolve();

/** @param {Load} load */
async function takeTurn(load) {
  const started = load().then((hasStarted) => (isCached ||= hasStarted), reportError);
  if (isCached) return;
  const timeout = new Promise((resolve) => setTimeout(resolve, TIMEOUT_MS, 'timeout'));
  if (await Promise.race([started, timeout]) === 'timeout') console.warn(`A Quorum block hasn't started within ${TIMEOUT_MS / 1_000} s. Look for a slow or blocked request.`);
}

/** @param {Element | undefined} block */
function enqueue(block) {
  const load = block && distant.get(block);
  if (!load) return;
  distant.delete(block);
  lastTurn = lastTurn.then(() => takeTurn(load));
}

/**
 * Queues the blocks that have come near, starting at the top of the viewport. A deck hides its other slides, so a block on a slide
 * brings the next and the previous one with it.
 * @param {IntersectionObserverEntry[]} entries
 */
function enqueueNear(entries) {
  const near = entries.filter(({ isIntersecting }) => isIntersecting);
  for (const { target } of near.toSorted((a, b) => Math.abs(a.boundingClientRect.top) - Math.abs(b.boundingClientRect.top))) {
    observer?.unobserve(target);
    enqueue(target);
    const deck = [...onSlides];
    if (onSlides.has(target)) for (const offset of [1, -1]) enqueue(deck[deck.indexOf(target) + offset]);
  }
}

/**
 * Calls `load` when it is the block's turn. The first block of a deck doesn't wait to come near.
 * @param {Element} block
 * @param {Load} load
 * @param {{ isOnSlide: boolean, signal: AbortSignal }} options The signal stops waiting for the block to come near.
 */
export function scheduleLoad(block, load, { isOnSlide, signal }) {
  distant.set(block, load);
  if (isOnSlide && onSlides.add(block).size === 1) enqueue(block);
  observer ??= new IntersectionObserver(enqueueNear, NEAR);
  observer.observe(block);
  signal.addEventListener('abort', () => {
    observer?.unobserve(block);
    distant.delete(block);
    onSlides.delete(block);
  });
}

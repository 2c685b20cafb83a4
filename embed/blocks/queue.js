// Decides when each block loads: once it nears the viewport, and after the first one has started. The others then find the Wasm
// module in the HTTP cache, instead of all downloading it at once.

/** The distance from the viewport at which a block loads. `scrollMargin` applies it to sites that scroll an inner element. */
const NEAR = { rootMargin: '600px', scrollMargin: '600px' };
/** The time after which an embed that hasn't started stops holding up the next one, in milliseconds. */
const TIMEOUT_MS = 20_000;

/** @typedef {() => Promise<boolean>} Load Resolves to true once the app has started, or to false if the embed was removed. */

/** @type {Map<Element, Load>} The blocks that haven't been near the viewport yet. */
const distant = new Map();
/** @type {IntersectionObserver | undefined} */
let observer;
let isCached = false;
/** @type {Promise<unknown>} */
let lastTurn = Promise.resolve();

/** @param {Load} load */
async function takeTurn(load) {
  const started = load().then((hasStarted) => (isCached ||= hasStarted), reportError);
  if (!isCached) await Promise.race([started, new Promise((resolve) => setTimeout(resolve, TIMEOUT_MS))]);
}

/** @param {Element} block */
function stopObserving(block) {
  observer?.unobserve(block);
  distant.delete(block);
}

/**
 * Queues the blocks that have come near, starting at the top of the viewport.
 * @param {IntersectionObserverEntry[]} entries
 */
function enqueue(entries) {
  const near = entries.filter(({ isIntersecting }) => isIntersecting);
  for (const { target } of near.toSorted((a, b) => Math.abs(a.boundingClientRect.top) - Math.abs(b.boundingClientRect.top))) {
    const load = distant.get(target);
    stopObserving(target);
    if (load) lastTurn = lastTurn.then(() => takeTurn(load));
  }
}

/**
 * Calls `load` when it is the block's turn.
 * @param {Element} block
 * @param {Load} load
 * @param {AbortSignal} signal Stops waiting for the block to come near.
 */
export function scheduleLoad(block, load, signal) {
  distant.set(block, load);
  observer ??= new IntersectionObserver(enqueue, NEAR);
  observer.observe(block);
  signal.addEventListener('abort', () => stopObserving(block));
}

// The handover from prerendered markup (the playground's first frame, or a preview) to the app. Both are in the document for a while,
// and one of them is always inert, so that input and screen readers reach only the other.

import { element } from './dom.js';

const app = element('#app');
/** @type {HTMLElement | undefined} */
let prerendered;

/**
 * Makes the app inert until it takes over from `markup`.
 * @param {HTMLElement} markup
 */
export function coverApp(markup) {
  prerendered = markup;
  app.inert = true;
}

const isButtonDown = () => Boolean(prerendered?.querySelector(':is(a, button):active'));

/**
 * Resolves when the button is released, before its click is handled. It also polls, because a tapped button stays active after its last event.
 * @returns {Promise<unknown>}
 */
const buttonRelease = () => new Promise((done) => {
  addEventListener('click', done, { capture: true, once: true });
  const poll = () => (isButtonDown() ? requestAnimationFrame(poll) : done(undefined));
  poll();
});

/**
 * Gives the input, the focus and the scroll position to the app, and removes the first frame. Waits for a button that is down, so that its
 * click is not lost. Call it synchronously on `quorum-ready`: right after that event, the app may focus an element.
 * @returns {Promise<void>}
 */
export async function handOver() {
  if (isButtonDown()) await buttonRelease();
  const focused = document.activeElement?.closest(':is(#first-frame, #preview) [data-press]')?.getAttribute('data-press');
  // A pending press may lead to another text.
  const scrolled = document.documentElement.dataset.pressed ? 0 : prerendered?.querySelector('.lesson-text')?.scrollTop;
  if (prerendered) prerendered.inert = true;
  app.inert = false;

  // Lets the app's own focusing and scrolling run first.
  await Promise.resolve();
  if (scrolled) app.querySelector('.lesson-text')?.scrollTo(0, scrolled);
  const selector = focused ? `[data-press="${focused}"]` : new URLSearchParams(location.search).has('poster') && '#lesson-next, [data-press=play]';
  if (selector && !app.contains(document.activeElement)) /** @type {HTMLElement | null} */ (app.querySelector(selector))?.focus({ preventScroll: true });

  // start/start.js removes a preview, together with the progress bar.
  if (prerendered?.id !== 'first-frame') return;
  // The stage has only been measured so far. On a slow device, Yew yields to the browser once more before it renders the members.
  await new Promise((done) => { setTimeout(done); });
  prerendered.remove();
}

// A fake clock for the app: `performance.now()` and timers advance only when the test says so. The run then stands at the same
// moment on every machine, and a minute of playback takes a few seconds.

import assert from 'node:assert/strict';

/** The fake time after which `advanceUntil` fails, in milliseconds. */
const LIMIT_MS = 60_000;

/** Runs in the page. Timers without a delay stay real, since they only yield to the browser. */
function install() {
  const [setReal, clearReal] = [setTimeout.bind(window), clearTimeout.bind(window)];
  const timers = new Map();
  // Above the ids of real timers.
  let lastId = 1e9;
  let now = 0;
  performance.now = () => now;
  window.setTimeout = (callback, ms, ...args) => {
    if (!(ms > 0)) return setReal(callback, ms, ...args);
    timers.set(++lastId, { id: lastId, due: now + ms, run: () => callback(...args) });
    return lastId;
  };
  window.clearTimeout = (id) => timers.delete(id) || clearReal(id);

  const nextTask = () => new Promise((done) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = done;
    port2.postMessage(null);
  });
  const earliest = () => [...timers.values()].sort((a, b) => a.due - b.due)[0];
  window.advanceClock = async (ms, isDone = () => false) => {
    const end = now + ms;
    while (now < end && !isDone()) {
      // The app may have asked for its next frame without a delay.
      if (!earliest() || earliest().due > now + 100) await new Promise((done) => { setReal(done); });
      now = Math.max(now, Math.min(earliest()?.due ?? end, now + 100, end));
      for (let timer = earliest(); timer?.due <= now; timer = earliest()) {
        timers.delete(timer.id);
        timer.run();
        await nextTask();
      }
    }
    return isDone();
  };
}

/** Installs the fake clock in all documents that `page` loads from now on, including frames. */
export const installClock = (page) => page.addInitScript(install);

/** Advances the clock of a page or frame by `ms` milliseconds. */
export const advance = (page, ms) => page.evaluate((ms) => window.advanceClock(ms), ms);

/** Advances the clock of a page or frame until an element of the app matches `selector` and contains `text`. */
export async function advanceUntil(page, selector, text = '') {
  const isFound = await page.evaluate(([ms, selector, text]) => window.advanceClock(ms, () => (
    [...document.querySelectorAll(`#app :is(${selector})`)].some((one) => one.textContent.includes(text))
  )), [LIMIT_MS, selector, text]);
  assert.ok(isFound, `no ${selector} with "${text}" after ${LIMIT_MS} ms on the fake clock`);
}

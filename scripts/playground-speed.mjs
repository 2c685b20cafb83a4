// Measures the playground for page-speed.mjs: how long a write and a failover take on screen, and the frame rate meanwhile.

import { open } from './browser.mjs';

/** @typedef {import('playwright-core').Browser} Browser */
/** @typedef {import('playwright-core').Page} Page */
/** @typedef {'messages' | 'timers' | null} Motion What moves: a message, only the election timers, or nothing. */
/** @typedef {{ at: number, motion: Motion }} Sample `at` is in milliseconds of `performance.now()`. */

const TURNS = Number(process.env.QUORUM_TURNS ?? 3);
/** The name of the mark that relates the trace's clock to the page's. */
const MARK = 'quorum-clock';

/** @param {number[]} values */
const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

/**
 * In the page: presses a button, and resolves with the milliseconds until an element that matches `selector` is painted.
 * @param {[string, string]} arguments The button's `data-press`, and the selector.
 * @returns {Promise<number>}
 */
function timePress([name, selector]) {
  return new Promise((done, fail) => {
    const app = document.getElementById('app');
    const start = performance.now();
    setTimeout(() => fail(new Error(`No ${selector} within a minute of pressing ${name}.`)), 60_000);
    new MutationObserver((_, observer) => {
      if (!app.querySelector(selector)) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => done(Math.round(performance.now() - start))));
    }).observe(app, { subtree: true, childList: true, attributes: true });
    app.querySelector(`[data-press=${name}]`).click();
  });
}

/**
 * Writes through a follower, then crashes the leader.
 * @param {Page} page
 * @returns {Promise<{ write: number, failover: number, terms: number }>} Milliseconds until the client's OK and until the new
 *   leader, and the number of terms that the election took: more than 1 means a split vote.
 */
async function writeAndCrash(page) {
  const leader = () => page.locator('#app .member[data-role=leader]').evaluate(({ dataset }) => ({ ...dataset }));
  const old = await leader();
  const via = await page.locator('#app .pg-client.first select').evaluate(({ selectedIndex }) => selectedIndex + 1);
  if (via === Number(old.member)) throw new Error('Client A must start on a follower.');
  const write = await page.evaluate(timePress, ['write-a', '.pg-client.first .pg-response[data-tone=good]']);
  const failover = await page.evaluate(timePress, ['crash', `.member[data-role=leader]:not([data-member="${old.member}"])`]);
  return { write, failover, terms: (await leader()).term - old.term };
}

/**
 * In the page: records what moves, 20 times a second, in `window.samples`.
 * @param {[string, boolean]} arguments The name of the mark, and whether to record animation frames in `window.callbacks`.
 */
function sampleMotion([mark, requestsFrames]) {
  Object.assign(window, { samples: [], callbacks: [], markedAt: performance.mark(mark).startTime });
  // A message's animation rests at a progress of 0 before it leaves, and at 1 after it arrives: src/ui/browser/web_animations.rs.
  const isInFlight = ({ effect }) => {
    const { progress } = effect.getComputedTiming();
    return progress > 0 && progress < 1 && effect.target.closest('.flight');
  };
  setInterval(() => {
    const isRealTime = document.querySelector('#app [data-press=play]').dataset.speed === '1×';
    const motion = isRealTime ? 'timers' : document.getAnimations().some(isInFlight) ? 'messages' : null;
    window.samples.push({ at: performance.now(), motion });
  }, 50);
  const onFrame = () => {
    window.callbacks.push(performance.now());
    requestAnimationFrame(onFrame);
  };
  if (requestsFrames) requestAnimationFrame(onFrame);
}

/**
 * Returns the events per second, counting only the time between consecutive samples that both show `motion`.
 * @param {number[]} times The times of the events, on the samples' clock.
 * @param {Sample[]} samples
 * @param {Motion} motion
 */
function rateDuring(times, samples, motion) {
  const intervals = samples.slice(1).map((end, i) => [samples[i], end]).filter((ends) => ends.every((end) => end.motion === motion));
  const ms = intervals.reduce((sum, [start, end]) => sum + end.at - start.at, 0);
  if (ms === 0) throw new Error(`No moving ${motion} were found.`);
  const count = times.filter((time) => intervals.some(([start, end]) => start.at <= time && time < end.at)).length;
  return { perSecond: Math.round((10_000 * count) / ms) / 10, seconds: Math.round(ms / 100) / 10 };
}

/**
 * Measures the frame rate during a write and a failover, with the CPU throttled 4×.
 * @param {Page} page
 * @param {boolean} requestsFrames Counts `requestAnimationFrame` callbacks instead of the compositor's frames. The app requests
 *   them only for timers, so this adds work to the main thread.
 */
async function frameRates(page, requestsFrames) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const events = [];
  cdp.on('Tracing.dataCollected', ({ value }) => events.push(...value.filter(({ name }) => name === 'DrawFrame' || name === MARK)));
  const includedCategories = ['disabled-by-default-devtools.timeline.frame', 'blink.user_timing'];
  await cdp.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig: { includedCategories } });
  await page.evaluate(sampleMotion, [MARK, requestsFrames]);
  await writeAndCrash(page);
  const { samples, callbacks, markedAt } = await page.evaluate(() => ({ samples, callbacks, markedAt }));
  const complete = new Promise((done) => cdp.once('Tracing.tracingComplete', done));
  await cdp.send('Tracing.end');
  await complete;
  const mark = events.find(({ name }) => name === MARK);
  const drawn = events.filter(({ name, pid }) => name === 'DrawFrame' && pid === mark.pid).map(({ ts }) => markedAt + (ts - mark.ts) / 1_000);
  const times = requestsFrames ? callbacks : drawn;
  return { messages: rateDuring(times, samples, 'messages'), timers: rateDuring(times, samples, 'timers') };
}

/**
 * Prints the medians of several first visits to the home page at `url`.
 * @param {Browser} browser
 * @param {string} url
 * @param {(name: string, values: object) => void} print
 */
export async function measurePlayground(browser, url, print) {
  /**
   * @template T
   * @param {(page: Page) => Promise<T>} measure
   * @returns {Promise<T[]>}
   */
  const repeat = async (measure) => {
    const results = [];
    for (let turn = 0; turn < TURNS; turn++) {
      const page = await open(browser, url, { width: 1440, height: 820 });
      await page.locator('#first-frame').waitFor({ state: 'detached' });
      results.push(await measure(page));
      await page.context().close();
    }
    return results;
  };
  const timings = await repeat(writeAndCrash);
  const [writes, failovers, terms] = ['write', 'failover', 'terms'].map((name) => timings.map((timing) => timing[name]));
  print('playground: write through a follower until OK', { ms: median(writes), runs: writes });
  print('playground: leader crash until a new leader', { ms: median(failovers), runs: failovers, terms });
  for (const [name, requestsFrames] of [['frames drawn', false], ['requestAnimationFrame', true]]) {
    const rates = await repeat((page) => frameRates(page, requestsFrames));
    for (const [motion, when] of [['messages', 'while messages move'], ['timers', 'while waiting for the election timeout']]) {
      const runs = rates.map((rate) => rate[motion].perSecond);
      const seconds = median(rates.map((rate) => rate[motion].seconds));
      print(`playground: ${name} ${when}, 4× throttled`, { perSecond: median(runs), runs, seconds });
    }
  }
}

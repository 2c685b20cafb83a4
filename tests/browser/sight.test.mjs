// A hidden page costs nothing: its tab is in the background, or it is a frame that is scrolled out of view.

import assert from 'node:assert/strict';

import { embed, hide, isThere } from '../../scripts/browser.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { clock, setSpeed, speeds, steps, until, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

/**
 * Records from now on which animation frames and timers the window waits for, except timers that are more than a second
 * away. While it waits for none, it draws nothing.
 */
const noteWaits = () => {
  window.waits = new Set();
  window.asked = 0;
  for (const [begin, end] of [['setTimeout', 'clearTimeout'], ['requestAnimationFrame', 'cancelAnimationFrame']]) {
    const [ask, cancel] = [window[begin].bind(window), window[end].bind(window)];
    window[begin] = (act, ms = 0, ...rest) => {
      const wait = {};
      wait.id = ask((...all) => {
        window.waits.delete(wait);
        act(...all);
      }, ms, ...rest);
      if (ms < 1_000) window.waits.add(wait);
      window.asked += 1;
      return wait.id;
    };
    window[end] = (id) => {
      for (const wait of window.waits) if (wait.id === id) window.waits.delete(wait);
      cancel(id);
    };
  }
};
/** Resolves when the app has loaded, has been told whether it is in view, and waits for nothing. */
async function untilStill(where) {
  await isThere(where);
  // Observers are notified in the order of their creation, so the app's has run before this one.
  await where.evaluate(() => new Promise((done) => { new IntersectionObserver(done).observe(document.body); }));
  await until(where, () => window.waits.size === 0);
}

pageTest('in a hidden tab no frame is drawn and no time passes; in front again the run goes on', {}, async (page) => {
  await installClock(page);
  await page.reload();
  await isThere(page);
  await setSpeed(page, speeds.real);
  await advanceUntil(page, '.vitals[data-leader]');
  await page.evaluate(noteWaits);
  await advance(page, 1_000);
  assert.ok(await page.evaluate(() => window.asked) > 10);
  await hide(page);
  await advance(page, 1_000);
  const [before, hiddenAt] = [await steps(page), await clock(page)];
  await page.evaluate(() => { window.asked = 0; });
  await advance(page, 10_000);
  assert.deepEqual(await page.evaluate(() => [window.asked, window.waits.size]), [0, 0], 'no frame');
  assert.equal(await steps(page), before, 'no event');
  await hide(page, false);
  await advance(page, 500);
  assert.ok(await steps(page) > before);
  const passed = await clock(page) - hiddenAt;
  assert.ok(passed < 0.8, `the time behind the other tab is not made up for: ${passed} s`);
});

pageTest('a frame that is scrolled away draws nothing until somebody sees it', {}, async (page) => {
  await page.addInitScript(noteWaits);
  await embed(page, page.url());
  const inner = page.frames()[1];
  await untilStill(inner);
  await inner.evaluate(() => { window.asked = 0; });
  await page.locator('iframe').evaluate((one) => one.scrollIntoView());
  await until(inner, () => window.asked > 10);
  await page.evaluate(() => scrollTo(0, 0));
  await untilStill(inner);
});

pageTest('a frame in a hidden tab stays still when it is scrolled into sight', {}, async (page) => {
  await page.addInitScript(noteWaits);
  await embed(page, page.url());
  const inner = page.frames()[1];
  await hide(inner);
  await page.locator('iframe').evaluate((one) => one.scrollIntoView());
  // The frame is told that it is in sight before this observer is.
  await inner.evaluate(() => new Promise((done) => {
    new IntersectionObserver(([{ isIntersecting }]) => isIntersecting && done()).observe(document.body);
  }));
  await untilStill(inner);
});

pageTest('what flies does not come to an end by itself, which would have the browser draw the page', {}, async (page) => {
  await untilLeader(page);
  await setSpeed(page, speeds.twentieth);
  await page.locator('.flight').first().waitFor({ state: 'attached' });
  // The election's quorum meter may be fading out, which is a single CSS transition and not a message.
  const left = await page.evaluate(() => document.getAnimations().filter((one) => !(one instanceof CSSTransition)).map((one) => one.effect.getComputedTiming().endTime - one.currentTime));
  assert.ok(left.length > 0 && left.every((ms) => ms > 60_000), left.join(' '));
});

// The page as a whole: it starts, and it fits.

import assert from 'node:assert/strict';

import { clock, pause, play, setSpeed, speeds, until, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

pageTest('it has an icon for tabs, and one for home screens', { address: '' }, async (page) => {
  const sizes = await page.locator('link[rel=icon], link[rel=apple-touch-icon]').evaluateAll((links) => Promise.all(links.map(async ({ href }) => {
    const icon = new Image();
    icon.src = href;
    await icon.decode();
    return [new URL(href).protocol, icon.width, icon.height];
  })));
  assert.equal(sizes.length, 2);
  assert.equal(sizes[0][0], 'data:', 'it needs no request');
  assert.deepEqual(sizes[1].slice(1), [180, 180]);
});

/** Pauses the run at real time, and stops the browser's clock. From then on only `window.later(ms)` moves it, however slow the machine is. */
async function holdTime(page) {
  await setSpeed(page, speeds.real);
  await pause(page);
  await page.evaluate(() => {
    let now = Math.ceil(performance.now());
    performance.now = () => now;
    window.later = (ms) => { now += ms; };
  });
}

const milliseconds = async (page) => Math.round(await clock(page) * 1_000);

/** Presses *Pause* so many milliseconds later, with no frame in between. */
async function pauseAfter(page, ms) {
  await page.evaluate((ms) => {
    window.later(ms);
    document.querySelector('.play-button').click();
  }, ms);
  await page.locator('footer').getByRole('button', { name: 'Play', exact: true }).waitFor();
}

pageTest('what is asked between two drawings happens at the moment that is seen', {}, async (page) => {
  await untilLeader(page);
  await holdTime(page);
  const before = await milliseconds(page);
  await play(page);
  await page.evaluate(() => window.later(40));
  await until(page, (before) => Number.parseFloat(document.querySelector('[data-testid=clock]').textContent) * 1_000 > before + 1, before);
  // Longer than from one heartbeat to the next, so a quiet time ends in it.
  await pauseAfter(page, 160);
  assert.equal(await milliseconds(page) - before, 200);
});

pageTest('time passes from the moment on at which somebody plays', {}, async (page) => {
  await holdTime(page);
  const before = await milliseconds(page);
  await page.evaluate(() => window.later(1_000));
  await play(page);
  await pauseAfter(page, 60);
  assert.equal(await milliseconds(page) - before, 60);
});

pageTest('a message is drawn before it is sent, and is seen from then on; in a run that stands there is none', {}, async (page) => {
  // Looks in each frame for a message that was not seen, and then is.
  await page.evaluate(() => new Promise((done) => {
    const hidden = new Set();
    const look = () => {
      for (const flight of document.querySelectorAll('[data-flight]')) {
        const { opacity } = getComputedStyle(flight.firstElementChild);
        if (opacity === '0') hidden.add(flight.dataset.flight);
        if (opacity === '1' && hidden.has(flight.dataset.flight)) return done();
      }
      requestAnimationFrame(look);
    };
    look();
  }));
  await pause(page);
  assert.equal(await page.locator('[data-flight]').evaluateAll((all) => all.filter((one) => getComputedStyle(one.firstElementChild).opacity === '0').length), 0);
});

#!/usr/bin/env node
// Records the README's animation of a network partition from the built page (dist/).
//
//   scripts/pictures partition         builds the page and installs the encoder first
//   node scripts/animation.mjs
//
// The page runs on a virtual clock, so the load of the machine does not matter. The recording differs from a visit in two ways:
// it plays faster, and it outlines each button before pressing it.

import { writeFile } from 'node:fs/promises';
import path from 'node:path';

import { launch, open } from './browser.mjs';
import { serve } from './static-server.mjs';
import { animationTools, root } from './tools.mjs';
import { stopClock } from './virtual-clock.mjs';

/** @typedef {import('playwright-core').Page} Page */

const FILE = 'docs/pictures/partition.gif';
const MAX_BYTES = 1_500_000;
const DURATION_MS = 15_000;
const FRAME_MS = 50;
/** The time for which the last frame is shown before the animation repeats. */
const REST_MS = 800;
const FRAMES = (DURATION_MS - REST_MS) / FRAME_MS + 1;
/** The speed of the recording, relative to the page. */
const SPEED = 1.9;
const WINDOW = { width: 1160, height: 660, deviceScaleFactor: 1.25 };

/**
 * Plays the scene, and returns its frames as PNG images.
 * @param {Page} page The paused playground.
 * @returns {Promise<Buffer[]>}
 */
async function record(page) {
  const frames = [];
  const app = page.locator('#app');
  const capture = async () => {
    if (frames.length === FRAMES) {
      const status = await app.getByTestId('status').textContent();
      throw new Error(`The scene does not fit into ${DURATION_MS} ms: raise SPEED. The last status line was: ${status}`);
    }
    await page.evaluate((ms) => window.advance(ms), FRAME_MS * SPEED);
    frames.push(await page.screenshot());
  };
  const playFor = async (ms) => {
    for (let passed = 0; passed < ms; passed += FRAME_MS) await capture();
  };
  const playUntil = async (selector) => {
    while (await app.locator(selector).count() === 0) await capture();
  };
  const press = async (name) => {
    const button = app.locator(`[data-press=${name}]`);
    await button.evaluate(({ style }) => Object.assign(style, { outline: '3px solid var(--ink)', outlineOffset: '2px' }));
    await playFor(300);
    await button.evaluate((element) => {
      element.removeAttribute('style');
      element.click();
    });
  };

  await page.evaluate(stopClock);
  await app.locator('[data-press=play]').dispatchEvent('click');
  await playFor(200);
  await press('network');
  await playFor(300);
  // The playground's seed is fixed: client B is on the leader's side.
  await press('write-b');
  await playUntil('.meter[data-state=blocked]:has-text("2 of 5")');
  await playUntil('.meter[data-state=reached]:has-text("Elected")');
  await playFor(600);
  await press('write-a');
  await playUntil('.pg-response[data-tone=good]');
  await press('network');
  await playUntil('.request-state:has-text("Discarded")');
  while (frames.length < FRAMES) await capture();
  return frames;
}

/**
 * Encodes the frames as a looping GIF. Without dithering, text stays sharp and unchanged pixels cost nothing.
 * @param {Buffer[]} frames
 * @returns {Promise<Buffer>}
 */
function encode(frames) {
  const sharp = animationTools('sharp');
  const delay = frames.map(() => FRAME_MS).with(-1, REST_MS);
  return sharp(frames, { join: { animated: true }, limitInputPixels: false })
    .gif({ delay, loop: 0, dither: 0, effort: 4, interFrameMaxError: 2, interPaletteMaxError: 3 })
    .toBuffer();
}

const { url, server } = await serve();
const browser = await launch();
let frames;
try {
  const page = await open(browser, `${url}?playground&play=no`, { ...WINDOW, locale: 'en-US' });
  await page.locator('#first-frame').waitFor({ state: 'detached' });
  await page.evaluate(() => document.fonts.ready);
  frames = await record(page);
  if (page.problems.length > 0) throw new Error(page.problems.join('; '));
} finally {
  await browser.close();
  server.close();
}
const gif = await encode(frames);
if (gif.length > MAX_BYTES) throw new Error(`The animation has ${gif.length} bytes, and the limit is ${MAX_BYTES}. Reduce WINDOW, or raise FRAME_MS.`);
await writeFile(path.join(root, FILE), gif);
console.log(`${FILE}: ${Math.round(gif.length / 1_000)} kB`);

// The pictures that play without the program (start/player.js), with a clock that only the test moves.

import { frames } from './quorum.mjs';

/** Opens the page again. From then on a picture stands until the test lets time pass, however slow the machine is. */
export async function holdPlayer(page) {
  await page.addInitScript(() => {
    window.setInterval = (tick, step) => {
      window.later = (ms) => {
        for (let passed = 0; passed < ms; passed += step) tick();
      };
    };
  });
  await page.reload();
  await page.waitForFunction(() => window.later);
  await frames(page, 2); // The picture has heard that it is in sight.
}

/** Lets so many milliseconds pass in the picture. */
export const pass = (page, ms) => page.evaluate((ms) => window.later(ms), ms);

#!/usr/bin/env node
// Measures how the time for a paste into the console grows with its length, in dist/. Prints a JSON object for each kind of
// paste, with the medians of three turns. The ratio is at most 4 for linear growth, and approaches 16 for quadratic growth.

import { launch, open } from './browser.mjs';
import { serve } from './static-server.mjs';

const LINE_COUNTS = [1_000, 4_000];
const TURNS = 3;

/** @type {Record<string, { first?: string, line: (index: number) => string, last?: string }>} */
const PASTES = {
  commands: { line: (i) => `echo ${i}` },
  'behind a running command': { first: 'sleep 0.01', line: (i) => `echo ${i}` },
  loop: { first: 'for i in 1; do', line: (i) => `a=${i}`, last: 'done' },
  'here document': { first: 'cat > file <<EOF', line: (i) => `line ${i}`, last: 'EOF' },
  'new files': { line: (i) => `echo ${i} > file${i}` },
};

const { url, server } = await serve();
const browser = await launch();

/**
 * Pastes `text` into a new console, and returns the milliseconds until it has run.
 * @param {string} text
 * @returns {Promise<number>}
 */
async function measure(text) {
  const page = await open(browser, `${url}?workbench`);
  await page.getByRole('button', { name: 'etcdctl', exact: true }).click();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate((/** @type {string} */ all) => navigator.clipboard.writeText(all), `${text}\necho end-of-$USER\n`);
  await page.locator('#console-line').focus();
  const start = performance.now();
  await page.keyboard.press('ControlOrMeta+V');
  await page.waitForFunction(() => document.querySelector('.screen')?.textContent?.includes('end-of-root'), null, { timeout: 300_000 });
  const elapsed = performance.now() - start;
  await page.context().close();
  return elapsed;
}

try {
  for (const [name, { first = '', line, last = '' }] of Object.entries(PASTES)) {
    /** @type {number[][]} */
    const times = LINE_COUNTS.map(() => []);
    for (let turn = 0; turn < TURNS; turn++) {
      for (const [size, length] of LINE_COUNTS.entries()) {
        times[size].push(await measure([first, ...Array.from({ length }, (_, i) => line(i)), last].join('\n')));
      }
    }
    const ms = times.map((all) => Math.round(all.toSorted((a, b) => a - b)[Math.floor(TURNS / 2)]));
    console.log(JSON.stringify({ name, lines: LINE_COUNTS, ms, ratio: Number((ms[1] / ms[0]).toFixed(1)) }));
  }
} finally {
  await browser.close();
  server.close();
}

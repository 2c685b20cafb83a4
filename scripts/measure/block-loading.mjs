#!/usr/bin/env node
// Measures how a page with ten `quorum` code blocks loads, and the cost of preparing them for print.
//
//   node scripts/measure/block-loading.mjs [FOLDER]
//
// FOLDER is a built site (dist/). Prints one JSON object per run, each from a new browser. On slow 4G, it has the time from the
// page's first text to the first caption, and the layout shift from then until the app is shown. Without throttling, it has the
// time from then until all pictures are drawn, and the longest task in that time.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';

import { launch } from '../browser.mjs';
import { fileServer, listen } from '../server/files.mjs';
import { root, tools } from '../tools.mjs';

const [RUNS, BLOCKS] = [3, 10];
/** Lighthouse's values, in bytes per second and milliseconds. */
const SLOW_4G = { offline: false, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8, latency: 150 };

const script = /^```quorum\n(.*?)^```$/ms.exec(await readFile(`${root}docs/embedding.md`, 'utf8'))?.[1];
const files = fileServer(tools('sirv'), process.argv[2] ?? `${root}dist`);
const html = `<!doctype html><meta name="viewport" content="width=device-width"><script defer src="quorum-blocks.js"></script>
  <main style="max-width: 700px">${`<h2>A heading</h2><p>Some text.</p><pre class="quorum">${script}</pre>`.repeat(BLOCKS)}</main>`;
const server = createServer((request, response) => (
  request.url === '/notes' ? response.setHeader('content-type', 'text/html').end(html) : files.emit('request', request, response)
));
const url = `http://127.0.0.1:${await listen(server, '127.0.0.1', 0)}/notes`;

/**
 * Runs in the page, and resolves once the pictures are drawn, or else the first app is shown.
 * @param {boolean} awaitsPictures
 */
function observe(awaitsPictures) {
  if (self !== parent) return;
  /** @type {(PerformanceEntry & { value?: number })[]} */
  const entries = [];
  for (const type of ['paint', 'layout-shift', 'longtask']) new PerformanceObserver((list) => entries.push(...list.getEntries())).observe({ type, buffered: true });
  const roots = () => [...document.querySelectorAll('quorum-block')].map(({ shadowRoot }) => shadowRoot);
  /** @type {(isDone: () => unknown) => Promise<number>} */
  const until = async (isDone) => {
    while (!isDone()) await new Promise(requestAnimationFrame);
    // The frame has been painted by the next task.
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now();
  };
  const record = async () => {
    const caption = await until(() => roots()[0]?.querySelector('.caption'));
    const app = await until(() => roots()[0]?.querySelector('quorum-cluster:not([inert])'));
    const since = (/** @type {string} */ type, /** @type {number} */ time) => entries.filter((one) => one.entryType === type && one.startTime + one.duration >= time);
    if (awaitsPictures) {
      const end = await until(() => roots().every((one) => one?.querySelector('svg')));
      return { picturesMs: Math.round(end - app), longestTaskMs: Math.max(0, ...since('longtask', app).map(({ duration }) => duration)) };
    }
    await until(() => performance.now() > app + 2_000);
    const text = entries.find(({ name }) => name === 'first-contentful-paint')?.startTime ?? Number.NaN;
    const layoutShift = since('layout-shift', caption).reduce((sum, { value = 0 }) => sum + value, 0);
    return { captionMs: Math.round(caption - text), appMs: Math.round(app - text), layoutShift };
  };
  Object.assign(window, { result: record() });
}

/** @param {boolean} isThrottled */
async function measure(isThrottled) {
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 1_280, height: 720 } });
    if (isThrottled) await (await page.context().newCDPSession(page)).send('Network.emulateNetworkConditions', SLOW_4G);
    await page.addInitScript(observe, !isThrottled);
    await page.goto(url, { waitUntil: 'commit' });
    return { network: isThrottled ? 'slow 4G' : 'local', ...await page.evaluate(() => Reflect.get(window, 'result')) };
  } finally {
    await browser.close();
  }
}

try {
  for (const isThrottled of [true, false]) for (let run = 0; run < RUNS; run++) console.log(JSON.stringify(await measure(isThrottled)));
} finally {
  server.close();
}

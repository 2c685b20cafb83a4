#!/usr/bin/env node
// Measures the download, memory and idle CPU time of a page with 0, 1 and 10 `quorum` code blocks, all loaded and in view.
//
//   node scripts/measure/blocks.mjs [FOLDER]
//
// FOLDER is a built site (dist/). Prints one JSON object per page, each from a new browser. Memory is the proportional set size of
// the browser's renderer processes, which only Linux reports. CPU time is that of all its processes.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

import { launch } from '../browser.mjs';
import { fileServer, listen } from '../server/files.mjs';
import { root, tools } from '../tools.mjs';

/** The time for background compilation, lazy chunks and the pictures for paper to finish. */
const SETTLE_MS = 10_000;
const IDLE_MS = 20_000;

const script = /^```quorum\n(.*?)^```$/ms.exec(await readFile(`${root}docs/embedding.md`, 'utf8'))?.[1];
const files = fileServer(tools('sirv'), process.argv[2] ?? `${root}dist`);
// `/blocks?10` is a page with ten blocks. Playwright could serve it too, but would then disable the HTTP cache.
const server = createServer((request, response) => {
  const count = /^\/blocks\?(\d+)$/.exec(request.url ?? '')?.[1];
  if (count === undefined) return files.emit('request', request, response);
  const blocks = `<pre class="quorum">${script}</pre>`.repeat(Number(count));
  return response.setHeader('content-type', 'text/html').end(`<!doctype html><script type="module" src="quorum-blocks.js"></script>${blocks}`);
});
const url = `http://127.0.0.1:${await listen(server, '127.0.0.1', 0)}/`;

/**
 * Returns the proportional set size of a process in kB, or NaN without /proc.
 * @param {number} pid
 */
const memoryOf = async (pid) => Number(/^Pss: +(\d+)/m.exec(await readFile(`/proc/${pid}/smaps_rollup`, 'utf8').catch(() => ''))?.[1]);
/** @param {number[]} values */
const sum = (values) => values.reduce((total, value) => total + value, 0);

/** @param {number} count The number of blocks. */
async function measure(count) {
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 660, height: 5_500 } });
    const [pageSession, browserSession] = [await page.context().newCDPSession(page), await browser.newBrowserCDPSession()];
    /** @type {() => Promise<{ type: string, id: number, cpuTime: number }[]>} */
    const processes = async () => (await browserSession.send('SystemInfo.getProcessInfo')).processInfo;
    let bytes = 0;
    await pageSession.send('Network.enable');
    pageSession.on('Network.loadingFinished', (/** @type {{ encodedDataLength: number }} */ request) => { bytes += request.encodedDataLength; });
    await page.goto(`${url}blocks?${count}`);
    for (let i = 0; i < count; i++) await page.frameLocator('iframe').nth(i).locator('#app #scenario-next').waitFor({ timeout: 120_000 });
    await sleep(SETTLE_MS);

    const cpuSeconds = async () => sum((await processes()).map(({ cpuTime }) => cpuTime));
    const before = await cpuSeconds();
    await sleep(IDLE_MS);
    const idleMs = (await cpuSeconds() - before) * 1_000;
    await pageSession.send('HeapProfiler.collectGarbage');
    const memory = sum(await Promise.all((await processes()).filter(({ type }) => type === 'renderer').map(({ id }) => memoryOf(id))));
    return { blocks: count, downloadKb: Math.round(bytes / 1_000), memoryMb: Math.round(memory / 1_000), idleCpuMsPerSecond: Math.round(idleMs / IDLE_MS * 10_000) / 10 };
  } finally {
    await browser.close();
  }
}

try {
  for (const count of [0, 1, 10]) console.log(JSON.stringify(await measure(count)));
} finally {
  server.close();
}

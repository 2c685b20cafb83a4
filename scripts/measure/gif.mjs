#!/usr/bin/env node
// Measures Save GIF in Chromium: the file's size, the export's time as a multiple of the animation's, the longest task and the memory.
//
//   node scripts/measure/gif.mjs [FOLDER]
//
// FOLDER is a built site (dist/). Prints one JSON object per animation, each from a new browser. Under load, nearly every frame moves, which is
// the most expensive case. Memory is the proportional set size of the renderer processes, which only Linux reports: its peak in each quarter
// of the export, and after a garbage collection. Playwright disconnects during the export, because DevTools would keep every frame's image.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

import { flags, isThere, underWrites } from '../browser.mjs';
import { findBrowser } from '../find-browser.mjs';
import { serve } from '../static-server.mjs';
import { root, tools } from '../tools.mjs';
import { exposeWasmMemory } from './wasm-memory.mjs';

/** @import { Page } from 'playwright-core' */

const { GifReader } = tools('omggif');
/** @type {typeof import('playwright-core')} */
const { chromium } = tools('playwright-core');
const site = await serve(process.argv[2] ?? `${root}dist`);
/** The index of 1× in the speed menu. */
const REAL_TIME = 9;
const EXPORT_TIMEOUT_MS = 300_000;

/** @type {(page: Page) => Promise<number>} Returns the length of the planned animation in seconds. */
async function plannedSeconds(page) {
  await page.locator('#save-gif:enabled').waitFor();
  return Number(/\d+/.exec(await page.locator('.image-note').innerText())?.[0]);
}

/** @type {(page: Page) => Promise<void>} */
async function openImageTab(page) {
  await page.locator('#share').click();
  await page.getByRole('tab', { name: 'Image' }).click();
  await plannedSeconds(page);
}

/** @type {(...buttons: string[]) => (page: Page) => Promise<void>} */
const afterPressing = (...buttons) => async (page) => {
  for (const name of buttons) await page.locator(`#app [data-press=${name}]`).click();
  await openImageTab(page);
};

/** @type {(seconds: number) => (page: Page) => Promise<void>} */
const underLoad = (seconds) => async (page) => {
  await underWrites(page, REAL_TIME);
  await sleep(2_000);
  await openImageTab(page);
  while (await plannedSeconds(page) < seconds) await page.locator('#range-to').press('ArrowRight');
};

/** Runs in the page. Presses Save GIF a second later, keeps the file and the timings in `window.result`, and then posts to `saved`. */
function exportUnobserved() {
  const tasks = [0];
  const wasmBytes = () => Reflect.get(window, 'wasmMemory').buffer.byteLength;
  const bytesBefore = wasmBytes();
  let start = 0;
  new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: 'longtask' });
  HTMLAnchorElement.prototype.click = () => {};
  URL.createObjectURL = (file) => {
    const wasmGrowthMb = Math.round((wasmBytes() - bytesBefore) / 1e6);
    Object.assign(window, { result: { file, exportMs: performance.now() - start, longestTaskMs: Math.max(...tasks), wasmGrowthMb } });
    setTimeout(() => /** @type {Function} */ (Reflect.get(window, 'gc'))({ type: 'major', execution: 'async' }).then(() => fetch('saved', { method: 'POST' })));
    return '';
  };
  setTimeout(() => {
    start = performance.now();
    document.getElementById('save-gif')?.click();
  }, 1_000);
}

/** @type {(pids: number[]) => Promise<number>} */
async function memoryMb(pids) {
  const reports = await Promise.all(pids.map((pid) => readFile(`/proc/${pid}/smaps_rollup`, 'utf8').catch(() => '')));
  return Math.round(reports.reduce((kb, report) => kb + Number(/^Pss: +(\d+)/m.exec(report)?.[1] ?? 0), 0) / 1_000);
}

/** @type {(endpoint: string, query: string, prepare: (page: Page) => Promise<void>) => Promise<object>} */
async function measureIn(endpoint, query, prepare) {
  let browser = await chromium.connectOverCDP(endpoint);
  const page = browser.contexts()[0].pages()[0];
  await page.addInitScript(exposeWasmMemory);
  await page.goto(site.url + query);
  await isThere(page);
  await prepare(page);
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const pids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const saved = new Promise((done, fail) => {
    site.server.on('request', (/** @type {{ method: string }} */ { method }) => method === 'POST' && done(undefined));
    setTimeout(() => fail(new Error('The export did not finish.')), EXPORT_TIMEOUT_MS).unref();
  });
  await page.evaluate(exportUnobserved);
  await browser.close();

  const samples = [await memoryMb(pids)];
  const sampler = setInterval(() => memoryMb(pids).then((mb) => samples.push(mb)), 1_000);
  await saved.finally(() => clearInterval(sampler));
  await sleep(2_000);
  const peaksMb = [0, 1, 2, 3].map((quarter) => Math.max(...samples.filter((_, index) => Math.floor(4 * index / samples.length) === quarter)));
  const memory = { memoryBeforeMb: samples[0], peaksMb, memoryAfterMb: await memoryMb(pids) };

  browser = await chromium.connectOverCDP(endpoint);
  const { file, exportMs, ...inPage } = await browser.contexts()[0].pages()[0].evaluate(async () => {
    const result = Reflect.get(window, 'result');
    return { ...result, file: new Uint8Array(await result.file.arrayBuffer()) };
  });
  const gif = new GifReader(file);
  const ms = Array.from({ length: gif.numFrames() }, (_, index) => 10 * gif.frameInfo(index).delay).reduce((sum, delay) => sum + delay);
  return { seconds: ms / 1_000, frames: gif.numFrames(), kb: Math.round(file.length / 1_000), exportRatio: Math.round(100 * exportMs / ms) / 100, ...inPage, ...memory };
}

/** @type {(name: string, query: string, prepare: (page: Page) => Promise<void>) => Promise<object>} */
async function measure(name, query, prepare) {
  const profile = await mkdtemp(`${tmpdir()}/quorum-gif-`);
  const options = ['--headless', '--window-size=1280,860', '--js-flags=--expose-gc', '--remote-debugging-port=0', `--user-data-dir=${profile}`];
  const child = spawn(findBrowser(), [...flags, ...options, 'about:blank'], { detached: true });
  try {
    const endpoint = await new Promise((done) => { child.stderr.on('data', (text) => /ws:\/\/\S+/.exec(text)?.forEach(done)); });
    return { name, ...await measureIn(endpoint, query, prepare) };
  } finally {
    process.kill(-Number(child.pid));
    await once(child, 'exit');
    await rm(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

try {
  console.log(JSON.stringify(await measure('a write', '', afterPressing('write-a'))));
  console.log(JSON.stringify(await measure('3 | 3 and a write', '', afterPressing('more', 'network', 'write-b'))));
  for (const seconds of [15, 60]) console.log(JSON.stringify(await measure('under load', '?workbench', underLoad(seconds))));
} finally {
  site.server.close();
}

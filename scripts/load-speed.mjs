#!/usr/bin/env node
// Measures the workbench with 25 members under load, in dist/ and optionally in another build. The builds take turns.
//
//   node scripts/load-speed.mjs [FOLDER]
//
// Prints a JSON object for each build and playback speed, with the medians of five turns. QUORUM_TURNS sets their number.

import { launch, open } from './browser.mjs';
import { serve } from './static-server.mjs';

/** @typedef {import('playwright-core').Browser} Browser */
/** @typedef {import('playwright-core').Page} Page */
/** @typedef {{ simulated: number, main: number, frames: number }} Rates Per second: simulated ms, ms of the main thread, and frames. */

const TURNS = Number(process.env.QUORUM_TURNS ?? 5);
const SECONDS = 6;
const MEMBERS = 25;
const REQUESTS_PER_SECOND = 200;
/** From slow motion, where drawing dominates, to the fastest speed, where the simulation does. */
const SPEEDS = ['1/50', '1', '10'];

/** @param {number[]} values */
const median = (values) => Math.round(values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]);

/**
 * Starts the cluster and its load in the build at `url`, and returns the fragment of a link to that moment.
 * @param {Browser} browser
 * @param {string} url
 * @returns {Promise<string>}
 */
async function record(browser, url) {
  const page = await open(browser, `${url}?workbench`);
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.getByRole('textbox', { name: 'Members' }).fill(String(MEMBERS));
  await page.getByRole('textbox', { name: 'Seed' }).fill('7');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.locator('.vitals[data-leader]').waitFor();
  await page.locator('#network').click();
  await page.getByRole('button', { name: 'New client…' }).click();
  await page.getByLabel('requests per second').fill(String(REQUESTS_PER_SECOND));
  await page.getByRole('button', { name: 'Send continuously' }).click();
  await page.locator('#share').click();
  const link = await page.getByLabel('Link to this run').inputValue();
  await page.context().close();
  return new URL(link).hash;
}

/**
 * Plays the run at `url` with the default panels.
 * @param {Browser} browser
 * @param {string} url
 * @returns {Promise<Rates>}
 */
async function measure(browser, url) {
  /** @type {Page} */
  const page = await open(browser, url);
  await page.locator('.member').nth(MEMBERS - 1).waitFor();
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Performance.enable');
  const sample = async () => {
    const { metrics } = await cdp.send('Performance.getMetrics');
    const values = Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
    return { wall: values.Timestamp, main: values.TaskDuration, simulated: Number.parseFloat(await page.getByTestId('clock').innerText()) };
  };
  await page.waitForTimeout(3_000);
  const frames = new Map();
  cdp.on('Tracing.dataCollected', ({ value }) => {
    for (const { pid } of value.filter(({ name }) => name === 'DrawFrame')) frames.set(pid, (frames.get(pid) ?? 0) + 1);
  });
  await cdp.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig: { includedCategories: ['disabled-by-default-devtools.timeline.frame'] } });
  const before = await sample();
  await page.waitForTimeout(SECONDS * 1_000);
  const after = await sample();
  const complete = new Promise((done) => cdp.once('Tracing.tracingComplete', done));
  await cdp.send('Tracing.end');
  await complete;
  await page.context().close();
  const seconds = after.wall - before.wall;
  return {
    simulated: (1_000 * (after.simulated - before.simulated)) / seconds,
    main: (1_000 * (after.main - before.main)) / seconds,
    frames: Math.max(0, ...frames.values()) / seconds,
  };
}

const builds = await Promise.all(['dist', ...process.argv.slice(2, 3)].map(async (folder, i) => ({ folder, ...await serve(i ? folder : undefined) })));
const browser = await launch();
try {
  // An older build can't open a run of a newer edition, so the other build records it.
  const fragment = await record(browser, builds[builds.length - 1].url);
  for (const speed of SPEEDS) {
    /** @type {Rates[][]} */
    const results = builds.map(() => []);
    for (let turn = 0; turn < TURNS; turn++) {
      for (const [i, { url }] of builds.entries()) results[i].push(await measure(browser, `${url}?workbench&play=yes&speed=${speed}${fragment}`));
    }
    for (const [i, { folder }] of builds.entries()) {
      const of = (/** @type {keyof Rates} */ name) => median(results[i].map((rates) => rates[name]));
      console.log(JSON.stringify({ build: folder, speed, simulatedMsPerSecond: of('simulated'), mainMsPerSecond: of('main'), framesPerSecond: of('frames') }));
    }
  }
} finally {
  await browser.close();
  for (const { server } of builds) server.close();
}

#!/usr/bin/env node
// Measures the workbench with 25 members under load, in dist/ and optionally in another build. The builds take turns.
//
//   node scripts/load-speed.mjs [FOLDER]
//   node scripts/load-speed.mjs --logs     compares the Logs view with the ring instead, in one run with 100,000 entries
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
/**
 * The speeds, and their values in the speed menu. Drawing dominates in slow motion, and the simulation at the fastest speed.
 * @type {Record<string, string>}
 */
const SPEEDS = { '1/50': '4', 1: '9', 10: '12' };

/** @param {number[]} values */
const median = (values) => Math.round(values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]);

/**
 * Starts the cluster and its load in the build at `url`.
 * @param {Browser} browser
 * @param {string} url
 * @returns {Promise<Page>}
 */
async function startLoad(browser, url) {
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
  return page;
}

/**
 * Closes `page`, and returns the fragment of a link to its run.
 * @param {Page} page
 * @returns {Promise<string>}
 */
async function record(page) {
  await page.locator('#share').click();
  const link = await page.getByLabel('Link to this run').inputValue();
  await page.context().close();
  return new URL(link).hash;
}

/**
 * Measures a page that is playing.
 * @param {Page} page
 * @returns {Promise<Rates>}
 */
async function measure(page) {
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
  await cdp.detach();
  const seconds = after.wall - before.wall;
  return {
    simulated: (1_000 * (after.simulated - before.simulated)) / seconds,
    main: (1_000 * (after.main - before.main)) / seconds,
    frames: Math.max(0, ...frames.values()) / seconds,
  };
}

/**
 * Measures the variants in turn at each speed, and prints their medians.
 * @param {string} kind
 * @param {string[]} variants
 * @param {(variant: number, speed: string) => Promise<Rates>} play
 */
async function compare(kind, variants, play) {
  for (const speed of Object.keys(SPEEDS)) {
    /** @type {Rates[][]} */
    const results = variants.map(() => []);
    for (let turn = 0; turn < TURNS; turn++) {
      for (const i of variants.keys()) results[i].push(await play(i, speed));
    }
    for (const [i, variant] of variants.entries()) {
      const of = (/** @type {keyof Rates} */ name) => median(results[i].map((rates) => rates[name]));
      console.log(JSON.stringify({ [kind]: variant, speed, simulatedMsPerSecond: of('simulated'), mainMsPerSecond: of('main'), framesPerSecond: of('frames') }));
    }
  }
}

/** @param {Page} page */
async function compareViews(page) {
  const [views, menu] = [['Ring', 'Logs'], page.locator('.speed-menu select')];
  await page.locator('#open-inspector[aria-expanded=true]').click();
  await menu.selectOption(SPEEDS[10]);
  await page.locator('.logs .index', { hasText: /^\d{6}$/ }).first().waitFor({ timeout: 1_200_000 });
  await compare('view', views, async (i, speed) => {
    await menu.selectOption(SPEEDS[speed]);
    await page.getByRole('button', { name: views[i], exact: true }).click();
    return measure(page);
  });
}

const comparesViews = process.argv[2] === '--logs';
const folders = ['dist', ...comparesViews ? [] : process.argv.slice(2, 3)];
const builds = await Promise.all(folders.map((folder, i) => serve(i ? folder : undefined)));
const browser = await launch();
try {
  // An older build can't open a run of a newer edition, so the other build records it.
  const first = await startLoad(browser, builds[builds.length - 1].url);
  if (comparesViews) {
    await compareViews(first);
  } else {
    const fragment = await record(first);
    await compare('build', folders, async (i, speed) => {
      const page = await open(browser, `${builds[i].url}?workbench&play=yes&speed=${speed}${fragment}`);
      await page.locator('.member').nth(MEMBERS - 1).waitFor();
      return measure(page).finally(() => page.context().close());
    });
  }
} finally {
  await browser.close();
  for (const { server } of builds) server.close();
}

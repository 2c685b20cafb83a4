// What a person does with the page, as functions: the vocabulary of the browser tests. The selectors are listed in
// selectors.md.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { test } from './support.mjs';

/** The steps of the speed menu that the tests use. */
export const speeds = { slowest: 0, slow: 3, fiftieth: 4, twentieth: 5, real: 9, fastest: 12 };

/** The URL fragment of a run with five members and 20 requests a second. Its leader, infra3, crashes at 7.295 s; it ends after 14 s. */
export const crashUnderLoad = '#r=AicIBxIbEOgHGNAPIGRwwJaxAnjAn6sDgAIBiAIEkAIAKJAlMK_ZjwYKKAIw4hQ4st6jAxQI9gEQmaXfAdICCRIHFAoAMgoAAAoIww4QlfvdATADOlFxxg';

/**
 * Opens the pages of a test file with these parts of the workbench, as after an earlier visit: 'left' (the scenarios
 * and tools), 'log', 'inspector'. Without them there are the stage, the log, the form and the timeline.
 */
export function leftOpen(...parts) {
  test.use({ parts });
}

/**
 * Opens a scenario paused at its beginning, as after an earlier visit: the browser has stored its run. So it need not be
 * among the few that the page lists.
 */
export async function watch(page, name) {
  const file = new URL(`../../crates/scenarios/script/src/scenarios/${name}.played`, import.meta.url);
  const [run, numbers] = readFileSync(file, 'utf8').split('\n');
  // How many steps and microseconds each statement takes.
  const sum = (which) => numbers.split(' ').filter((_, i) => i % 2 === which).reduce((all, one) => all + Number(one), 0);
  // As `SavedPosition` of src/ui/pages/runs/saved_position.rs writes it.
  const at = `${run.slice(-6)} 0 0 0 ${sum(0)} ${sum(1)} 0 4 ${name} 1 1 0`;
  // The first page stores no run of its own.
  await page.goto(new URL('./', page.url()).href);
  await page.evaluate(([run, at]) => {
    for (const storage of [sessionStorage, localStorage]) {
      storage.setItem('quorum.run', run);
      storage.setItem('quorum.at', at);
    }
  }, [run, at]);
  await page.goto(new URL('./?workbench', page.url()).href);
  await page.getByTestId('scenario').waitFor();
}

/** Starts a cluster through the panel of the top bar. */
export async function newCluster(page, members, seed = 7, version = '') {
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.getByRole('textbox', { name: 'Members' }).fill(String(members));
  await page.getByRole('textbox', { name: 'Seed' }).fill(String(seed));
  if (version) await page.getByLabel('etcd version').selectOption(version);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.locator('.member').nth(members - 1).waitFor();
}

/** Chooses a step of the speed menu, or 'auto'. */
export async function setSpeed(page, step) {
  const menu = page.locator('.speed-menu select');
  await menu.selectOption(String(step));
  await menu.blur(); // A menu keeps the arrow keys for itself.
}

/** Waits until the page has been drawn this many times. */
export async function frames(page, count) {
  await page.evaluate((left) => new Promise((done) => {
    const next = () => (left-- > 0 ? requestAnimationFrame(next) : done());
    next();
  }), count);
}

export const pause = (page) => turn(page, 'Pause', 'Play');
export const play = (page) => turn(page, 'Play', 'Pause');

/** Presses the button of this name, if it is there, and waits until it has become the other one. */
async function turn(page, name, other) {
  const button = (of) => page.locator('footer').getByRole('button', { name: of, exact: true });
  if ((await button(name).count()) === 0) return;
  await button(name).click();
  await button(other).waitFor();
}

/** Skips the story of a lesson, unless it has ended by itself. */
export const skip = (page) => page.evaluate(() => document.querySelector('#lesson-next[data-plays=true]')?.click());

/**
 * Has a button pressed as soon as it is there and the page lets anybody act. That is for a button that goes away by itself: a
 * slow machine would press it too late. This runs in the page, and sets `window.hasPressed`.
 */
export function pressAtOnce([around, name]) {
  const watch = new MutationObserver(() => {
    const button = [...document.querySelectorAll(`${around} button`)].find((one) => one.textContent === name);
    if (!button) return;
    watch.disconnect();
    setTimeout(() => {
      window.hasPressed = button.checkVisibility();
      if (window.hasPressed) button.click();
    });
  });
  watch.observe(document, { childList: true, subtree: true });
}

/** The number of events so far. */
export async function steps(page) {
  return Number(await page.locator('.clock').getAttribute('data-step'));
}

/** One event happens, and more until so many seconds have passed in the run; the page shows each. */
export async function step(page, seconds = 0) {
  await page.evaluate(async (seconds) => {
    const text = (name) => document.querySelector(`[data-testid=${name}]`).textContent;
    const count = () => document.querySelector('.clock').dataset.step;
    const end = Number.parseFloat(text('clock')) + seconds;
    do {
      const before = count();
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
      while (count() === before) await new Promise((done) => { setTimeout(done); });
    } while (Number.parseFloat(text('clock')) < end);
  }, seconds);
}

/** The playhead in seconds. */
export async function clock(page) {
  return Number.parseFloat(await page.getByTestId('clock').textContent());
}

/** One of the vitals: 'writes', 'can-lose', 'term', 'revision'; or the name of the 'leader', if there is one. */
export async function vital(page, name) {
  if (name === 'leader') return (await page.locator('.vitals').getAttribute('data-leader')) ?? '';
  return page.locator(`[data-vital=${name}]`).textContent();
}

/** A member on the stage. */
export function member(page, id) {
  return page.locator(`.member[data-member="${id}"]`);
}

/** Presses a button of the inspector for the selected thing, by its name. */
export async function act(page, name) {
  const inspector = page.locator('.inspector');
  if (!(await inspector.isVisible())) await page.locator('.detail-card').getByRole('button', { name: 'More…' }).click();
  const button = inspector.getByRole('button', { name, exact: true });
  if (!(await button.isVisible())) await openFaults(page);
  await button.click();
}

/** Opens the form with all faults of what is selected. */
export async function openFaults(page) {
  const form = page.locator('.fault-form details');
  if (!(await form.evaluate((one) => one.open))) await form.locator('summary').click();
}

/** The middle of a member's circle, in the window. */
export async function middle(page, id) {
  const box = await member(page, id).locator('.disc').boundingBox();
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** All roles, in the order of the ids. */
export async function roles(page) {
  return page.locator('.member').evaluateAll((all) => all.map((one) => one.dataset.role));
}

/**
 * The id of the leader of the highest term. When there is none, the run plays as fast as it can until there is one, and
 * goes on at its own speed.
 */
export async function untilLeader(page) {
  const leads = () => /^(infra|controlplane|cp)/.test(document.querySelector('.vitals')?.dataset.leader);
  if (!(await page.evaluate(leads))) {
    const usual = await page.locator('.speed-menu select').inputValue();
    await setSpeed(page, speeds.fastest);
    await page.waitForFunction(leads);
    await setSpeed(page, usual);
  }
  // `infra3`, `infra3-tokyo`, or `cp3`, or `controlplane` if there is only one.
  return Number(/\d+/.exec(await vital(page, 'leader')) ?? 1);
}

/** Lets one event after the other happen until `done` holds; fails after `most` of them. */
export async function stepUntil(page, done, most = 600) {
  for (let i = 0; i < most; i++) {
    if (await done()) return;
    await step(page);
  }
  assert.fail(`it did not happen within ${most} events: ${done}`);
}

/** Waits until `done`, a function of the page, holds while the run plays. */
export async function until(page, done, argument) {
  await page.waitForFunction(done, argument, { polling: 50 });
}

/** A member's log: one `{ index, term, state, label }` per column that is not missing. */
export async function log(page, id) {
  const cells = await page.locator(`.logrow[data-member="${id}"] .cell`).evaluateAll((all) =>
    all.map((cell) => ({
      index: Number(cell.dataset.index),
      term: Number(cell.dataset.term),
      state: cell.dataset.state,
      label: cell.querySelector('.cell-value')?.textContent,
    })));
  return cells.filter((cell) => cell.state !== 'missing');
}

/** Sends a request with the write form: `put`, `get` or `delete`. */
export async function send(page, verb, key, value, through, { local = false } = {}) {
  await page.getByLabel('Key for client A').fill(key);
  if (value !== undefined) await page.getByLabel('Value for client A').fill(value);
  await page.getByLabel('Endpoint for client A').selectOption(String(through));
  const name = local ? 'serializable' : { put: 'write', get: 'read', delete: 'delete' }[verb];
  if (local || verb === 'delete') await page.locator('[data-press=menu-a]').click();
  await page.locator(`[data-press=${name}-a]`).click();
}

/** The listed requests, oldest first: `{ member, outcome, text }`. The text is etcdctl's output, or else the request's state. */
export async function answers(page) {
  return page.locator('.requests li').evaluateAll((all) =>
    all.reverse().map((one) => ({
      member: Number(one.dataset.via),
      outcome: one.dataset.outcome,
      text: (one.querySelector('.request-output') ?? one.querySelector('.request-state')).textContent,
    })));
}

/** Waits until the latest operation has ended, and returns it. */
export async function untilAnswered(page) {
  await until(page, () => document.querySelector('.requests li:first-child:not([data-outcome=pending])'));
  return (await answers(page)).at(-1);
}

/** Partitions a healed network by choosing the sides: these members on one side, all others on the other. */
export async function cut(page, sideY) {
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press('x');
  for (const id of sideY) await member(page, id).press('Enter');
  await page.locator('.sides-card .primary').click();
  await page.locator('.sides-card').waitFor({ state: 'detached' });
}

// The search for a run that goes wrong: what it finds gets short and can be watched.

import assert from 'node:assert/strict';

import { pageTest } from './support.mjs';
import { openTab } from './tabs.mjs';

async function open(page) {
  await openTab(page, 'checks');
  await page.getByRole('button', { name: 'Find a counterexample' }).click();
  await page.getByTestId('search').waitFor();
}
const begin = (page) => page.locator('.search').getByRole('button', { name: 'Search', exact: true }).click();

pageTest('without the majority rule two leaders are found, and the run is watched', {}, async (page) => {
  await open(page);
  const rules = page.getByLabel('Raft rule to disable');
  await rules.selectOption(await rules.locator('option', { hasText: 'majority' }).first().textContent());
  await page.locator('#search-members').selectOption('4');
  await begin(page);
  await page.locator('[data-shortest=true]').waitFor();
  assert.match(await page.getByTestId('search-failure').textContent(), /✕ \w+/);
  await page.locator('.search').getByRole('button', { name: 'Watch this run' }).click();
  await page.locator('[data-vital=violated]', { hasText: '✕' }).waitFor();
});

pageTest('a condition of the script language is looked for, by a worker', {}, async (page) => {
  await open(page);
  const never = page.getByLabel('Condition to search for');
  await never.fill('2 laed');
  await begin(page);
  await page.getByText('did you mean `lead`?').waitFor();
  await never.fill('2 lead');
  // Where a worker fails, the page does the work itself.
  await page.evaluate(() => {
    window.heard = new Set();
    window.Worker = class extends Worker {
      constructor(script) {
        super(script);
        for (const kind of ['message', 'error']) this.addEventListener(kind, () => window.heard.add(kind));
      }
    };
  });
  const loaded = [];
  page.context().on('request', (request) => loaded.push(request.url()));
  await begin(page);
  await page.locator('[data-shortest=true]').waitFor();
  assert.deepEqual(await page.evaluate(() => [...window.heard]), ['message']);
  assert.deepEqual(loaded.filter((address) => address.endsWith('.wasm')), [], 'it gets the program from the page');
  assert.match(await page.getByTestId('search-failure').textContent(), /Condition met: 2 lead/);
  await page.locator('.search').getByRole('button', { name: 'Watch this run' }).click();
  await page.locator('.member[data-role=leader]').nth(1).waitFor();
});

for (const [width, height] of [[1280, 720], [390, 664]]) {
  pageTest(`a lost write is shown without scrolling, and opens with its answer, at ${width}`, { width, height, soak: width === 390 }, async (page) => {
    await open(page);
    const overflow = await page.getByTestId('search').evaluate((form) => form.scrollWidth - form.clientWidth);
    assert.equal(overflow, 0, 'the suggestions wrap');
    const rules = page.getByLabel('Raft rule to disable');
    await rules.selectOption(await rules.locator('option', { hasText: 'votes only for a candidate' }).first().textContent());
    await page.getByRole('button', { name: 'An acknowledged write is lost' }).click();
    await begin(page);
    await page.locator('[data-shortest=true]').waitFor();
    const failure = page.getByTestId('search-failure');
    const isInView = await failure.evaluate((one) => {
      const { left, top, bottom } = one.getBoundingClientRect();
      return [top + 2, bottom - 2].every((y) => document.elementFromPoint(left + 2, y) === one);
    });
    assert.ok(isInView);
    const [, command] = /is lost: (.+) from client/.exec(await failure.textContent());
    await page.getByRole('button', { name: 'Watch this run' }).click();
    assert.equal(await page.getByTestId('why-question').textContent(), `Why was ${command} lost?`);
  });
}

pageTest('with all of Raft it goes on until it is stopped', {}, async (page) => {
  await open(page);
  await begin(page);
  await page.waitForFunction(() => Number(/\d+/.exec(document.querySelector('[data-testid=search-sum]').textContent)) > 3);
  await page.locator('.search').getByRole('button', { name: 'Stop' }).click();
  await page.getByText('No counterexample found in these runs.').waitFor();
});

// The Clients tab: lanes of operations per key over time, with the faults on the same axis.

import assert from 'node:assert/strict';

import { answers, clock, leftOpen, pause, play, send, step, stepUntil, until, untilAnswered } from './quorum.mjs';
import { pageTest } from './support.mjs';
import { openTab, staleRead, three } from './tabs.mjs';

leftOpen('left', 'inspector');

const chart = (page) => page.getByTestId('clients');
const plot = (page) => chart(page).locator('.sq-plot');
const operation = (page) => page.getByTestId('operation');

/** Two writes and a read, paused. */
async function asked(page) {
  const leader = await three(page);
  await pause(page);
  // By steps, so that they follow each other as closely on a slow machine.
  for (const [verb, key, value] of [['put', 'a', '1'], ['put', 'b', '2'], ['get', 'a', undefined]]) {
    await send(page, verb, key, value, leader);
    await stepUntil(page, async () => (await answers(page)).at(-1)?.outcome === 'done');
  }
  await step(page, 0.2); // Room for the last label.
  await openTab(page, 'clients');
  await plot(page).locator('svg').waitFor();
  await plot(page).locator('.sq-write').nth(1).waitFor({ state: 'attached' });
  return leader;
}

pageTest('an operation is named under the pointer, and a click selects it and goes to its end', {}, async (page) => {
  await asked(page);
  const live = await clock(page);
  const bar = await plot(page).locator('.sq-write').first().boundingBox();
  await page.mouse.move(bar.x + bar.width / 2, bar.y + bar.height / 2);
  assert.match(await page.getByTestId('clients-tip').textContent(), /client A: put a 1 via infra\d.*OK.*takes effect/);
  await page.mouse.down();
  await page.mouse.up();
  assert.match(await operation(page).textContent(), /put a 1/);
  assert.ok(await clock(page) < live);
  assert.equal(await plot(page).locator('.sq-write').count(), 2, 'what comes later stays in sight');
  await operation(page).getByRole('button', { name: 'Why?' }).click();
  assert.match(await page.getByTestId('why-answer').textContent(), /has a = 1/);
});

pageTest('operations that contradict each other are framed, and lead to the evidence and back', {}, async (page) => {
  await staleRead(page);
  await pause(page);
  await openTab(page, 'clients');
  await plot(page).locator('.sq-contradiction').first().waitFor({ state: 'attached' });
  await page.locator('[data-vital=violated]').click();
  const linear = page.locator('[data-property="Linearizability"]');
  assert.equal(await linear.getAttribute('data-verdict'), 'error');
  await linear.locator('.asked', { hasText: 'get name' }).first().click();
  assert.match(await operation(page).textContent(), /conflicts with other operations/);
  await operation(page).getByRole('button', { name: 'Show evidence' }).click();
  await page.getByTestId('checks').waitFor();
});

/** How many of these bars lie within the chart, and are wide enough to be pointed at. */
const inSight = (page, look) => plot(page).evaluate((one, kind) => {
  const { left, right } = one.getBoundingClientRect();
  const boxes = [...one.querySelectorAll(kind)].map((bar) => bar.getBoundingClientRect());
  return boxes.filter((box) => box.left >= left + 70 && box.right <= right + 1 && box.width >= 3).length;
}, look);

pageTest('before anybody asks for anything the tab says how to, and the first write is in sight at once', {}, async (page) => {
  const leader = await three(page);
  await openTab(page, 'clients');
  assert.match(await page.locator('.clients-empty').textContent(), /yet\. Write a key/);
  await send(page, 'put', 'a', '1', leader);
  await untilAnswered(page);
  await until(page, () => document.querySelector('.clients .sq-write'));
  assert.equal(await inSight(page, '.sq-write'), 1);
  await page.getByLabel('Key prefix').fill('zebra');
  await page.locator('.clients-empty', { hasText: 'keys with this prefix' }).waitFor();
  await page.getByLabel('Key prefix').fill('');
  await until(page, () => document.querySelector('.clients .sq-write'));
  await pause(page);
});

pageTest('the empty tab offers continuous requests', { paused: true }, async (page) => {
  await openTab(page, 'clients');
  await page.getByRole('button', { name: 'Send requests continuously…' }).click();
  await page.getByTestId('client').getByRole('button', { name: 'Send continuously' }).click();
  await openTab(page, 'clients');
  await play(page);
  await until(page, () => document.querySelectorAll('.clients .sq-write').length > 0);
});

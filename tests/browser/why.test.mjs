// Why?: the life of an entry on a card, the answers in the inspector, their links to moments, by pointer and by keyboard.

import assert from 'node:assert/strict';

import { underWrites } from '../../scripts/browser.mjs';
import { clock, crashUnderLoad, cut, leftOpen, newCluster, pause, roles, send, setSpeed, speeds, step, stepUntil, steps, untilAnswered, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('log', 'inspector');

const question = (page) => page.getByTestId('why-question').textContent();
const chain = (page) => page.locator('.why-chain li > span:first-child').allTextContents();
const openDetails = (page) => page.locator('.why-details').click();
const cell = (page, id, index) => page.locator(`.logrow[data-member="${id}"] .cell[data-index="${index}"]`);

/** A cluster with a leader and one committed write; paused. Returns the leader's id. */
async function written(page, members = 3) {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, members);
  const leader = await untilLeader(page);
  await send(page, 'put', 'name', 'joe', leader);
  await untilAnswered(page);
  await pause(page);
  return leader;
}

/** A write that the leader cannot commit, since it is alone with one other of five; paused. */
async function stuck(page) {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 5);
  const leader = await untilLeader(page);
  await pause(page);
  const near = leader === 1 ? 2 : 1;
  const far = [1, 2, 3, 4, 5].filter((id) => id !== leader && id !== near);
  await cut(page, far);
  await send(page, 'put', 'name', 'joe', leader);
  // Event by event: a run that plays may have passed the moment when a slow machine looks, and the leader then has given up.
  await stepUntil(page, () => page.locator(`.logrow[data-member="${near}"] .cell[data-state=stored]`).count());
  // The other one has stored the entry; the leader knows of it when the acknowledgement has crossed the network.
  await step(page, 0.03);
  return { leader, near, far };
}

pageTest('an entry under the pointer shows its whole life', {}, async (page) => {
  const leader = await written(page);
  await cell(page, leader, 2).hover();
  const card = page.getByTestId('life-card');
  await card.waitFor();
  const text = await card.textContent();
  assert.match(text, /Entry 2/);
  assert.match(text, /put name joe/);
  assert.match(text, new RegExp(`Proposed by infra${leader} at \\d`));
  const times = await card.locator(`tr[data-member="${leader}"] td`).allTextContents();
  assert.equal(times.length, 4, 'in log, on disk, committed, applied');
  times.forEach((time) => assert.match(time, /^\d+\.\d{3}$/));
  await page.mouse.move(5, 5);
  await card.waitFor({ state: 'detached' });
});

pageTest('an entry that waits names the cut, and a link leads to that moment and back', {}, async (page) => {
  const { leader, far } = await stuck(page);
  const index = Number(await page.locator(`.logrow[data-member="${leader}"] .cell[data-state=stored]`).last().getAttribute('data-index'));
  await cell(page, leader, index).click();
  assert.equal(await question(page), `Why is entry ${index} not committed?`);
  const facts = await chain(page);
  assert.ok(facts.includes(`A commit needs acknowledgements from 3 of 5 voters; infra${leader} has 2 so far`), facts.join('\n'));
  for (const id of far) assert.ok(facts.includes(`The link between infra${leader} and infra${id} is cut`));
  await openDetails(page);
  assert.equal(await page.getByTestId('certainty').getAttribute('data-verdict'), 'open');

  const before = await clock(page);
  const link = page.locator('.why-chain li', { hasText: 'is cut' }).first().locator('.moment');
  const moment = Number.parseFloat(await link.textContent());
  await link.click();
  assert.ok(Math.abs((await clock(page)) - moment) < 0.002, 'the playhead is there');
  assert.equal(await question(page), `Why is entry ${index} not committed?`, 'the answer stays');
  assert.ok((await page.locator('.why-chain li[aria-current=step]').count()) >= 1);
  await page.getByRole('button', { name: 'Go to that time' }).click();
  assert.equal(await clock(page), before);
});

pageTest('the cells can be walked with the arrows and asked with Enter', {}, async (page) => {
  const leader = await written(page);
  await page.keyboard.press(String(leader));
  const happened = await steps(page);
  await page.locator('.scroller').focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowLeft');
  assert.equal(await page.evaluate(() => document.activeElement.dataset.index), '1');
  assert.match(await page.getByTestId('life-card').textContent(), /Entry 1/);
  await page.keyboard.press('Enter');
  await openDetails(page);
  assert.match(await page.locator('.verdict').textContent(), /^Durable after \d+ ms$/);
  assert.equal(await steps(page), happened, 'the arrows did not step');
});

pageTest('a row of the line of certainty plays what happens if the power fails at that moment', {}, async (page) => {
  const leader = await written(page);
  await cell(page, leader, 2).click();
  await openDetails(page);
  const rows = page.locator('.future');
  assert.equal(await rows.count(), 3);
  const box = await rows.last().boundingBox();
  // Only the leader has the write on disk then, and in this row it never returns.
  const kept = await rows.first().locator('.kept').boundingBox();
  await page.mouse.click(kept.x + kept.width / 2, box.y + box.height / 2);
  await page.getByTestId('time-told').filter({ hasText: 'will never come back' }).waitFor();
  await stepUntil(page, async () => (await page.getByTestId('certainty').getAttribute('data-verdict')) === 'gone');
  assert.equal((await roles(page)).filter((role) => role === 'crashed').length, 1);
  await page.getByRole('button', { name: 'Go back', exact: true }).click();
  await page.locator('[data-testid=certainty][data-verdict=certain]').waitFor();
});

pageTest('a click on the mark of a write frames it and shows its line, and the logs stay whole', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await underWrites(page, speeds.real);
  await page.locator('.tl-area .tl-write').waitFor();
  await pause(page);
  const [x, y] = /M(\d+) (\d+)/.exec(await page.locator('.tl-area .tl-write').getAttribute('d')).slice(1).map(Number);
  await page.locator('.tl-area').click({ position: { x, y } });
  await openDetails(page);
  assert.match(await page.locator('.verdict').textContent(), /^Durable after \d+ ms$/);
  const [area, frame] = [await page.locator('.tl-area').boundingBox(), await page.locator('.tl-selected').boundingBox()];
  assert.ok(Math.hypot(frame.x + frame.width / 2 - area.x - x, frame.y + frame.height / 2 - area.y - y) < 2, JSON.stringify({ x, y, area, frame }));
  assert.ok(await page.locator('.scroller').evaluate((logs) => logs.scrollHeight - logs.clientHeight) < 4);
  await page.setViewportSize({ width: 640, height: 800 });
  assert.ok((await page.locator('.tl-area').boundingBox()).width > 500, 'in a narrow window the marks have a row of their own');
});

pageTest('a key selects a mark and says which, and Tab goes on to its futures', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await underWrites(page, speeds.real);
  await page.locator('.tl-area .tl-write').waitFor();
  await pause(page);
  await page.keyboard.press('Home');
  await page.keyboard.press('m');
  assert.match(await page.getByTestId('time-told').textContent(), /^client A: .* · \d/);
  // Past All questions and the lesson to Details.
  for (const key of ['Tab', 'Tab', 'Tab', 'Enter', 'Tab']) await page.keyboard.press(key);
  assert.equal(await page.locator('.future:focus').count(), 1);
});

pageTest('retried attempts have their own marker, and none of them is called a failure', { address: `?workbench&at=14&play=no${crashUnderLoad}` }, async (page) => {
  await page.getByTestId('clock').getByText('14.000 s').waitFor();
  await page.keyboard.press('ArrowRight'); // The legend replaces the note about the opened run.
  await page.getByTestId('signs').getByText('retried').waitFor();
  assert.equal(await page.locator('.tl-failed').count(), 0);
  const marker = await page.locator('[data-testid=timeline] .tl-retried').boundingBox();
  await page.mouse.click(marker.x + marker.width - 3, marker.y + marker.height / 2);
  assert.equal(await page.getByTestId('why-question').textContent(), 'Why was put load/3 0.1.193 retried?');
  await page.locator('.why-chain li', { hasText: /a retry via \S+ succeeded/ }).getByRole('button', { name: 'Why?' }).click();
  await openDetails(page);
  await page.getByText('Entry 80 is committed').waitFor();
});

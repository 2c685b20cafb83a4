// Writes, reads and deletes through any member; the life of an entry.

import assert from 'node:assert/strict';

import { underWrites } from '../../scripts/browser.mjs';
import {
  act, answers, leftOpen, log, member, newCluster, pause, play, send, setSpeed, speeds, stepUntil, until, untilAnswered,
  untilLeader,
} from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('log', 'inspector');

pageTest('name=joe is written through a follower, read from every member, and deleted', { main: true }, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  const leader = await untilLeader(page);
  const follower = leader === 1 ? 2 : 1;
  await send(page, 'put', 'name', 'joe', follower);
  assert.deepEqual(await untilAnswered(page), { member: follower, outcome: 'done', text: 'Committed' });
  for (const member of [1, 2, 3]) {
    await send(page, 'get', 'name', undefined, member);
    assert.deepEqual(await untilAnswered(page), { member, outcome: 'done', text: 'joe' });
  }
  await send(page, 'delete', 'name', undefined, 3);
  assert.deepEqual(await untilAnswered(page), { member: 3, outcome: 'done', text: 'keys deleted: 1' });
  await send(page, 'get', 'name', undefined, leader);
  assert.equal((await untilAnswered(page)).text, 'Key not found');
});

// On a phone the cluster stays in view, which leaves room for one response.
for (const [width, height, verbs] of [[1440, 900, ['put', 'get', 'delete', 'get']], [390, 664, ['put', 'get']]]) {
  pageTest(`what was read is in sight after ${verbs.join(', ')}, at ${width}x${height}`, { soak: width !== 390, width, height, parts: [] }, async (page) => {
    await setSpeed(page, speeds.fastest);
    await untilLeader(page);
    if (width < 600) await page.getByRole('button', { name: 'Client', exact: true }).click();
    for (const verb of verbs) {
      await send(page, verb, 'name', verb === 'put' ? 'joe' : undefined, 1);
      await untilAnswered(page);
    }
    const [list, read] = await page.evaluate(() =>
      ['.requests', '.requests li:nth-last-child(2)'].map((one) => document.querySelector(one).getBoundingClientRect().bottom));
    assert.ok(read <= list + 1, `${read} is below ${list}`);
  });
}

pageTest('on a phone the whole of an error is in sight', { width: 390, height: 664, parts: [] }, async (page) => {
  await untilLeader(page);
  for (const id of [1, 2]) {
    await member(page, id).click();
    await page.keyboard.press('c');
    await page.keyboard.press('Escape');
  }
  await setSpeed(page, speeds.fastest);
  await page.getByRole('button', { name: 'Client', exact: true }).click();
  await send(page, 'put', 'name', 'joe', 1);
  await page.locator('.requests [data-outcome=unknown]').waitFor();
  const isWhole = await page.locator('.requests ol').evaluate((list) => list.scrollHeight <= list.clientHeight + 4);
  assert.ok(isWhole);
});

pageTest('the question of a long answer stays in sight', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  const leader = await untilLeader(page);
  await send(page, 'put', 'name', 'one word after the other '.repeat(20), leader);
  await untilAnswered(page);
  await send(page, 'get', 'name', undefined, leader);
  await untilAnswered(page);
  const question = page.locator('.requests li').first().locator('code');
  const there = await question.evaluate((one) => {
    const { left, top, width, height } = one.getBoundingClientRect();
    return document.elementFromPoint(left + width / 2, top + height / 2) === one;
  });
  assert.ok(there);
});

/** Fails unless the last two answers are wholly in sight. */
async function twoAreInSight(page) {
  const [list, last] = await page.evaluate(() => ['.requests', '.requests li:nth-child(2)'].map((one) => document.querySelector(one).getBoundingClientRect().bottom));
  assert.ok(last <= list + 1, `${last} is below ${list}`);
}

pageTest('pending operations of several clients wait side by side', { width: 1280, height: 720 }, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 5);
  const leader = await untilLeader(page);
  await pause(page);
  const others = [1, 2, 3, 4, 5].filter((id) => id !== leader);
  await send(page, 'put', 'a', '1', others[0]);
  await send(page, 'put', 'b', '2', others[1]);
  await send(page, 'put', 'c', '3', others[1]);
  assert.equal(await page.locator('[data-client]').count(), 3);
  assert.deepEqual((await answers(page)).map((answer) => answer.outcome), ['pending', 'pending', 'pending']);
  await twoAreInSight(page);
  await play(page);
  await until(page, () => document.querySelectorAll('[data-outcome=done]').length === 3);
  // Beside the inspector, the log has room only for its last entries.
  await until(page, () => document.querySelectorAll('.cell[data-index="4"][data-state=committed]').length === 5);
  await page.locator('.logrow[data-member] .collapsed').first().press('Enter');
  await page.locator('.cell[data-index="1"]').first().waitFor();
  const entries = (await log(page, leader)).map((cell) => cell.label);
  for (const entry of ['a=1', 'b=2', 'c=3']) assert.ok(entries.includes(entry), `${entry} in ${entries}`);
  await twoAreInSight(page);
});

pageTest('a write through a crashed member waits, says until when, and goes through when the member is back', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  const leader = await untilLeader(page);
  await pause(page);
  const other = leader === 1 ? 2 : 1;
  await member(page, other).click();
  await act(page, 'Crash');
  await send(page, 'put', 'name', 'joe', other);
  await page.locator('.requests li').getByRole('button', { name: 'Why?' }).click();
  await stepUntil(page, async () => /retries via infra\d at/.test(await page.locator('.inspector').textContent()));
  assert.equal((await answers(page))[0].outcome, 'pending');
  await member(page, other).click();
  await act(page, 'Restart');
  await play(page);
  await until(page, () => document.querySelectorAll('[data-outcome=done]').length === 1);
});

pageTest('under a load the latest answers are there while the run plays, all of them once it stands; the logs follow their end', { soak: true }, async (page) => {
  await underWrites(page, speeds.real);
  const reaches = (revision) => until(page, (least) => Number(document.querySelector('[data-vital=revision]')?.textContent) > least, revision);
  await reaches(100);
  const most = (await answers(page)).length;
  assert.ok(most >= 8 && most <= 20, `${most} answers while it plays`);
  await pause(page);
  assert.equal((await answers(page)).length, 100);
  const left = () => page.locator('.scroller').evaluate((one) => [one.scrollLeft, one.scrollWidth - one.clientWidth - one.scrollLeft]);
  assert.deepEqual(await left(), [0, 0]);
  await page.locator('.logrow[data-member] .collapsed').first().click();
  await until(page, () => document.querySelector('.scroller').scrollLeft > 1000);
  // Whoever looks at an older entry is left there.
  await page.locator('.scroller').evaluate((one) => { one.scrollLeft = 300; });
  await play(page);
  await reaches(200);
  assert.equal((await left())[0], 300);
  // So slow that each answer can be read, all of them stay.
  await setSpeed(page, speeds.slowest);
  await until(page, () => document.querySelectorAll('.requests [data-outcome]').length === 100);
});

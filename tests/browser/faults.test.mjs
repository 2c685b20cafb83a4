// Crashes, restarts, cuts.

import assert from 'node:assert/strict';

import {
  act, answers, clock, cut, leftOpen, log, member, middle, newCluster, openFaults, pause, play, roles, send, setSpeed,
  speeds, stepUntil, until, untilAnswered, untilLeader, vital,
} from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('left', 'log', 'inspector');

pageTest('the leader crashes, another takes over, and it returns as a follower', { main: true }, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  const leader = await untilLeader(page);
  await member(page, leader).click();
  await act(page, 'Crash');
  assert.equal((await roles(page))[leader - 1], 'crashed');
  await until(page, (old) => ![`infra${old}`, undefined].includes(document.querySelector('.vitals').dataset.leader), leader);
  assert.ok(Number(await vital(page, 'term')) >= 2);
  assert.equal(await vital(page, 'can-lose'), '0 more');
  await act(page, 'Restart');
  await until(page, (id) => document.querySelector(`.member[data-member="${id}"]`).dataset.role === 'follower', leader);
});

pageTest('the button that was pressed becomes its opposite, and keeps the focus', { paused: true }, async (page) => {
  await member(page, 2).click();
  const focused = () => page.evaluate(() => document.activeElement.textContent);
  await page.locator('.inspector').getByRole('button', { name: 'Crash', exact: true }).focus();
  for (const name of ['Restart', 'Crash']) {
    await page.keyboard.press('Enter');
    assert.equal(await focused(), name);
  }
});

pageTest('5 = 3|2: the minority cannot commit, the majority can, and healing makes all logs equal', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 5);
  const leader = await untilLeader(page);
  await until(page, () => document.querySelectorAll('.cell[data-index="1"][data-state=committed]').length === 5);
  // The leader is in the minority, so that it goes on taking writes.
  const minority = [leader, leader % 5 + 1];
  const majority = [1, 2, 3, 4, 5].filter((id) => !minority.includes(id));
  // A leader that hears from no majority steps down soon: cut and write while time stands still.
  await pause(page);
  await cut(page, minority);
  assert.match(await page.getByTestId('stage').getAttribute('aria-label'), /partitioned into/);
  await send(page, 'put', 'name', 'john', leader);
  await play(page);
  await until(page, (id) => [...document.querySelectorAll(`.logrow[data-member="${id}"] .cell`)].some((cell) => cell.ariaLabel.includes('john')), leader);
  const lost = (await log(page, leader)).at(-1);
  const told = await untilAnswered(page);
  assert.equal(told.outcome, 'unknown');
  assert.match(told.text, /deadline exceeded|timed out/);
  assert.notEqual((await log(page, leader)).find((cell) => cell.index === lost.index)?.state, 'committed');

  await until(page, (ids) => ids.some((id) => document.querySelector(`.member[data-member="${id}"]`).dataset.role === 'leader'), majority);
  await send(page, 'put', 'name', 'jane', majority[0]);
  assert.deepEqual(await untilAnswered(page), { member: majority[0], outcome: 'done', text: 'Committed' });

  await page.getByRole('button', { name: 'Heal the network', exact: true }).click();
  await until(page, () => {
    const rows = [...document.querySelectorAll('.logrow[data-member]')];
    const logs = rows.map((row) => [...row.querySelectorAll('.cell')].map((cell) => `${cell.dataset.term}${cell.dataset.state}${cell.ariaLabel}`).join());
    return logs[0] && logs.every((log) => log === logs[0]) && !logs[0].includes('missing') && !logs[0].includes('stored');
  });
  for (const id of [1, 2, 3, 4, 5]) {
    assert.ok(!(await log(page, id)).some((cell) => cell.label.includes('john')), `john is gone from infra${id}`);
  }
  await send(page, 'get', 'name', undefined, leader);
  assert.equal((await untilAnswered(page)).text, 'jane');
  assert.equal((await answers(page))[0].outcome, 'unknown', 'what the first client was told stays');
});

pageTest('a stroke across the ring cuts, a click on the wall heals', { paused: true }, async (page) => {
  const [one, two, four, five] = [await middle(page, 1), await middle(page, 2), await middle(page, 4), await middle(page, 5)];
  const between = (a, b) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
  const from = between(one, five);
  const to = between(four, between(two, four));
  await page.mouse.move(from.x, from.y - 30);
  await page.mouse.down();
  await page.mouse.move((from.x + to.x) / 2, (from.y + to.y) / 2, { steps: 5 });
  assert.equal(await page.locator('.stroke text').textContent(), '3 | 2');
  await page.mouse.move(to.x, to.y + 60, { steps: 5 });
  await page.mouse.up();
  assert.match(await page.getByTestId('stage').getAttribute('aria-label'), /partitioned into infra1, infra2, infra3 and infra4, infra5/);
  const onWall = await page.locator('.wall-line').evaluate((line) => {
    const { x, y } = line.getPointAtLength(line.getTotalLength() * 0.9).matrixTransform(line.getScreenCTM());
    return [x, y];
  });
  await page.mouse.click(...onWall);
  assert.equal(await page.getByTestId('wall').count(), 0);
});

pageTest('a stroke may begin at a member or its name, and a click there selects it', { paused: true }, async (page) => {
  const name = await page.locator('.member-text[data-of="2"] .name').boundingBox();
  const [two, five] = [await middle(page, 2), await middle(page, 5)];
  const left = { x: five.x - 60, y: five.y + 70 };
  for (const from of [{ x: name.x + 5, y: name.y + 5 }, two]) {
    await page.mouse.click(from.x, from.y);
    assert.equal(await page.locator('.member[aria-pressed=true]').getAttribute('data-member'), '2');
    assert.equal(await page.locator('.stroke').count(), 0);
    await page.keyboard.press('Escape');
    await drag(page, from, { x: two.x + 90, y: two.y + 80 }, left);
    assert.match(await stageName(page), /partitioned into/);
    await page.getByRole('button', { name: 'Heal the network', exact: true }).click();
    await member(page, 1).click();
  }
});

pageTest('any two groups can be cut by choosing the sides', { paused: true }, async (page) => {
  await cut(page, [1, 3]);
  assert.equal(await page.getByTestId('wall').count(), 2, 'members that are not neighbours get a wall each');
  assert.match(await member(page, 3).getAttribute('aria-label'), /side Y of the partition/);
  await page.locator('[data-press=network]').click();
  await cut(page, [5]);
  assert.match(await page.getByTestId('stage').getAttribute('aria-label'), /partitioned into infra1, infra2, infra3, infra4 and infra5/);
});

/** Presses, moves through these points and lets go, with the mouse. */
async function drag(page, from, ...points) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  for (const point of points) await page.mouse.move(point.x, point.y, { steps: 5 });
  await page.mouse.up();
}

const part = (a, b, share) => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });
const stageName = (page) => page.getByTestId('stage').getAttribute('aria-label');

pageTest('every fault of a member: for good, for a while, at a time', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  const leader = await untilLeader(page);
  await pause(page);
  const follower = leader % 3 + 1;
  await member(page, follower).click();
  await act(page, 'Pause process');
  assert.equal(await member(page, follower).getAttribute('data-paused'), 'true');
  assert.equal(await member(page, follower).locator('.hatching').count(), 1);
  const timeOut = page.locator('.inspector').getByRole('button', { name: 'Force election timeout' });
  assert.equal(await timeOut.getAttribute('aria-disabled'), 'true');
  assert.match(await timeOut.getAttribute('title'), /is paused/);
  await timeOut.click({ force: true });
  assert.match(await page.locator('#member-error').textContent(), /is paused; resume it first/);
  await act(page, 'Resume process');

  await act(page, 'Isolate');
  assert.match(await stageName(page), new RegExp(`infra${follower}$`));
  await act(page, 'Rejoin');
  assert.equal(await page.getByTestId('wall').count(), 0);

  await openFaults(page);
  await page.locator('.when').getByLabel('duration', { exact: true }).fill('0.2');
  await act(page, 'Crash for 0.2 s');
  assert.equal((await roles(page))[follower - 1], 'crashed');
  assert.match(await page.locator('.faults li').textContent(), /crashes.*until/);
  await play(page);
  await until(page, (id) => document.querySelector(`.member[data-member="${id}"]`).dataset.role !== 'crashed', follower);
  // What is beside the stage follows a moment later.
  await page.locator('.faults li').waitFor({ state: 'detached' });

  await pause(page);
  await page.locator('.when').getByLabel('duration', { exact: true }).fill('');
  await page.locator('.when').getByLabel('start at', { exact: true }).fill(((await clock(page)) + 0.5).toFixed(3));
  await act(page, 'Crash');
  assert.notEqual((await roles(page))[follower - 1], 'crashed');
  await play(page);
  await until(page, (id) => document.querySelector(`.member[data-member="${id}"]`).dataset.role === 'crashed', follower);

  // For axe: src/ui/pages/tests/faults.rs checks the content of this state.
  await pause(page);
  await page.locator('.when').getByLabel('start at', { exact: true }).fill('');
  await act(page, 'Replace with an empty disk');
  await act(page, 'Restart');
  await page.locator('.badge.refused').waitFor();
});

for (const [how, options] of [['a click', {}], ['a tap', { width: 390, height: 844, hasTouch: true, isMobile: true }]]) {
  pageTest(`${how} on a link cuts it one way, slows it and makes it lossy`, { paused: true, ...options }, async (page) => {
    const at = part(await middle(page, 2), await middle(page, 3), 0.65); // clear of the names
    if (options.hasTouch) await page.touchscreen.tap(at.x, at.y);
    else await page.mouse.click(at.x, at.y);
    const bar = page.locator(options.hasTouch ? '.detail-card' : '.inspector .actions');
    await bar.getByRole('button', { name: '2 → 3' }).click();
    await bar.getByRole('button', { name: 'Cut', exact: true }).click();
    const drawn = (from, to) => page.locator(`.trouble[data-link="infra${from}-infra${to}"]`);
    assert.equal(await drawn(2, 3).locator('.cross').count(), 1);
    assert.equal(await drawn(3, 2).count(), 0);
    assert.equal(await page.getByTestId('wall').count(), 0, 'one way is no wall');
    if (options.hasTouch) await page.locator('.drawer-button').tap();
    await openFaults(page);
    const form = page.locator('.inspector .fault-form');
    await form.getByRole('button', { name: 'Delay' }).click();
    await form.getByRole('button', { name: 'Drop' }).click();
    assert.match(await drawn(2, 3).getAttribute('aria-label'), /infra2 → infra3: cut, 20 % loss, 100 ms to 120 ms/);
    assert.match(await page.getByTestId('link').textContent(), /healthy/);
  });
}

pageTest('a link with the same delay in both directions has one label', { paused: true }, async (page) => {
  const at = part(await middle(page, 2), await middle(page, 3), 0.65);
  await page.mouse.click(at.x, at.y);
  await act(page, 'Delay');
  await page.locator('.trouble').nth(1).waitFor({ state: 'attached' });
  assert.deepEqual(await page.locator('.trouble text').allTextContents(), ['100 ms to 120 ms']);
});

pageTest('the link of a client is a link too', { paused: true }, async (page) => {
  await send(page, 'put', 'name', 'joe', 2);
  await page.locator('[data-client="client A"] [role=button]').press('Enter');
  assert.match(await page.getByTestId('client').textContent(), /connected to.*infra2/);
  await act(page, 'infra2');
  assert.equal(await page.evaluate(() => document.activeElement.closest('.inspector .actions') !== null), true);
  await page.locator('.inspector').getByRole('button', { name: '2 → A' }).click();
  await act(page, 'Cut');
  await page.keyboard.press('Escape');
  await setSpeed(page, speeds.fastest);
  await page.keyboard.press(' ');
  const answer = await untilAnswered(page);
  assert.match(answer.text, /context deadline exceeded/);
  assert.match(await page.locator('[data-client="client A"]').textContent(), /joe: Timed out/);
});

pageTest('a message is followed, held, released, doubled, dropped, delivered', { paused: true }, async (page) => {
  await stepUntil(page, async () => await page.locator('[data-flight]').count() > 0);
  await page.keyboard.press('n');
  const shown = page.getByTestId('message');
  assert.match(await shown.textContent(), /PreVote RPC/);
  assert.equal(await shown.locator('[data-field=lastLogIndex]').textContent(), '0');
  const first = page.locator('.flight.selected');
  const id = await first.getAttribute('data-flight');
  await page.keyboard.press('n');
  assert.notEqual(await first.getAttribute('data-flight'), id, 'the next one');
  await page.locator(`[data-flight="${id}"] rect`).first().click();
  assert.equal(await first.getAttribute('data-flight'), id);
  const count = await page.locator('[data-flight]').count();
  const bar = page.locator('.inspector .actions');
  await bar.getByRole('button', { name: 'Duplicate' }).click();
  assert.equal(await page.locator('[data-flight]').count(), count + 1);
  await bar.getByRole('button', { name: 'Hold' }).click();
  assert.equal(await page.locator('.flight.held').count(), 1);
  assert.match(await page.getByTestId('message-state').textContent(), /held since/);
  await bar.getByRole('button', { name: 'Release' }).click();
  assert.equal(await page.locator('.flight.held').count(), 0);
  await bar.getByRole('button', { name: 'Deliver now' }).click();
  assert.match(await page.getByTestId('message-state').textContent(), /arrived at/);
  assert.equal(await bar.getByRole('button').count(), 0, 'nothing is left to be done');
  await page.keyboard.press('n');
  await act(page, 'Drop');
  assert.match(await page.getByTestId('message-state').textContent(), /lost at .*dropped manually/);
});

pageTest('a wall is dragged elsewhere; isolating a member makes a third group; each wall heals alone', { paused: true }, async (page) => {
  await cut(page, [4, 5]);
  const [one, two, three, four] = [await middle(page, 1), await middle(page, 2), await middle(page, 3), await middle(page, 4)];
  // From between 3 and 4 to between 2 and 3.
  const line = page.locator('.wall-line');
  const near = async (point) => line.evaluate((path, at) => {
    const area = path.ownerSVGElement.getBoundingClientRect();
    let best = { far: 1e9 };
    for (let i = 0; i <= 200; i++) {
      const p = path.getPointAtLength(path.getTotalLength() * i / 200);
      const far = Math.hypot(p.x + area.left - at.x, p.y + area.top - at.y);
      if (far < best.far) best = { far, x: p.x + area.left, y: p.y + area.top };
    }
    return best;
  }, point);
  const grab = await near(part(three, four, 0.5));
  const to = part(two, three, 0.5);
  await drag(page, grab, { x: to.x + 60, y: to.y });
  assert.match(await stageName(page), /partitioned into infra3, infra4, infra5 and infra1, infra2|partitioned into infra1, infra2 and infra3|infra3, infra4, infra5/);
  await page.mouse.click(one.x, one.y);
  await act(page, 'Isolate');
  const walls = await page.getByTestId('wall').count();
  assert.ok(walls >= 2, `${walls} walls`);
  await page.getByTestId('wall').first().press('Enter');
  assert.ok(await page.getByTestId('wall').count() < walls);
  await page.getByRole('button', { name: 'Heal the network', exact: true }).click();
  assert.equal(await page.getByTestId('wall').count(), 0);
});

pageTest('a stroke of a finger cuts', { paused: true, width: 390, height: 844, hasTouch: true, isMobile: true }, async (page) => {
  const [one, two, five] = [await middle(page, 1), await middle(page, 2), await middle(page, 5)];
  const [from, to] = [part(one, two, 0.5), part(one, five, 0.5)];
  const touch = await page.context().newCDPSession(page);
  const point = (x, y) => [{ x: Math.round(x), y: Math.round(y) }];
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: point(from.x + 30, from.y) });
  for (let i = 1; i <= 8; i++) {
    const at = part(from, to, i / 8);
    await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: point(at.x - 4 * i, at.y) });
  }
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  assert.match(await stageName(page), /partitioned into infra2, infra3, infra4, infra5 and infra1/);
});

// The first election, step by step; play, pause and speed.

import assert from 'node:assert/strict';

import {
  clock, frames, newCluster, pause, play, roles, setSpeed, speeds, steps, untilLeader, vital,
} from './quorum.mjs';
import { pageTest } from './support.mjs';

pageTest('a cluster of any size elects a leader, and its members are legible', { soak: true }, async (page) => {
  await setSpeed(page, speeds.fastest);
  for (const members of [1, 2, 3, 5, 7, 9, 25]) {
    await newCluster(page, members);
    await untilLeader(page);
    assert.equal((await roles(page)).length, members);
    assert.equal(await vital(page, 'writes'), 'available');
    assert.equal(await vital(page, 'can-lose'), `${Math.floor((members - 1) / 2)} more`);
    const boxes = await page.locator('.member .disc').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
    for (const [i, a] of boxes.entries()) {
      assert.ok(a.width >= 18, `${a.width} px`);
      for (const b of boxes.slice(i + 1)) {
        const apart = a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top;
        assert.ok(apart, 'no circle covers another');
      }
    }
  }
});

pageTest('time passes while playing only, at the chosen speed', {}, async (page) => {
  await pause(page);
  const paused = await clock(page);
  await frames(page, 12);
  assert.equal(await clock(page), paused);
  await setSpeed(page, speeds.real);
  assert.equal(await page.getByTestId('speed').textContent(), 'real time');
  await play(page);
  await page.waitForFunction((from) => Number.parseFloat(document.querySelector('[data-testid=clock]').textContent) > from + 0.3, paused);
  await pause(page);
});

pageTest('a step is one event', { paused: true }, async (page) => {
  const before = await steps(page);
  await page.getByRole('button', { name: 'Step', exact: true }).click();
  await page.keyboard.press('ArrowRight');
  assert.equal(await steps(page), before + 2);
});

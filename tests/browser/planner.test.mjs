// The quorum planner: what it says, and that what it says comes true on the stage.

import assert from 'node:assert/strict';

import { leftOpen, play, setSpeed, speeds, until, untilLeader, vital } from './quorum.mjs';
import { pageTest } from './support.mjs';
import { openTool } from './tabs.mjs';

leftOpen('left');

const choose = (page, members) => page.locator('.planner .segments button').nth(members - 1).click();
const text = (page, hook) => page.getByTestId(hook).textContent();

pageTest('what 3-2 leaves standing can be tried', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await openTool(page, 'Planner');
  await choose(page, 5);
  await page.locator('[data-shape="3-2"]').getByRole('button').click();
  await page.getByTestId('wall').first().waitFor({ state: 'attached' });
  assert.equal(await page.getByTestId('planner').count(), 1, 'the planner stays');
  await until(page, () => Number(document.querySelector('[data-vital=term]').textContent) > 1);
  await untilLeader(page);
});

pageTest('a cluster of the chosen size is started', {}, async (page) => {
  await openTool(page, 'Planner');
  await choose(page, 9);
  await page.getByRole('button', { name: 'Start 9-member cluster' }).click();
  await page.locator('.member').nth(8).waitFor();
  assert.match(await vital(page, 'leader'), /infra\d/);
});

pageTest('the planner is used with the keyboard alone', {}, async (page) => {
  await page.locator('body').press('q');
  await until(page, (id) => document.activeElement.id === id, 'left-planner');
  while (!(await page.evaluate(() => document.activeElement.closest('.segments')))) await page.keyboard.press('Tab');
  for (let i = 1; i < 4; i++) await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  assert.equal(await text(page, 'planner-quorum'), '3');
  await play(page);
  await page.locator('[data-shape="2-2"] button').press('Enter');
  await page.getByTestId('wall').first().waitFor({ state: 'attached' });
});

// The options of a cluster: presets, single options, live warnings, modified rules.

import assert from 'node:assert/strict';

import { leftOpen, setSpeed, speeds, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('left');

const openPanel = (page) => page.getByRole('button', { name: 'New cluster', exact: true }).click();
const start = (page) => page.getByRole('button', { name: 'Start', exact: true }).click();
const warnings = (page) => page.getByTestId('warnings').locator('li').allTextContents();

pageTest('a preset that is chosen in the panel starts a cluster', {}, async (page) => {
  const name = 'One data centre';
  await setSpeed(page, speeds.fastest);
  await openPanel(page);
  await page.getByRole('button', { name, exact: true }).click();
  assert.deepEqual(await warnings(page), []);
  await start(page);
  await untilLeader(page);
  await openPanel(page);
  assert.equal(await page.locator('.segments [aria-pressed=true]').textContent(), name);
});

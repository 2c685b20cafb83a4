// Run it for real: the files that start the present cluster, and the script of what was done.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

import { pasted } from './consumer.mjs';
import { leftOpen, play, setSpeed, speeds, steps, until } from './quorum.mjs';
import { pageTest } from './support.mjs';
import { openTool } from './tabs.mjs';

leftOpen('left', 'inspector');

const text = (page) => page.locator('#real-text').inputValue();

pageTest('a file is copied and saved', { paused: true }, async (page) => {
  await openTool(page, 'Export');
  const shown = await text(page);
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  assert.equal(await page.locator('.real [role=status]').textContent(), 'Copied.');
  assert.equal(await pasted(page), shown);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download', exact: true }).click(),
  ]);
  assert.equal(download.suggestedFilename(), 'Procfile');
  assert.equal(await readFile(await download.path(), 'utf8'), shown);
});

pageTest('the page of the files is reached with the keyboard, and playing leaves it alone', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await page.locator('body').press('r');
  await until(page, (id) => document.activeElement.id === id, 'left-real');
  await page.locator('#real-text').evaluate((area) => area.setSelectionRange(2, 9));
  await play(page);
  const before = await steps(page);
  await until(page, (least) => Number(document.querySelector('.clock').dataset.step) > least, before + 200);
  assert.equal(await page.locator('#real-text').evaluate((area) => area.selectionEnd), 9);
});

// The page Put a cluster in your notes.

import { copyFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { root, tools } from '../../scripts/tools.mjs';
import { pasted } from './consumer.mjs';
import { accessibleInBothThemes, pageTest, test } from './support.mjs';

// Each iframe starts an app of its own.
const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

const MINE = '# Mine\nstart 2 members named Ann Bob\nput x 1';

/** Types a script, and checks that its result appears without taking the focus. */
async function typeScript(page) {
  const result = page.frameLocator('.notes-result iframe');
  await expect(result.locator('#scenario-next')).toBeVisible();
  await page.getByLabel('Script').fill(MINE);
  await expect(result.locator('.member-label .name')).toHaveText(['Ann', 'Bob']);
  await expect(page.getByLabel('Script')).toBeFocused();
}

pageTest('the result follows the script, which is copied as a block or a link and survives a reload', { address: '', main: true }, async (page) => {
  await page.getByRole('link', { name: 'Put a cluster in your notes' }).click();
  await page.getByRole('button', { name: 'Failover' }).click();
  const entries = await page.evaluate(() => history.length);
  await typeScript(page);
  expect(await page.evaluate(() => history.length)).toBe(entries);
  await page.getByRole('button', { name: 'Copy code block' }).click();
  expect(await pasted(page)).toBe(`\`\`\`quorum\n${MINE}\n\`\`\`\n`);
  await accessibleInBothThemes(page);
  await page.reload();
  await expect(page.getByLabel('Script')).toHaveValue(MINE);
  await page.getByRole('button', { name: 'Copy link' }).click();
  await page.goto(await pasted(page));
  await expect(page.locator('.pg-scenario h2')).toHaveText('Mine');
});

pageTest('the result has its own height, and recovers from errors and other faults', { address: '?notes' }, async (page) => {
  const [iframe, result] = [page.locator('.notes-result iframe'), page.frameLocator('.notes-result iframe')];
  await page.getByLabel('Script').fill('start 3 members\ncrash leader');
  await expect(result.getByRole('alert')).toContainText('wait until leader');
  await expect(iframe).toHaveAttribute('height', /^1\d\d$/);
  await page.getByLabel('Script').fill('start 10 members\npause infra1');
  await expect(result.locator('.embedded .pg-scenario')).toBeVisible();
  await typeScript(page);
  await expect(result.locator('.pg.docked')).toBeVisible();
  await expect(iframe).toHaveAttribute('height', /^4\d\d$/);
});

pageTest('in one column, the result begins on the first screen', { address: '?notes' }, async (page) => {
  for (const [width, height] of [[390, 664], [454, 777], [820, 1_180]]) {
    await page.setViewportSize({ width, height });
    await expect(page.locator('.notes-result iframe')).toBeInViewport({ ratio: 0.15 });
  }
});

pageTest('the page works in the single file', { address: '?poster' }, async (page) => {
  const file = test.info().outputPath('quorum.html');
  copyFileSync(`${root}dist/quorum.html`, file);
  await page.goto(`${pathToFileURL(file)}?notes`);
  await typeScript(page);
  await expect(page.locator('.notes-copy')).toContainText('quorum-site.zip');
});

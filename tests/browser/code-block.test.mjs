// The Code block tab of Share: from playing to a block in the clipboard, in the editor and on a page.

import { copyFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { root, tools } from '../../scripts/tools.mjs';
import { pasted } from './consumer.mjs';
import { appIn, fence, NOTES, openNotes, SCRIPT } from './notes-site.mjs';
import { openShare } from './share-dialog.mjs';
import { accessibleInBothThemes, pageTest, test } from './support.mjs';
import { console_ } from './tabs.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

async function copyAndEdit(page) {
  await page.locator('#app [data-press=crash]').click();
  await openShare(page, 'Code block');
  await page.getByRole('button', { name: 'Copy as code block' }).click();
  const [, script] = /^```quorum\n(.*\n)```\n$/s.exec(await pasted(page));
  expect(script).toMatch(/\n# infra3 crashed\..*\ncrash infra3\nelect infra\d\n$/);
  const [editor] = await Promise.all([page.waitForEvent('popup'), page.getByRole('button', { name: 'Edit' }).click()]);
  await expect(editor.getByLabel('Script')).toHaveValue(script);
  await expect(editor.frameLocator('.notes-result iframe').locator('.pg-scenario p')).toContainText('infra3 crashed.');
  await editor.getByLabel('Script').fill(`# Mine\n${script}`);
  await expect(editor).toHaveURL(/Mine/);
  await editor.reload();
  await expect(editor.getByLabel('Script')).toHaveValue(`# Mine\n${script}`);
  await editor.close();
}

pageTest('a run is copied as a code block, and opens in the editor', { address: '', main: true }, async (page) => {
  await copyAndEdit(page);
  await accessibleInBothThemes(page);
});

pageTest('the single file does the same', { address: '?poster' }, async (page) => {
  const file = test.info().outputPath('quorum.html');
  copyFileSync(`${root}dist/quorum.html`, file);
  await page.goto(pathToFileURL(file).href);
  await copyAndEdit(page);
});

pageTest('a run with a console command offers its link instead', { address: '?workbench&at=2' }, async (page) => {
  await console_(page);
  await page.locator('#console-line').fill('etcdctl lease grant 60');
  await page.locator('#console-line').press('Enter');
  await openShare(page, 'Code block');
  await expect(page.locator('.share [role=alert]')).toContainText('lease grant 60');
  await page.getByRole('button', { name: 'Copy the link instead' }).click();
  await expect(page.locator('#share-link')).toHaveValue(/#r=/);
  expect(await pasted(page)).toContain('#r=');
});

pageTest('a block on a page shares its own script, and a link with its captions', NOTES, async (page) => {
  await openNotes(page, fence(SCRIPT), { hasApp: true });
  const app = appIn(page);
  await app.locator('html[data-settled] #app #share').click();
  const link = await app.locator('#share-link').inputValue();
  await app.getByRole('tab', { name: 'Code block' }).click();
  await app.getByRole('button', { name: 'Copy as code block' }).click();
  expect(await pasted(page)).toBe(`\`\`\`quorum\n${SCRIPT}\n\`\`\`\n`);
  await page.goto(link);
  await expect(page.locator('#app .pg-scenario p')).toContainText('S1 crashes.');
});

pageTest('all tabs fit in one row on a small phone, in both languages', { address: '', width: 320, height: 568 }, async (page) => {
  for (const language of ['en', 'pt']) {
    await page.goto(new URL(`?playground&lang=${language}`, page.url()).href);
    await page.locator('#app #share').click();
    await page.locator('#share-tab-code-block').click();
    for (const control of ['#share-tab-link', '#share-tab-file', '#close-share', '.share .btn.primary']) {
      await expect(page.locator(control)).toBeInViewport({ ratio: 0.99 });
    }
    const tops = await page.locator('.share [role=tab]').evaluateAll((tabs) => tabs.map((tab) => tab.offsetTop));
    expect(new Set(tops).size).toBe(1);
  }
});

// Saved work with real tabs and real storage limits. src/ui/pages/tests/saved_work.rs tests the rules.

import { readFileSync } from 'node:fs';

import { isThere } from '../../scripts/browser.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { openShare } from './share-dialog.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';
import { console_, enter, three } from './tabs.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

const HOMEWORK = readFileSync(`${root}/docs/homework.md`, 'utf8').split(/^````.*\n/m)[1];
const EDITORS = { '?lesson=': 'Your own lesson', '?notes': 'Script' };

const button = (page, name) => page.getByRole('button', { name, exact: true });

async function openSecondTab(page) {
  const tab = await page.context().newPage();
  await tab.goto(page.url());
  await isThere(tab);
  return tab;
}

async function reload(page) {
  await page.reload();
  await isThere(page);
}

function fillStorage() {
  for (let [size, index] = [2 ** 22, 0]; size >= 1;) {
    try {
      localStorage.setItem(`filler-${index++}`, 'x'.repeat(size));
    } catch {
      size /= 2;
    }
  }
}

for (const [address, label] of Object.entries(EDITORS)) {
  const editor = (page) => page.getByRole('textbox', { name: label });

  pageTest(`two tabs at ${address} keep two drafts, and a discarded one returns`, { address, look: accessibleInBothThemes }, async (page) => {
    const example = await editor(page).inputValue();
    const [first, second] = ['First', 'Second'].map((word) => `${example}\n# ${word}\n`);
    const tab = await openSecondTab(page);
    await editor(page).fill(first);
    await editor(tab).fill(second);
    await expect(page.getByLabel('Your drafts').getByRole('option')).toHaveCount(2);
    await tab.close();
    await reload(page);
    await expect(editor(page)).toHaveValue(first);
    await page.getByRole('button', { name: /^Discard/ }).press('Enter');
    await expect(editor(page)).toHaveValue(example);
    await page.keyboard.press('Enter');
    await expect(editor(page)).toHaveValue(first);
    await page.getByLabel('Your drafts').selectOption({ index: 1 });
    await expect(editor(page)).toHaveValue(second);
  });

  pageTest(`the editor at ${address} warns of full storage, and saves once there is room`, { address }, async (page) => {
    const text = `${await editor(page).inputValue()}\n# Mine\n`;
    await page.evaluate(fillStorage);
    await editor(page).fill(text);
    await expect(page.locator('.storage-warning')).toBeVisible();
    await reload(page);
    await expect(editor(page)).toHaveValue(text);
    await accessibleInBothThemes(page);
    const tab = await openSecondTab(page);
    await tab.evaluate(() => localStorage.clear());
    await expect(page.locator('.storage-warning')).toBeHidden();
    await reload(tab);
    await expect(editor(tab)).toHaveValue(text);
  });

  pageTest(`the editor at ${address} keeps its warning in view on a small phone, also with a long text and errors`, { address, width: 346, height: 651 }, async (page) => {
    await page.evaluate(fillStorage);
    await editor(page).fill(`${await editor(page).inputValue()}${'\n# Mine\nwrong\n'.repeat(20)}`);
    await expect(page.locator('.mistakes')).toBeVisible();
    await editor(page).evaluate((field) => field.scrollIntoView({ block: 'start' }));
    await expect(page.locator('.storage-warning')).toBeInViewport({ ratio: 1 });
  });
}

pageTest('homework from two tabs adds up, and Clear my work reaches both', { address: '?lesson=keys' }, async (page) => {
  await page.context().route('**/mine.md', (route) => route.fulfill({ body: HOMEWORK }), { times: 3 });
  await page.goto(new URL('?lesson=mine.md', page.url()).href);
  await isThere(page);
  const tab = await openSecondTab(page);
  await tab.locator('[data-press=write-a]').click();
  await expect(page.getByText('You have completed 1 of 4 parts.')).toBeVisible();
  await button(page, 'Copy submission link…').click();
  await button(page, 'Copy submission link').click();
  await expect(page.getByRole('dialog')).toContainText('Enter your name');
  await expect(page.getByLabel('Your name')).toBeFocused();
  await page.getByLabel('Your name').fill('Ana');
  await button(tab, 'Copy submission link…').click();
  await expect(tab.getByLabel('Your name')).toHaveValue('Ana');

  await button(page, 'Clear my work').click();
  await expect(tab.locator('.goal[data-reached=true]')).toHaveCount(0);
  await reload(tab);
  await expect(tab.locator('.goal[data-reached=false]')).toBeVisible();
  await expect(tab.locator('#my-proof')).toHaveCount(0);
});

pageTest('a double click on Next skips no question', { address: '?lesson=true-or-false' }, async (page) => {
  await page.locator('button.choice').first().click();
  await button(page, 'Skip to the result').click();
  await expect(page.getByTestId('reply')).toBeVisible();
  const next = page.locator('#lesson-next');
  await next.dispatchEvent('click', { detail: 1 });
  await expect(page.locator('button.choice:enabled')).toHaveCount(2);
  await next.dispatchEvent('click', { detail: 2 });
  await expect(page.getByTestId('lesson-step')).toHaveText('Step 2 of 12');
  await expect(page.locator('button.choice:enabled')).toHaveCount(2);
});

pageTest('a snapshot outlasts a reload, and Recent runs shows the time', {}, async (page) => {
  await three(page);
  await console_(page);
  await enter(page, 'etcdctl put colour red');
  await enter(page, 'etcdctl snapshot save backup.db');
  await reload(page);
  await console_(page);
  await expect(page.getByText('Snapshot saved at backup.db')).toBeVisible();
  await enter(page, 'etcdutl snapshot status backup.db -w table');
  await expect(page.getByText('TOTAL KEYS')).toBeVisible();
  await openShare(page, 'File');
  await expect(page.getByRole('region', { name: 'Recent runs' }).locator('time')).toHaveText([/\d:\d\d/]);
});

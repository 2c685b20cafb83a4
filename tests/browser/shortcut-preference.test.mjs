// Single-key shortcuts can be turned off (WCAG 2.1.4).

import { readdirSync } from 'node:fs';

import { isThere } from '../../scripts/browser.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

async function setShortcuts(page, isOn) {
  await page.locator('#app #help').focus();
  await page.locator('#app #help').click();
  await expect(page.getByLabel('Use single-key shortcuts')).toBeChecked({ checked: !isOn });
  await page.getByLabel('Use single-key shortcuts').click();
  await page.keyboard.press('Escape');
  await expect(page.locator('dialog.help')).toHaveCount(0);
}

for (const address of ['?workbench', '?show=log', '?lesson=choosing-a-leader&step=4']) {
  for (const [width, height] of [[700, 500], [320, 568]]) {
    pageTest(`single-key shortcuts stay off after a reload: ${address} at ${width} px`, { address, width, height, paused: true }, async (page) => {
      const crashed = page.locator(':is(.stage, .states) .member[data-role=crashed]');
      await setShortcuts(page, false);
      await page.reload();
      await isThere(page);
      await page.keyboard.press('c');
      await setShortcuts(page, true);
      await expect(crashed).toHaveCount(0);
      await page.keyboard.press('c');
      await expect(crashed).toHaveCount(1);
    });
  }
}

pageTest("a member's view has the preference, which works without local storage", { paused: true }, async (page) => {
  await page.evaluate(() => Object.defineProperty(window, 'localStorage', { value: null }));
  await page.keyboard.press('b');
  await setShortcuts(page, false);
  await page.keyboard.press('b');
  await expect(page.locator('.as-member')).toBeVisible();
});

pageTest('the replay of an incident has the preference', { address: '?incident' }, async (page) => {
  const folder = `${root}/crates/analysis/incident/tests/incidents/away-too-long`;
  await page.locator('[type=file]').first().setInputFiles(readdirSync(folder).filter((name) => name.endsWith('.gz')).map((name) => `${folder}/${name}`));
  await setShortcuts(page, false);
});

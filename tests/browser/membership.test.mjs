// Add member, Remove member, and the room that the console has for its tables.

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { member } from './quorum.mjs';
import { pageTest } from './support.mjs';
import { console_ } from './tabs.mjs';

const { expect } = tools('@playwright/test');

const sizes = [{ width: 1440, height: 900 }, { width: 1366, height: 680 }, { width: 390, height: 664 }];

/** Checks that the latest command is in view. The output scrolls behind it, so it must also be on top. */
async function expectCommand(page, text) {
  const command = page.locator('.screen .typed').last();
  await expect(command).toContainText(text);
  await expect(command).toBeInViewport({ ratio: 0.99 });
  await command.click({ trial: true });
}

for (const size of [...sizes.slice(1), { width: 460, height: 560 }]) {
  pageTest(`a member is added and removed with buttons at width ${size.width}`, { ...size, address: '?poster' }, async (page) => {
    await installClock(page);
    await page.goto(new URL('./?workbench', page.url()).href);
    await isThere(page);
    const add = page.locator('#app').getByRole('button', { name: 'Add member' });
    await expect(add).toBeInViewport({ ratio: 1 });
    await add.click();
    await expect(page.locator('.screen')).toContainText('$ etcdctl member add infra6 --peer-urls=');
    await expect(page.locator('.screen')).toBeFocused();
    await advanceUntil(page, '[data-testid=membership-wait]', 'Retrying in');
    await expect(page.getByTestId('membership-wait').getByRole('button', { name: 'Cancel' })).toBeInViewport();
    await expectCommand(page, 'member add infra6');
    await page.getByTestId('membership-wait').getByRole('status').click({ trial: true });
    const [field, endpoint] = await Promise.all(['textarea', 'select'].map((it) => page.locator(`.console-line ${it}`).boundingBox()));
    expect(endpoint.y, 'the endpoint shares the row of the prompt').toBeLessThan(field.y + field.height);
    await advanceUntil(page, '.screen', 'Started infra6');
    await expectCommand(page, 'member add infra6');
    await expect(page.locator('#app .member')).toHaveCount(6);

    await member(page, 2).press('Enter');
    await page.locator('.detail-card').getByRole('button', { name: 'Remove member' }).click();
    await advanceUntil(page, '.screen', 'Stopping the process of infra2');
    await advance(page, 10_000);
    await expect(page.locator('#app .member')).toHaveCount(5);
    await page.locator('#console-line').fill('etcdctl help');
    await page.keyboard.press('Enter');
    await expect(page.locator('.screen .pinned').last()).not.toBeInViewport();
  });
}

for (const size of sizes) {
  pageTest(`the status table wraps, and the console starts below the log, at width ${size.width}`, { ...size, address: '?workbench&at=2' }, async (page) => {
    await console_(page);
    const screen = page.locator('.screen');
    await page.locator('#console-line').fill('etcdctl endpoint status -w table');
    await page.keyboard.press('Enter');
    await page.getByTestId('stands').getByRole('button').click();
    await expect(screen.locator('.table').getByText('DOWNGRADE ENABLED')).toBeInViewport({ ratio: 1 });
    expect(await screen.evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);

    const heading = await screen.getByText('IS LEADER').boundingBox();
    const value = await screen.locator('.table > :nth-child(4) > :nth-child(9)').boundingBox();
    expect([value.x, Math.round((value.y - heading.y) / heading.height)]).toEqual([heading.x, 2]);
    const copied = await screen.locator('.table').evaluate((table) => {
      getSelection().selectAllChildren(table);
      return [getSelection().toString().trim(), table.textContent];
    });
    expect(copied[0]).toBe(copied[1]);

    if (size.width < 1000) return;
    const [lastRow, dock] = await Promise.all(['.logs .logrow', '.console-dock'].map((it) => page.locator(it).last().boundingBox()));
    expect(dock.y - lastRow.y - lastRow.height).toBeLessThan(24);
    const vitals = await page.locator('.vitals').evaluate((it) => it.scrollWidth - it.clientWidth);
    expect(vitals, 'Add member leaves room for the vitals').toBe(0);
  });
}

pageTest('Add member leaves room for the vitals on a short phone', { width: 390, height: 560, paused: true }, async (page) => {
  await expect(page.locator('.add-member')).toBeInViewport({ ratio: 1 });
  await expect.poll(() => page.locator('.vitals').evaluate((it) => it.scrollWidth - it.clientWidth)).toBe(0);
});

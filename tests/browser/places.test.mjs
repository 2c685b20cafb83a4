// Members in regions and zones: where they stand, what a write costs from anywhere, and what happens without a region.

import assert from 'node:assert/strict';

import { leftOpen, pause, setSpeed, speeds, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('left');

const openPanel = (page) => page.getByRole('button', { name: 'New cluster', exact: true }).click();
const warnings = (page) => page.getByTestId('warnings').locator('li').allTextContents();
const names = (page) => page.locator('.member-text .name').allTextContents();

/** Starts so many members in an arrangement of the panel, and waits for a leader. */
async function start(page, arrangement, members) {
  await setSpeed(page, speeds.fastest);
  await openPanel(page);
  await page.getByRole('textbox', { name: 'Members' }).fill(String(members));
  await page.getByRole('textbox', { name: 'Seed' }).fill('7');
  await page.getByLabel('Placement').selectOption(arrangement);
  assert.deepEqual(await warnings(page), []);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByTestId('places').waitFor({ state: 'attached' });
  return untilLeader(page);
}

pageTest('a write from Tokyo takes what was said, and the places survive a reload', {}, async (page) => {
  await start(page, 'Three regions worldwide', 3);
  assert.deepEqual(await names(page), ['infra1-frankfurt', 'infra2-washington', 'infra3-tokyo']);
  await page.locator('[data-from=tokyo] button').click();
  const said = await page.getByTestId('cost').textContent();
  const [least, most = least] = said.split('–').map(Number);
  assert.ok(least > 200, `Tokyo is far from everybody: ${said}`);
  await page.getByRole('button', { name: 'Write from Tokyo' }).click();
  await page.getByTestId('measured').waitFor();
  const took = Number(await page.getByTestId('measured').textContent());
  assert.ok(least <= took && took <= most, `${took} ms, not ${said}`);
  await pause(page);
  await page.reload();
  await page.locator('.member').nth(2).waitFor();
  assert.deepEqual(await names(page), ['infra1-frankfurt', 'infra2-washington', 'infra3-tokyo']);
  await page.getByRole('button', { name: 'Network…' }).click();
  assert.equal(await page.locator('[data-from=tokyo] [data-kind=write]').textContent(), said);
});

for (const [width, height] of [[1024, 768], [390, 844]]) {
  pageTest(`nothing of the places is cut off at ${width}x${height}`, { soak: width !== 390, width, height }, async (page) => {
    await start(page, 'Three regions worldwide', 5);
    if (!(await page.getByTestId('costs').isVisible())) await page.locator('.drawer-button:visible').first().click();
    await page.getByTestId('costs').scrollIntoViewIfNeeded();
    const wide = await page.getByTestId('costs').evaluate((costs) =>
      [costs, ...costs.querySelectorAll('*')].filter((one) => one.scrollWidth > one.clientWidth + 1 && one.clientWidth > 0).length);
    assert.equal(wide, 0);
  });
}

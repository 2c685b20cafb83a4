// That each part of the workbench fits into the window, can be reached, and is accessible: one walk through all of them
// per size of the window, with what axe finds in both themes.

import assert from 'node:assert/strict';

import { leftOpen, member, pause, setSpeed, speeds, untilLeader } from './quorum.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';
import { excess, openTab, openTool, sizes } from './tabs.mjs';

leftOpen('left', 'log', 'inspector');

const tools = {
  Planner: async (page) => {
    const planner = page.locator('.planner');
    for (const members of [1, 6, 9]) {
      await planner.locator('.segments button').nth(members - 1).click();
      assert.ok(await planner.evaluate((one) => one.scrollWidth <= one.clientWidth), 'no scrolling sideways');
      await planner.locator('p').last().scrollIntoViewIfNeeded();
      assert.ok(await planner.locator('p').last().isVisible());
    }
  },
  Export: async (page) => {
    const box = await page.locator('#real-text').boundingBox();
    assert.ok(box.width > 200 && box.height > 100, `${box.width} x ${box.height}`);
    await page.getByRole('button', { name: 'Download', exact: true }).click({ trial: true });
  },
};

/** Everything is within the window, and axe finds nothing. */
async function fits(page, selector = 'html') {
  const over = await excess(page, selector);
  assert.ok(over <= 0, `${selector} reaches ${over} px beyond the window`);
  await accessibleInBothThemes(page);
}

for (const [width, height] of sizes) {
  pageTest(`everything fits, and axe finds nothing, at ${width}×${height}`, { soak: width !== 390, width, height }, async (page) => {
    await setSpeed(page, speeds.fastest);
    await untilLeader(page);
    await pause(page);
    await fits(page);

    await member(page, 2).click();
    for (const key of ['c', '3', 'p']) await page.keyboard.press(key);
    await fits(page);
    await page.keyboard.press('Escape');

    await page.locator('#new-cluster').click();
    for (const title of await page.locator('.settings summary').all()) await title.press('Enter');
    await page.locator('#set-26').fill('100');
    await fits(page);
    await page.getByRole('button', { name: 'Cancel' }).click();
    for (const button of ['#share', '#branches']) {
      await page.locator(button).click();
      await fits(page);
      await page.keyboard.press('Escape');
    }
    await page.keyboard.press('x');
    await fits(page);
    await page.keyboard.press('Escape');
    for (const sheet of ['Log', 'Client', 'Member']) {
      const open = page.locator('.sheets').getByRole('button', { name: sheet });
      if (!(await open.isVisible())) continue;
      await open.click();
      await fits(page);
      await page.keyboard.press('Escape');
    }

    // The status line reports the injected pause, which has no Why? link. The key lists the questions.
    await page.keyboard.press('y');
    await page.locator('.question').first().click();
    assert.match(await page.getByTestId('why-question').textContent(), /^Why/);
    assert.ok(await page.locator('.inspector-body').evaluate((one) => one.scrollWidth <= one.clientWidth), 'answers are not too wide');
    await fits(page, '.inspector');
    for (const tab of ['keys', 'checks', 'clients']) {
      await openTab(page, tab);
      await fits(page, '.inspector');
    }
    const operations = await page.locator('.inspector .sq-plot').boundingBox();
    assert.ok(operations.width > 250 && operations.height > 120, JSON.stringify(operations));
    await page.keyboard.press('Escape');

    for (const [name, look] of Object.entries(tools)) {
      await openTool(page, name);
      await look(page);
      await fits(page);
    }
    await page.keyboard.press('Escape');

    await page.getByRole('button', { name: 'Sequence', exact: true }).click();
    await page.locator('.stage .sq-name').first().waitFor();
    const inside = await page.locator('.stage .sq-name').evaluateAll((names) => names.every((name) => {
      const [edges, stage] = [name.getBoundingClientRect(), name.closest('.stage').getBoundingClientRect()];
      return edges.left >= stage.left && edges.bottom <= stage.bottom + 1;
    }));
    assert.ok(inside, 'all names of lanes are in the stage');
    await fits(page);

    await page.keyboard.press('y');
    await fits(page);
  });
}

// Bad input is answered where it was typed, and nothing else changes; the keyboard alone; sizes and themes.

import assert from 'node:assert/strict';

import { tools } from '../../scripts/tools.mjs';
import { answers, clock, leftOpen, member, until, untilAnswered, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

leftOpen('log', 'inspector');

pageTest('everything can be done with the keyboard alone', {}, async (page) => {
  const press = async (...keys) => { for (const key of keys) await page.keyboard.press(key); };
  await press(' ');
  const before = await clock(page);
  // The key steps by one event, and several events can share the millisecond that the clock shows.
  await expect.poll(() => press('ArrowRight').then(() => clock(page))).toBeGreaterThan(before);
  for (let i = 0; i < 12; i++) await press(']');
  assert.equal(await page.locator('.speed-menu :checked').textContent(), '10× faster');
  await press(' ');
  const leader = await untilLeader(page);
  await press('w');
  await until(page, () => document.activeElement.name === 'key');
  await page.keyboard.type('boat'); // What is in the field is selected, as when it is reached with Tab.
  await press('Enter');
  assert.deepEqual(await untilAnswered(page), { member: 1, outcome: 'done', text: 'Committed' });
  assert.match(await page.locator('.requests li').textContent(), /boat = ann/);
  await press('Escape');
  await page.locator('[name=key]').blur();
  const victim = leader % 5 + 1;
  await press(String(victim), 'c');
  await page.locator(`.member[data-member="${victim}"][data-role=crashed]`).waitFor();
  await press('c', 'x');
  await until(page, () => document.activeElement?.classList.contains('sides-card'));
  await press('1', 'Tab', 'Tab', 'Tab', 'Tab', 'Enter');
  await page.locator('.wall[role=button]').first().waitFor({ state: 'attached' });
  await press('?');
  await page.getByRole('dialog').waitFor();
  await press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await until(page, () => document.activeElement.id === 'help'); // The focus goes back.
});

pageTest('every control is reachable with Tab, in reading order', { paused: true }, async (page) => {
  const order = [];
  for (let i = 0; i < 120; i++) {
    await page.keyboard.press('Tab');
    const at = await page.evaluate(() => {
      const focused = document.activeElement;
      // Two controls can have the same name, so the round ends when an element comes up again.
      window.visited ??= new Set();
      if (focused === document.body || window.visited.has(focused)) return null;
      window.visited.add(focused);
      return focused.getAttribute('aria-label') || focused.id || focused.textContent;
    });
    if (at === null) break;
    order.push(at);
  }
  const place = (text) => order.findIndex((one) => one.startsWith(text) && one !== 'Playground');
  const wanted = ['new-cluster', 'term', 'infra1,', 'infra5,', 'Crash infra5', 'network', 'Replicated log', 'Endpoint for', 'Key for', 'Value for', 'Write', 'Isolate', 'Partition', 'Play', 'Speed', 'Undo', 'Step by', 'Playhead', 'branches'];
  const places = wanted.map(place);
  assert.ok(places.every((at) => at >= 0), `missing: ${wanted.filter((_, i) => places[i] < 0)} in ${order.join(' / ')}`);
  assert.deepEqual(places, [...places].sort((a, b) => a - b));
});

pageTest('a word opens its definition, Escape closes it', {}, async (page) => {
  await untilLeader(page);
  await page.getByRole('button', { name: 'can lose', exact: true }).click();
  assert.match(await page.locator('.definition').textContent(), /majority/);
  await page.keyboard.press('Escape');
  assert.equal(await page.locator('.definition').isVisible(), false);
});

pageTest('the theme follows the system until somebody chooses, and is remembered', { theme: 'dark' }, async (page) => {
  const ground = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  assert.equal(await ground(), 'rgb(15, 18, 23)');
  await page.getByRole('button', { name: 'Light theme' }).click();
  assert.equal(await ground(), 'rgb(244, 243, 239)');
  await page.reload();
  await page.getByRole('button', { name: 'Dark theme' }).waitFor();
  assert.equal(await ground(), 'rgb(244, 243, 239)');
});

pageTest('on a phone the rest of the page is shown one panel at a time', { paused: true, width: 390, height: 844, hasTouch: true, isMobile: true }, async (page) => {
  assert.equal(await page.locator('#sheet-log').isVisible(), true);
  await page.getByRole('button', { name: 'Client', exact: true }).tap();
  assert.equal(await page.locator('#sheet-log').isVisible(), false);
  await page.getByRole('button', { name: /^Write .* client A/ }).tap();
  assert.equal((await answers(page)).length, 1);
  await page.getByRole('button', { name: 'Log', exact: true }).tap();
  assert.equal(await page.locator('#sheet-write').isVisible(), false);
  await member(page, 4).tap();
  assert.match(await page.getByTestId('member').textContent(), /infra4/);
  const small = await page.locator('button:visible').evaluateAll((all) =>
    all.filter((one) => !one.classList.contains('define') && one.getBoundingClientRect().height < 40).map((one) => one.textContent));
  assert.deepEqual(small, [], 'touch targets are at least 40 px high');
});

pageTest('at 1024 pixels the inspector is a drawer', { paused: true, width: 1024, height: 768 }, async (page) => {
  assert.equal(await page.locator('#sheet-member').isVisible(), false);
  await member(page, 2).click();
  await page.locator('.detail-card').getByRole('button', { name: 'More…' }).click();
  assert.equal(await page.locator('#sheet-member').isVisible(), true);
  const [drawer, stage] = [await page.locator('#sheet-member').boundingBox(), await page.locator('.stage').boundingBox()];
  assert.ok(stage.x + stage.width <= drawer.x, 'it covers nothing of the stage');
  await page.keyboard.press('Escape');
  assert.equal(await page.locator('#sheet-member').isVisible(), false);
});

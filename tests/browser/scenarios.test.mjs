// The ready-made scenarios: what a person does with the panel at the left.

import assert from 'node:assert/strict';

import { act, clock, leftOpen, member, pause, play, roles, setSpeed, speeds, steps, until, watch } from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('left', 'inspector');

const sizes = [[1440, 900], [1024, 768], [390, 844], [800, 500]];
const open = async (page) => {
  if (await page.locator('#left').count() === 0) await page.locator('#open-left:visible, #open-left-sheet:visible').click();
};
const scenario = async (page, name) => {
  await open(page);
  await page.locator(`.scenario[data-scenario="${name}"]`).click();
  await page.getByTestId('scenario').waitFor();
};
/** Plays to the next step, and waits until the run is paused there. */
async function next(page) {
  await setSpeed(page, speeds.fastest);
  await page.getByRole('button', { name: 'Next →' }).click();
  await page.locator('footer').getByRole('button', { name: 'Play', exact: true }).waitFor();
}
const state = (page, line) => page.locator(`.script [data-line="${line}"]`).getAttribute('data-state');
// A busy page draws the end some time after the last click: one click more does nothing then, and must not wait.
const toTheEnd = async (page) => {
  const button = page.locator('#scenario-next');
  while (await button.isEnabled()) await button.evaluate((one) => one.click());
};

for (const [width, height] of sizes) {
  pageTest(`a scenario is opened with one click and played at ${width}x${height}`, { soak: width !== 390, width, height }, async (page) => {
    await open(page);
    assert.equal(await page.locator('.scenario').count(), 13);
    await scenario(page, 'removed-member');
    await pause(page);
    assert.match(await page.getByTestId('scenario').textContent(), /A removed member returns/);
    await toTheEnd(page);
    assert.match(await page.getByTestId('scenario-state').textContent(), /all its checks passed/);
    const excess = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    assert.ok(excess <= 0, `${excess} px too wide`);
    for (const target of await page.locator('#left button:visible').all()) {
      const box = await target.boundingBox();
      assert.ok(box.x >= 0 && box.x + box.width <= width, 'no button is cut off');
    }
  });
}

pageTest('on a phone the members are large beside a scenario', { width: 390, height: 844, hasTouch: true, isMobile: true }, async (page) => {
  await watch(page, 'write-through-a-follower');
  await toTheEnd(page);
  const { width } = await member(page, 1).locator('.disc').boundingBox();
  assert.ok(width >= 42, `${width} pixels`);
  await page.locator('#scenario-next').waitFor();
});

// In a narrower window, a figure from the Raft paper takes the place of the script.
pageTest('every scenario comes to its end with everything as expected', { soak: true, width: 1680 }, async (page) => {
  await open(page);
  const names = await page.locator('.scenario').evaluateAll((all) => all.map((one) => one.dataset.scenario));
  for (const name of names) {
    await scenario(page, name);
    const last = page.locator('.script [data-line]').last();
    await last.locator('button').click();
    await toTheEnd(page);
    assert.equal(await page.locator('.scenario-state [data-state=passed]').count(), 1, name);
    assert.equal(await page.locator('.script [data-state=ahead]').count(), 0, name);
    await page.getByRole('button', { name: 'All scenarios' }).click();
  }
});

pageTest('the script says at which line the run is, forward and back', {}, async (page) => {
  await watch(page, 'leader-crash');
  await page.getByText('The members elect a leader').waitFor();
  await page.getByRole('button', { name: 'Show script' }).click();
  const lines = page.locator('.script [data-line]');
  const crash = lines.filter({ hasText: /^▶?✓?crash/ }).first();
  const line = await crash.getAttribute('data-line');
  await crash.getByRole('button').click();
  assert.equal(await state(page, line), 'now');
  assert.ok(!(await roles(page)).includes('crashed'), 'it is about to happen');
  await page.keyboard.press('ArrowRight');
  assert.equal(await state(page, line), 'done');
  assert.ok((await roles(page)).includes('crashed'));
  await page.keyboard.press('ArrowLeft');
  assert.equal(await state(page, line), 'now');
  const before = await clock(page);
  await page.getByRole('button', { name: '← Back' }).click();
  assert.ok(await clock(page) < before);
  assert.ok(!(await roles(page)).includes('crashed'));
  await page.keyboard.press('Home');
  assert.equal(await page.getByTestId('scenario-step').textContent().then((text) => text.split(' ')[0]), '0');
  await setSpeed(page, speeds.fastest);
  await play(page);
  await until(page, () => document.querySelector('.scenario-state [data-state=passed]'));
});

pageTest('a page that is loaded again goes on with its scenario, also with one that is not in the list', { soak: true }, async (page) => {
  await watch(page, 'five-three-two');
  for (let i = 0; i < 4; i++) await next(page);
  const there = () => Promise.all([
    page.getByTestId('scenario-step').textContent(), page.locator('.script [aria-current]').textContent(), clock(page),
  ]);
  const before = await there();
  await page.reload();
  await page.getByTestId('scenario').waitFor();
  assert.deepEqual(await there(), before);
  assert.ok(await page.locator('.script [aria-current]').isVisible());
  // Whoever has acted has a run of their own, and the way back is kept.
  await member(page, 1).click();
  await act(page, 'Crash');
  await page.locator('.scenario-state [data-state=own]').waitFor();
  await page.reload();
  await page.locator('.scenario-state [data-state=own]').waitFor();
  await page.getByRole('button', { name: 'Return to the scenario' }).click();
  assert.deepEqual(await there(), before);
  await toTheEnd(page);
  assert.equal(await page.locator('.scenario-state [data-state=passed]').count(), 1);
  // Another cluster is no scenario, and stays none.
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await pause(page);
  await page.reload();
  await page.locator('.scenario').first().waitFor();
});

pageTest('undo takes back what the script did', {}, async (page) => {
  await scenario(page, 'old-images');
  await page.getByRole('button', { name: 'All scenarios' }).click();
  await scenario(page, 'slow-disk-power-failure');
  await pause(page);
  await toTheEnd(page);
  await page.keyboard.press('Control+z');
  assert.match(await page.getByTestId('time-told').textContent(), /Undone/);
  assert.equal(await page.locator('.script [data-state=now]').count(), 1);
});

pageTest('a scenario can be shared as a link', {}, async (page) => {
  await scenario(page, 'removed-member');
  await pause(page);
  await toTheEnd(page);
  const end = await steps(page);
  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.locator('#share-link').inputValue();
  await page.keyboard.press('Escape');
  await page.goto(link);
  await page.locator('.member').first().waitFor();
  await page.keyboard.press('End');
  assert.equal(await steps(page), end);
});

pageTest('the panel is used with the keyboard alone', { paused: true }, async (page) => {
  // It is open at first: the key closes it, and brings it back with the focus in it.
  await page.locator('body').press('l');
  assert.equal(await page.locator('#left').count(), 0);
  await page.locator('body').press('l');
  assert.equal(await page.evaluate(() => document.activeElement.getAttribute('role')), 'tab');
  while (!(await page.evaluate(() => document.activeElement.classList.contains('scenario')))) await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.getByTestId('scenario').waitFor();
  assert.equal(await page.getByTestId('scenario').getAttribute('data-scenario'), 'split-vote');
  await until(page, (id) => document.activeElement.id === id, 'scenario-next');
  await page.keyboard.press('Enter');
  await until(page, (id) => document.activeElement.id === id, 'scenario-next');
  await page.keyboard.press('Escape');
  assert.equal(await page.locator('#left').count(), 0);
  await until(page, (id) => document.activeElement.id === id, 'open-left');
});

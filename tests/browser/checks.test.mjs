// The Checks tab: every property with how often it was looked at, its verdict, and the evidence against it.

import assert from 'node:assert/strict';

import { leftOpen, pause, play, setSpeed, speeds, steps, until, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';
import { staleRead } from './tabs.mjs';

leftOpen('inspector');

const property = (page, name) => page.locator(`[data-property="${name}"]`);
const verdict = (page, name) => property(page, name).getAttribute('data-verdict');
const checked = async (page, name) =>
  Number((await property(page, name).locator('summary .mono').textContent()).replace(/\D/g, ''));

pageTest('every property is listed with a count that grows, and its sentence opens', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await untilLeader(page);
  if (!(await page.locator('.inspector').isVisible())) await page.locator('#open-inspector').click();
  await page.locator('#tab-checks').click();
  assert.equal(await page.locator('[data-vital=violated]').count(), 0);
  await page.locator('[data-property]').nth(12).waitFor();
  assert.equal(await verdict(page, 'Election Safety'), 'ok');
  assert.equal(await verdict(page, 'Linearizability'), 'faint', 'nobody has asked for anything');
  const before = await checked(page, 'Monotonicity');
  await until(page, (least) => {
    const text = document.querySelector('[data-property="Monotonicity"] summary .mono').textContent;
    return Number(text.replace(/\D/g, '')) > least;
  }, before);
  await property(page, 'Election Safety').locator('summary').click();
  await page.getByText('At most one leader is elected in a term.').waitFor();
  await pause(page);
  await play(page);
});

pageTest('one steps to a violation and back, and reads what contradicts what', {}, async (page) => {
  await staleRead(page);
  await pause(page);
  const violated = () => page.locator('.vitals').textContent();
  const sentence = page.getByTestId('sentence');
  await page.getByLabel('Step by').selectOption('violation');
  await page.keyboard.press('Home');
  assert.doesNotMatch(await violated(), /violated/);
  await page.getByRole('button', { name: 'Step', exact: true }).click();
  assert.match(await violated(), /violated/);
  assert.match(await sentence.textContent(), /is violated: client \w: put name ann → OK, but client \w: get name → name joe/);
  const there = await steps(page);
  await page.keyboard.press('ArrowLeft');
  assert.doesNotMatch(await violated(), /violated/);
  await page.keyboard.press('End');
  await page.getByRole('button', { name: 'Step back' }).click();
  assert.equal(await steps(page), there);
  // Its question has the same words.
  await page.locator('.say-why').click();
  await page.getByRole('heading', { name: /^Why is .* violated/ }).waitFor();
  await page.locator('.why-details').click();
  await page.locator('.why-chain', { hasText: 'put name ann' }).waitFor();
});

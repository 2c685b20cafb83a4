// The glossary: its page, and the tooltips in lessons and in the workbench.

import assert from 'node:assert/strict';

import { frames } from './quorum.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

const PHONE = { width: 390, height: 664, hasTouch: true, isMobile: true };
const term = (page, text) => page.locator('#app .inline-term').filter({ hasText: text }).first();

pageTest('the home page links to the glossary, and an entry to the step that introduces it', { address: '' }, async (page) => {
  await page.locator('#welcome-bar').getByRole('link', { name: 'Glossary' }).click();
  await page.getByRole('heading', { name: 'Glossary' }).waitFor();
  await accessibleInBothThemes(page);
  await page.getByRole('link', { name: 'S', exact: true }).click();
  await page.locator('#split-vote').getByRole('link', { name: 'Lesson: Split votes' }).click();
  await page.getByRole('heading', { name: 'No winner' }).waitFor();
  await page.locator('#app b').getByText('split vote').waitFor();
});

pageTest('a term in a lesson shows its definition on hover and on focus', { address: '?lesson=split-network' }, async (page) => {
  const tooltip = page.locator('.definition');
  await term(page, 'split brain').hover();
  await tooltip.getByText(/^split brain: A failure in which both sides/).waitFor();
  await page.mouse.move(0, 0);
  await tooltip.waitFor({ state: 'hidden' });
  await term(page, 'network partition').focus();
  await tooltip.getByText(/^network partition: /).waitFor();
  await page.keyboard.press('Tab');
  await tooltip.getByText(/^split brain: /).waitFor();
  await page.keyboard.press('Escape');
  await tooltip.waitFor({ state: 'hidden' });
});

pageTest('a tooltip closes when the text scrolls or the step changes', { address: '?lesson=split-network' }, async (page) => {
  const tooltip = page.locator('.definition');
  await term(page, 'split brain').click();
  await tooltip.waitFor();
  await page.locator('#app .lesson-text').dispatchEvent('wheel');
  await tooltip.waitFor({ state: 'hidden' });
  await term(page, 'network partition').hover();
  await tooltip.waitFor();
  await page.locator('.lesson-line .step').nth(3).dispatchEvent('click');
  await tooltip.waitFor({ state: 'hidden' });
});

pageTest('a term that appears under a resting pointer opens no tooltip', { address: '?lesson=split-network' }, async (page) => {
  const open = (step) => page.locator('.lesson-line .step').nth(step).dispatchEvent('click');
  await term(page, 'split brain').hover();
  await open(2);
  await page.getByRole('heading', { name: 'Six become five' }).waitFor();
  await open(0);
  await page.locator('#app .inline-term:hover').waitFor();
  await frames(page, 5);
  assert.ok(await page.locator('.definition').isHidden());
});

pageTest('a tap on a term shows its whole definition on a phone, in Portuguese', { address: '?lesson=split-network&lang=pt', ...PHONE }, async (page) => {
  const tooltip = page.locator('.definition');
  await term(page, 'partição de rede').tap();
  await tooltip.getByText(/^partição de rede: /).waitFor();
  const { x, y, width, height } = await tooltip.boundingBox();
  assert.ok(x >= 0 && y >= 0 && x + width <= 390 && y + height <= 664);
  await page.locator('#lesson-words').tap();
  await tooltip.waitFor({ state: 'hidden' });
});

pageTest('the workbench shows the definition that the glossary page has', { paused: true }, async (page) => {
  await page.locator('button.define').getByText('revision', { exact: true }).first().hover();
  const tooltip = await page.locator('.definition:not([hidden])').textContent();
  await page.goto(new URL('glossary/', page.url()).href);
  const [definition] = (await page.locator('#revision dd').textContent()).split(' Lesson: ');
  assert.equal(tooltip, `revision: ${definition}`);
});

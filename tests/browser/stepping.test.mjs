// Step, and the Why? of a request, in a browser. The stops themselves are tested in crates/presentation/view/src/explanations/narrator.

import { tools } from '../../scripts/tools.mjs';
import { stepTo } from './steps.mjs';
import { pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

// Paused from the start, so that the run doesn't depend on the time of a click.
const address = '?playground&play=no';

async function press(page, ...names) {
  for (const name of names) await page.locator(`#app [data-press=${name}]`).click();
}

for (const [width, height] of [[1280, 720], [390, 664]]) {
  pageTest(`Step stops at each acknowledgement, at the quorum and at the OK at ${width}×${height}`, { width, height, address }, async (page) => {
    const [ticks, response] = [page.locator('#app .meter .slot[data-filled=true]'), page.locator('#app .pg-response').first()];
    await press(page, 'write-a');
    for (const [count, text] of ['0 of the 3', '1 of the 3', '2 of the 3', 'A quorum, 3 of 5'].entries()) {
      await stepTo(page, text);
      await expect(ticks).toHaveCount(count);
      await expect(response).not.toContainText('OK');
    }
    await press(page, 'step-forward');
    await expect(response).toContainText('OK');
    await expect(ticks.nth(2).locator('circle')).toHaveCSS('fill-opacity', '1');
    await expect(ticks.nth(3).locator('circle')).not.toHaveCSS('fill-opacity', '1');
    await press(page, 'step-back');
    await expect(ticks).toHaveCount(3);
  });
}

pageTest('a replaced leader has no stale badge while its value is current', { width: 390, height: 664, address }, async (page) => {
  await press(page, 'network');
  await stepTo(page, 'won 3 of 5 votes');
  await expect(page.locator('#app .member[data-stale-leader=true]')).toHaveCount(1);
  await expect(page.locator('#app .stale')).toHaveCount(0);
});

pageTest('each request has its own Why?', { address }, async (page) => {
  await page.getByLabel('Key for client B').fill('city');
  await press(page, 'read-b');
  await stepTo(page, 'found no key');
  const buttons = page.locator('#app .requests').getByRole('button', { name: 'Why?' });
  for (const [row, question] of ['Why did client B find no key city?', 'Why are 3 of 5 enough?'].entries()) {
    await buttons.nth(row).click();
    await expect(page.getByTestId('why-question')).toHaveText(question);
    await page.locator('#lesson-why-close').click();
  }
});

pageTest('the rewind slider is disabled until time has passed', { address: `${address}&paper` }, async (page) => {
  const slider = page.getByRole('slider', { name: 'Rewind' });
  await expect(slider).toBeDisabled();
  await press(page, 'step-forward');
  await expect(slider).toBeEnabled();
});

pageTest('a lesson on a phone shows the sentence of each step, and its Step button stays in place', { width: 390, height: 664, address: '?lesson=old-reads&step=3' }, async (page) => {
  const [sentence, button] = [page.locator('#app').getByTestId('sentence'), page.locator('#app [data-press=step-forward]')];
  await expect(sentence).toBeHidden();
  const before = await button.boundingBox();
  await press(page, 'write-a', 'step-forward');
  await expect(sentence).toBeInViewport({ ratio: 1 });
  expect(await button.boundingBox()).toEqual(before);
});

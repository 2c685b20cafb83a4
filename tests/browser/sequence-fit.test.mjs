// The sequence view fits itself to a request, hides heartbeats, and keeps its labels apart.

import { tools } from '../../scripts/tools.mjs';
import { answers, leftOpen, send, step, stepUntil } from './quorum.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });
const address = '?workbench&at=3&play=no';

leftOpen('left');

/** @param {import('@playwright/test').Page} page */
async function showWrite(page) {
  await expect(page.getByTestId('clock')).toHaveText('3.000 s');
  await send(page, 'put', 'name', 'joe', 1);
  await stepUntil(page, async () => (await answers(page)).at(-1)?.outcome === 'done');
  await step(page, 0.3);
  await page.getByRole('button', { name: 'Sequence', exact: true }).click();
  await expect(page.locator('.sq-mark', { hasText: /committed$/ })).toBeVisible();
}

/**
 * Returns the pairs of labels whose boxes overlap on screen.
 * @param {import('@playwright/test').Page} page
 */
const overlaps = (page) => page.locator('.sq-plot text').evaluateAll((labels) => labels.flatMap((one, index) =>
  labels.slice(index + 1).filter((other) => {
    const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
    // A text's box is about a pixel taller than its glyphs.
    return Math.min(a.right, b.right) > Math.max(a.left, b.left) && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  }).map((other) => [one.textContent, other.textContent])));

pageTest('a write is fitted with its labels apart, and Fit returns to it', { address }, async (page) => {
  await showWrite(page);
  const [fit, append] = [page.getByRole('button', { name: 'Fit', exact: true }), page.locator('.sq-label', { hasText: /^append/ })];
  await expect(append.first()).toBeVisible();
  await expect.poll(() => overlaps(page)).toEqual([]);
  await expect(fit).toBeHidden();
  await page.getByRole('button', { name: 'Follow the playhead' }).click();
  await expect(append).toHaveCount(0);
  await fit.click();
  await expect(append.first()).toBeVisible();
  await expect(fit).toBeHidden();
});

pageTest('the transcript lists a write, and heartbeats only on request', { address }, async (page) => {
  await showWrite(page);
  const transcript = page.getByRole('list', { name: 'Messages between members and clients' });
  await expect(transcript).toContainText(/put name joe.*append entry.*append accepted.*committed/);
  await expect(transcript).not.toContainText('heartbeat');
  await page.getByRole('checkbox', { name: 'Heartbeats' }).check();
  await expect(transcript).toContainText('heartbeat');
});

pageTest('in an embed, the wheel zooms only with Ctrl', { address }, async (page) => {
  await showWrite(page);
  await page.evaluate(() => { document.documentElement.dataset.framed = ''; });
  const isHandled = (/** @type {boolean} */ hasCtrl) => page.locator('.sq-plot').evaluate((plot, ctrlKey) =>
    !plot.dispatchEvent(new WheelEvent('wheel', { deltaY: 100, ctrlKey, cancelable: true })), hasCtrl);
  expect(await isHandled(false)).toBe(false);
  expect(await isHandled(true)).toBe(true);
  await expect(page.getByRole('button', { name: 'Fit', exact: true })).toBeVisible();
});

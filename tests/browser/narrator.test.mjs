// The answer to Why? and the meters in a browser. The sentences themselves are tested in crates/presentation/view/src/explanations/narrator.

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { advanceUntil, installClock } from './clock.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

async function openWithClock(page) {
  await installClock(page);
  await page.goto(new URL('./', page.url()).href);
  await isThere(page);
  return page.locator('#app');
}

for (const [width, height] of [[1280, 720], [390, 664]]) {
  pageTest(`Why? explains a commit with the sentence and the cluster in view at ${width}×${height}`, { width, height, address: '?poster' }, async (page) => {
    const app = await openWithClock(page);
    await app.locator('[data-press=write-a]').click();
    await advanceUntil(page, '.meter', 'Committed at 3 of 5');
    await expect(app.locator('.slot path')).toHaveCount(3);
    await expect(app.locator('.slot title').first()).toHaveText('infra3');

    await app.locator('.pg-status').getByRole('button', { name: 'Why?' }).click();
    await expect(app.getByTestId('why-question')).toHaveText('Why are 3 of 5 enough?');
    await expect(app.getByTestId('why-answer')).toBeInViewport({ ratio: 0.99 });
    await expect(app.getByTestId('status')).toBeInViewport({ ratio: 0.99 });
    await expect(app.getByTestId('stage')).toBeInViewport({ ratio: 0.99 });
    // A phone has room for the cluster or the log, but not for both.
    if (page.viewportSize().width >= 640) await expect(app.locator('.logrow[data-member="5"] .cell').last()).toBeInViewport({ ratio: 0.9 });
    await expect(app.locator('.why-overlap .in-both')).toHaveCount(1);
    await expect(app.getByRole('link', { name: 'Lesson: Log replication and commit' })).toHaveAttribute('href', '?lesson=majority-commit&lang=en');
    await expect(app.getByTestId('certainty')).toHaveCount(0);
    await app.getByRole('button', { name: 'Details' }).click();
    await expect(app.getByTestId('certainty')).toBeVisible();
    await accessibleInBothThemes(page);

    await app.locator('#lesson-why-close').click();
    await expect(app.locator('.member[data-member="1"]')).toBeInViewport();
  });
}

pageTest('Why? marks the entry that it explains in a long log, until it is closed', { address: '?poster' }, async (page) => {
  const app = await openWithClock(page);
  for (let i = 0; i < 8; i++) await app.locator('[data-press=write-a]').click();
  await advanceUntil(page, '.meter[data-shown=true]', '2 of 5');
  const row = app.locator('.logrow[data-member="3"]');
  await app.locator('.pg-status').getByRole('button', { name: 'Why?' }).click();
  await expect(row.locator('.asked')).toBeInViewport({ ratio: 0.9 });
  await expect(row.locator('.cell').last()).toBeInViewport();
  await app.locator('#lesson-why-close').click();
  await expect(row.locator('.asked')).toHaveCount(0);
  await expect(row.locator('.cell').last()).toBeInViewport();
});

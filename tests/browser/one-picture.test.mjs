// Lessons and code blocks look like the home page. The markup is tested in src/ui/pages/tests/one_picture.rs.

import { tools } from '../../scripts/tools.mjs';
import { appIn, fence, NOTES, openNotes } from './notes-site.mjs';
import { accessible, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const CUT = 'start 3 members\nput x 1\n# One link fails.\ncut infra1 &lt;-&gt; infra2\nput x 2';
const whole = { ratio: 0.99 };

const find = (page, selector) => page.locator(`#app :is(${selector})`).first();
const styleOf = (locator, property) => locator.evaluate((one, name) => getComputedStyle(one)[name], property);

for (const [width, height] of [[1366, 680], [1440, 900]]) {
  pageTest(`a lesson's ring and log are large and side by side on one ground at ${width}×${height}`, { address: '?lesson=majority-commit&step=2', width, height }, async (page) => {
    await expect(find(page, '.cell.asked')).toBeVisible();
    const [stage, log, member, cell] = await Promise.all(['.stage', '.matrix', '.stage .disc', '.cell'].map((it) => find(page, it).boundingBox()));
    expect(log.x).toBeGreaterThanOrEqual(stage.x + stage.width);
    expect(member.width).toBeGreaterThanOrEqual(80);
    expect(cell.height).toBeGreaterThanOrEqual(40);
    await expect(find(page, '.logs')).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
    await expect(find(page, '.lesson-table')).toHaveCSS('border-left-width', '0px');
  });
}

for (const theme of ['light', 'dark']) {
  pageTest(`a word and its member have the same highlighter in the ${theme} theme`, { address: '?lesson=one-member&step=3', theme }, async (page) => {
    const word = find(page, '.lesson-text .spoken');
    await expect(word).toHaveCSS('border-top-width', '0px');
    const colour = await styleOf(word, 'backgroundColor');
    await expect(find(page, '.spoken-ring')).toHaveCSS('fill', colour);
    await expect(find(page, '.spoken-ring')).toHaveCSS('stroke', 'none');
    await expect(find(page, 'tr[data-spoken=true]')).toHaveCSS('background-color', colour);
  });

  pageTest(`no term has a hue near the red of an error in the ${theme} theme`, { address: '?poster', theme }, async (page) => {
    const [red, ...terms] = await page.evaluate(() => ['bad', 't1', 't2', 't3', 't4', 't5', 't6', 't7'].map((name) => {
      document.body.style.color = `oklch(from var(--${name}) l c h)`;
      return Number(getComputedStyle(document.body).color.match(/[\d.]+/g)[2]);
    }));
    for (const hue of terms) expect(180 - Math.abs(Math.abs(hue - red) - 180), `hue ${hue}`).toBeGreaterThan(50);
  });
}

async function expectLegend(app, look = async () => {}) {
  const button = app.locator('#app .marks > button');
  await button.click();
  const sheet = app.locator('#app .marks-sheet');
  await expect(sheet).toBeInViewport(whole);
  for (const name of ['Term', 'Election timer', 'Heartbeat', 'No-op entry']) await expect(sheet.locator('b', { hasText: `${name}.` })).toHaveCount(1);
  await look();
  await button.press('Escape');
  await expect(sheet).toHaveCount(0);
}

for (const [width, height] of [[1366, 680], [390, 664]]) {
  pageTest(`the home page has the legend at ${width}×${height}`, { address: '', width, height }, (page) => expectLegend(page, () => accessible(page)));
}

for (const width of [340, 500, 700]) {
  pageTest(`a code block with a cut link has Share and the legend in a window of ${width} px`, { ...NOTES, width, height: 900, alone: true }, async (page) => {
    await openNotes(page, fence(CUT), { hasApp: true });
    const app = appIn(page);
    await expect(app.locator('html[data-settled] #app #scenario-next')).toBeVisible({ timeout: 60_000 });
    await expect(app.locator('#app .member-label .note').first()).toContainText('term 1');
    await expectLegend(app);
    await expect(app.locator('#share')).toBeInViewport(whole);
    await app.locator('#share').click();
    await expect(app.getByRole('dialog', { name: 'Share' })).toBeInViewport(whole);
  });
}

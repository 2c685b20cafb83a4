// The Logs view and the small log. Their contents are tested in crates/presentation/view/src/logs/logs_view/tests.rs.

import { readFile } from 'node:fs/promises';

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { crashUnderLoad, newCluster } from './quorum.mjs';
import { openImage } from './share-dialog.mjs';
import { stepTo } from './steps.mjs';
import { pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const laptop = { width: 1280, height: 720 };
const phone = { width: 390, height: 664, hasTouch: true, isMobile: true };
const blank = { address: '?poster', ...laptop };
const scenarios = { address: '?workbench=scenarios', ...laptop };
const FIGURE_7 = [...['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'].join('')];

const all = (page, selector) => page.locator(`#app :is(${selector})`);
const find = (page, selector) => all(page, selector).first();
const press = (page, name) => find(page, `[data-press="${name}"]`).click();

async function visit(page, address) {
  await installClock(page);
  await page.goto(new URL(address, page.url()).href);
  await isThere(page);
}

async function openFigure7(page) {
  await find(page, '.scenario[data-scenario=figure-7]').click();
  await expect(all(page, '.logs-view .cell-term')).toHaveText(FIGURE_7);
}

for (const size of [{ width: 1024, height: 768 }, phone]) {
  pageTest(`Figure 7 is whole at ${size.width}×${size.height}, with digits of at least 16 px`, { ...scenarios, ...size }, async (page) => {
    await openFigure7(page);
    for (const [member, index] of [[1, 1], [5, 12], [7, 11]]) {
      await expect(find(page, `.logrow[data-member="${member}"] .cell[data-index="${index}"]`)).toBeInViewport({ ratio: 0.99 });
    }
    const digitSize = () => find(page, '.cell-term').evaluate((text) => Math.round(Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a));
    await expect.poll(digitSize).toBeGreaterThanOrEqual(16);
    await expect(find(page, '.logs-caption')).toContainText('The seven logs now match the figure');
  });
}

pageTest('the small log drops its values to fit Figure 7', scenarios, async (page) => {
  await openFigure7(page);
  await page.getByRole('button', { name: 'Ring', exact: true }).click();
  await expect(all(page, '.logs .cell-term')).toHaveText(FIGURE_7);
  await expect(all(page, '.cell-value')).toHaveCount(0);
  await expect(find(page, '.logrow[data-member="5"] .cell[data-index="12"]')).toBeInViewport({ ratio: 0.99 });
});

pageTest('the arrow keys reach a rejection, whose note opens its checks, and a truncation', scenarios, async (page) => {
  await openFigure7(page);
  const pressArrow = () => page.keyboard.press('ArrowRight');
  const row = find(page, '.logrow[data-member="7"]');
  await stepTo(page, 'S7 rejects', pressArrow);
  await expect(row.locator('[data-compared="10"][data-ok=false]')).toBeVisible();
  await expect(row.locator('[data-next="11"]')).toBeVisible();
  await row.getByRole('button', { name: 'rejects' }).press('Enter');
  await expect(find(page, '.detail-card [data-outcome=failed]')).toContainText('entry 10: term 3 ≠ 6');
  await stepTo(page, 'S7 discards', pressArrow);
  await expect(all(page, '.detail-card')).toHaveCount(0);
  await expect(row.locator('.deleted .cell-term')).toHaveText([...'22233333']);
});

pageTest('a light still has all logs on white, even from a dark phone', { ...scenarios, ...phone, theme: 'dark' }, async (page) => {
  await openFigure7(page);
  await openImage(page, 'Still', { isBare: true });
  await page.getByRole('button', { name: 'Light', exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save SVG' }).click();
  const svg = await readFile(await (await download).path(), 'utf8');
  expect(svg).toMatch(/<\/title><rect [^>]*fill="rgb\(255, 255, 255\)"/);
  expect([...svg.matchAll(/font-size="24"[^>]*>(\d)</g)].map((match) => match[1])).toEqual(FIGURE_7);
  expect(svg).toMatch(/fill="rgb\(29, 33, 40\)">S7</);
});

for (const size of [laptop, phone]) {
  pageTest(`the Logs view keeps writes, power buttons, cards and partitions at ${size.width} px`, { ...blank, ...size }, async (page) => {
    await visit(page, './');
    await press(page, 'view:logs');
    await expect(all(page, '.logs-view .logrow')).toHaveCount(5);
    await expect(all(page, '.value-log, .stage')).toHaveCount(0);
    await find(page, '[data-power="1"]').click();
    await press(page, 'write-a');
    await advanceUntil(page, '.logs-messages .small-entry', '1');
    await advanceUntil(page, '.row-note', 'committed up to 3');
    await find(page, '.member[data-member="1"]').click();
    await find(page, '.detail-card').getByRole('button', { name: 'Restart' }).click();
    await advanceUntil(page, '.logrow[data-member="1"] [data-match="3"]');
    await press(page, 'network');
    await expect(all(page, '.row-side-label')).toContainText(['Majority: 3 of 5', 'Minority: 2 of 5']);
    await find(page, '[data-press="view:ring"]').press('Enter');
    await expect(find(page, '[data-press="view:ring"]')).toBeFocused();
  });
}

pageTest('the small log collapses a common prefix, and expands it until you scroll back', blank, async (page) => {
  await visit(page, './');
  for (let i = 0; i < 8; i++) await press(page, 'write-a');
  await advanceUntil(page, '[data-testid=status]', 'is the leader');
  const row = find(page, '.logrow[data-member="1"]');
  await expect(row.locator('[data-index="10"] .cell-value')).toBeInViewport();
  await row.locator('.collapsed').click();
  await expect(row.locator('.cell[data-index="4"]')).toBeInViewport();
  await page.mouse.wheel(2_000, 0);
  await expect(row.locator('.collapsed')).toBeInViewport();
});

pageTest('a collapsed range of the Logs view pages back, by keyboard too', { ...laptop, address: `?workbench&view=logs&at=14&play=no${crashUnderLoad}` }, async (page) => {
  const range = find(page, '.logrow[data-member="1"] .collapsed');
  await expect(range).toBeVisible();
  const cell = find(page, `.cell[data-index="${await range.getAttribute('data-index')}"]`);
  await range.press('Enter');
  await expect(cell).toBeInViewport();
  await page.getByRole('button', { name: 'Latest entries' }).click();
  await expect(cell).toHaveCount(0);
});

pageTest('of 25 rows, only those in view are drawn', laptop, async (page) => {
  await newCluster(page, 25);
  await page.getByRole('button', { name: 'Logs', exact: true }).click();
  await expect(find(page, '.logrow[data-member="9"]')).toBeInViewport();
  await expect(all(page, '.logrow[data-member="25"]')).toHaveCount(0);
  await find(page, '.logs-view').hover();
  await page.mouse.wheel(0, 2_000);
  await expect(find(page, '.logrow[data-member="25"]')).toBeInViewport();
  await expect(all(page, '.logrow[data-member="1"]')).toHaveCount(0);
});

pageTest('the custom element starts Basic Raft in the Logs view, before the first election', blank, async (page) => {
  await installClock(page);
  const host = new URL('host.html', page.url()).href;
  const body = `<!doctype html><html lang="en"><title>A course</title><script type="module" src="quorum-cluster.js"></script>
    <main><h1>A course</h1><quorum-cluster playground paper view="logs"></quorum-cluster></main>`;
  await page.route(host, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(host);
  await expect(page.frameLocator('iframe').locator('.row-name')).toHaveText(['S1', 'S2', 'S3', 'S4', 'S5'], { timeout: 60_000 });
  const frame = page.frames()[1];
  await isThere(frame);
  await advance(frame, 2_000);
  await expect(all(frame, '.member[data-role=follower]')).toHaveCount(5);
  await advanceUntil(frame, '.row-note', 'votes for S3');
});

pageTest('an embedded playground without a first frame says that it is loading', blank, async (page) => {
  let release;
  const held = new Promise((done) => { release = done; });
  await page.route(/\.wasm$/, (route) => held.then(() => route.continue()));
  await page.goto(new URL('?playground&paper', page.url()).href, { waitUntil: 'commit' });
  await expect(page.locator('#loading-text')).toBeVisible();
  await expect(page.locator('#loading-text')).toHaveCSS('opacity', '1');
  release();
  await isThere(page);
  await expect(page.locator('#loading-text')).toHaveCount(0);
});

for (const size of [laptop, phone]) {
  pageTest(`a click shows each panel of Figure 8, and keeps the focus, ${size.width} px wide`, { ...scenarios, ...size }, async (page) => {
    await find(page, '.scenario[data-scenario=figure-8]').click();
    for (const [name, terms] of [['(c)', '1241212113'], ['(e)', '124124124113'], ['(d)', '1313131313']]) {
      const panel = page.getByRole('button', { name, exact: true });
      await panel.click();
      await expect(all(page, '.logs-view .logrow .cell-term')).toHaveText([...terms]);
      await expect(find(page, '.logs-caption')).toContainText(name);
      await expect(panel).toBeFocused();
    }
  });
}

pageTest('Figure 7 keeps its captions and notes in a link and in a narrow embed', scenarios, async (page) => {
  await openFigure7(page);
  await find(page, '#share').click();
  await page.getByRole('button', { name: 'Current state' }).click();
  const { hash } = new URL(await find(page, '#share-link').inputValue());
  await page.setViewportSize({ width: 688, height: 500 });
  for (const route of ['workbench', 'show=', 'playground']) {
    await visit(page, `?${route}&view=logs&play=no${hash}`);
    await expect(find(page, '.logs-caption')).toContainText('The seven logs now match the figure');
  }
  await expect(find(page, '.row-note')).toBeVisible();
  await expect(find(page, '.logrow[data-member="7"] .cell[data-index="11"]')).toBeInViewport({ ratio: 0.99 });
});

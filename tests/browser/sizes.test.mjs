// Download budgets for the published build. docs/performance.md has the current sizes.

import { existsSync, readdirSync, statSync } from 'node:fs';

import { root, tools } from '../../scripts/tools.mjs';
import { appIn, fence, NOTES, openNotes, saveData, SCRIPT } from './notes-site.mjs';
import { pageTest, test } from './support.mjs';

const { expect } = tools('@playwright/test');

/** In the page: notes the time at which the app first renders. It asks for further chunks only after that. */
function noteFirstRender() {
  const { insertBefore } = Node.prototype;
  Node.prototype.insertBefore = function insert(...nodes) {
    if (this.id === 'app') window.firstRenderAt ??= performance.now();
    return insertBefore.apply(this, nodes);
  };
}

/** In the page: lists the files that were requested until then. A font is requested when it is first drawn. */
const firstFiles = () => performance.getEntriesByType('resource')
  .filter(({ name, startTime }) => startTime < window.firstRenderAt || /\.(woff2|txt|json)/.test(name))
  .map(({ name }) => new URL(name).pathname);

function kilobytes(files, extension) {
  const sent = files.map((file) => [extension, ''].map((end) => `${root}dist${file}${end}`).find(existsSync));
  return Math.round(sent.reduce((sum, file) => sum + statSync(file).size, 0) / 1_000);
}

for (const [name, query, chunk, brotli, gzip, requests] of [
  ['the playground', '', 'program', 800, 950, 3],
  ['a lesson', '?lesson=leader-crashes', 'lesson', 1_275, 1_523, 8],
  ['the workbench', '?workbench', 'workbench', 1_625, 1_931, 12],
]) {
  const options = { address: '?poster', previews: true, look: () => {} };
  pageTest(`${name} starts with at most ${brotli} kB of Brotli, or ${gzip} kB of gzip, and ${requests} Wasm requests`, options, async (page) => {
    await page.addInitScript(noteFirstRender);
    await page.goto(new URL(`./${query}`, page.url()).href);
    await expect(page.locator('html[data-settled] #app .member').first()).toBeVisible({ timeout: 60_000 });
    const files = [...new Set(['/index.html', ...await page.evaluate(firstFiles)])];
    for (const part of ['program', chunk, 'script', 'inter']) expect(files.join()).toContain(`/${part}-`);
    const wasm = files.filter((file) => file.endsWith('.wasm'));
    console.log(`${name}: ${kilobytes(files, '.br')} kB of Brotli, ${kilobytes(files, '.gz')} kB of gzip, ${wasm.length} Wasm requests`);
    expect.soft(wasm.length).toBeLessThanOrEqual(requests);
    const advice = 'Test the result of `make build`. If that is too large, look for code that the page does not need: see src/ui/pages/chunks.';
    expect.soft(kilobytes(files, '.br'), advice).toBeLessThanOrEqual(brotli);
    expect.soft(kilobytes(files, '.gz'), advice).toBeLessThanOrEqual(gzip);
  });
}

pageTest("ten code blocks together stay within a lesson's 1275 kB of Brotli", { ...NOTES, height: 5_000, alone: true }, async (page) => {
  // The pictures for paper are a prefetch, like a lesson's workbench. block-print.test.mjs checks that they wait for the start.
  await saveData(page);
  const { sent } = await openNotes(page, fence(SCRIPT).repeat(10), { hasApp: true });
  for (let i = 0; i < 10; i++) await expect(appIn(page, i).locator('html[data-settled] #app #scenario-next')).toBeVisible({ timeout: 90_000 });
  const files = sent.map((file) => `/${file}`);
  console.log(`ten code blocks: ${kilobytes(files, '.br')} kB of Brotli, ${kilobytes(files, '.gz')} kB of gzip`);
  const uncompressed = files.filter((file) => !file.endsWith('.woff2') && !existsSync(`${root}dist${file}.br`));
  expect(uncompressed).toEqual([]);
  expect(kilobytes(files, '.br'), files.join(' ')).toBeLessThanOrEqual(1_275);
});

test('the site has at most seven lazy chunks in 24 Wasm files', () => {
  const files = readdirSync(`${root}dist`).filter((name) => name.endsWith('.wasm'));
  expect(files.length).toBeLessThanOrEqual(24);
  expect(files.filter((name) => !/^(program|shared)-/.test(name)).length).toBeLessThanOrEqual(7);
});

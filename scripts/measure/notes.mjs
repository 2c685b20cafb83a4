#!/usr/bin/env node
// Measures Download with images in Chromium: the time, the size of the zip, the longest task and the Wasm memory.
//
//   node scripts/measure/notes.mjs [FILE [FOLDER]]
//
// FILE is a Markdown file (notes.md beside this script), and FOLDER a built site (dist/). Prints one JSON object per export, each from a
// new page. An export of several copies of the file shows whether the memory depends on the number of blocks.

import { readFile } from 'node:fs/promises';

import { launch, open } from '../browser.mjs';
import { serve } from '../static-server.mjs';
import { root } from '../tools.mjs';
import { exposeWasmMemory } from './wasm-memory.mjs';

const EXPORT_TIMEOUT_MS = 900_000;
const markdown = await readFile(process.argv[2] ?? new URL('notes.md', import.meta.url), 'utf8');
const [site, browser] = [await serve(process.argv[3] ?? `${root}dist`), await launch()];

/** Runs in the page. Presses the button, and keeps the figures in `window.result` once the zip is complete. */
function exportNotes() {
  const tasks = [0];
  const wasmMb = () => Math.round(Reflect.get(window, 'wasmMemory').buffer.byteLength / 1e5) / 10;
  const [wasmBeforeMb, start] = [wasmMb(), performance.now()];
  new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: 'longtask' });
  HTMLAnchorElement.prototype.click = () => {};
  URL.createObjectURL = (zip) => {
    const [seconds, zipMb] = [Math.round((performance.now() - start) / 100) / 10, Math.round(/** @type {Blob} */ (zip).size / 1e5) / 10];
    Object.assign(window, { result: { seconds, zipMb, longestTaskMs: Math.max(...tasks), wasmBeforeMb, wasmAfterMb: wasmMb() } });
    return '';
  };
  document.getElementById('download-notes')?.click();
}

/** @type {(format: string, copies: number) => Promise<object>} */
async function measure(format, copies) {
  const page = await open(browser, `${site.url}?notes`, { first: exposeWasmMemory });
  const buffer = Buffer.from(`${markdown}\n`.repeat(copies));
  await page.locator('input[type=file]').setInputFiles({ name: 'notes.md', mimeType: 'text/markdown', buffer });
  await page.getByRole('button', { name: format }).click();
  await page.locator('#download-notes:enabled').waitFor();
  await page.frameLocator('.notes-result iframe').locator('#scenario-next').waitFor();
  await page.evaluate(exportNotes);
  const result = await page.waitForFunction(() => Reflect.get(window, 'result'), undefined, { polling: 500, timeout: EXPORT_TIMEOUT_MS });
  const figures = { format, blocks: await page.locator('.notes-blocks li').count(), ...await result.jsonValue() };
  await page.context().close();
  return figures;
}

try {
  for (const [format, copies] of /** @type {const} */ ([['PNG', 1], ['PNG', 7], ['SVG', 1], ['SVG', 7], ['GIF', 1], ['GIF', 2]])) {
    console.log(JSON.stringify(await measure(format, copies)));
  }
} finally {
  await browser.close();
  site.server.close();
}

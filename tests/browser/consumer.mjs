// Reads exports back as their consumers do: the clipboard by pasting, a table as a spreadsheet, a download as a file.

import { readFileSync } from 'node:fs';

/**
 * Pastes the clipboard into a text field in another tab, and returns the field's text.
 * @param {import('@playwright/test').Page} page
 * @returns {Promise<string>}
 */
export async function pasted(page) {
  const tab = await page.context().newPage();
  await tab.setContent('<textarea></textarea>');
  const field = tab.locator('textarea');
  await field.press('ControlOrMeta+V');
  const text = await field.inputValue();
  await tab.close();
  return text;
}

/**
 * Splits pasted text into rows of cells, as a spreadsheet does: a cell that starts with a quote may contain line breaks.
 * @param {string} text
 * @returns {string[][]}
 */
export function spreadsheet(text) {
  const rows = [[]];
  for (const [, quoted, plain, end] of text.matchAll(/(?:"((?:[^"]|"")*)"|([^\t\n]*))([\t\n])/gy)) {
    rows.at(-1).push(quoted?.replaceAll('""', '"') ?? plain);
    if (end === '\n') rows.push([]);
  }
  return rows.slice(0, -1);
}

/**
 * Presses a button, and returns the file that the browser saves.
 * @param {import('@playwright/test').Page} page
 * @param {string} name
 * @returns {Promise<Buffer>}
 */
export async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name, exact: true }).click()]);
  return readFileSync(await download.path());
}

/**
 * Opens an SVG file in another tab, and returns its texts, and those of them that reach beyond the image.
 * @param {import('@playwright/test').Page} page
 * @param {Buffer} svg
 * @returns {Promise<{ texts: string[], clipped: string[] }>}
 */
export async function viewed(page, svg) {
  const tab = await page.context().newPage();
  await tab.goto(`data:image/svg+xml;base64,${svg.toString('base64')}`);
  const seen = await tab.evaluate(() => {
    if (document.querySelector('parsererror')) throw new Error('the file is not valid XML');
    const image = document.documentElement.getBoundingClientRect();
    const texts = [...document.querySelectorAll('text')];
    const clipped = texts.filter((text) => {
      const { left, right, top, bottom } = text.getBoundingClientRect();
      return left < image.left - 2 || right > image.right + 2 || top < image.top - 2 || bottom > image.bottom + 2;
    });
    return { texts: texts.map((text) => text.textContent), clipped: clipped.map((text) => text.textContent) };
  });
  await tab.close();
  return seen;
}

#!/usr/bin/env node
// Saves the README's code block as a GIF, with the Save GIF button of the built page (dist/).
//
//   scripts/pictures partition         builds the page first
//   node scripts/media/readme-animation.mjs

import { readFile, stat } from 'node:fs/promises';

import { launch, open } from '../browser.mjs';
import { serve } from '../static-server.mjs';
import { root } from '../tools.mjs';

const FILE = 'docs/pictures/partition.gif';
const EXPORT_TIMEOUT_MS = 300_000;

const script = /^```quorum\n(.*?)^```$/ms.exec(await readFile(`${root}README.md`, 'utf8'))?.[1];
if (!script) throw new Error('README.md has no quorum code block.');

const { url, server } = await serve();
const browser = await launch();
try {
  const page = await open(browser, `${url}?playground&lang=en#s=${encodeURIComponent(script)}`, { width: 1280, height: 720 });
  await page.locator('#share').click();
  await page.getByRole('tab', { name: 'Image' }).click();
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: EXPORT_TIMEOUT_MS }), page.locator('#save-gif').click()]);
  if (page.problems.length > 0) throw new Error(page.problems.join('; '));
  await download.saveAs(root + FILE);
} finally {
  await browser.close();
  server.close();
}
console.log(`${FILE}: ${Math.round((await stat(root + FILE)).size / 1_000)} kB`);

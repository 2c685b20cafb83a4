// Checks that the files in tests/browser/block-samples are what the generators write. `UPDATE_EXPECT=1` regenerates them.

import { readFile, writeFile } from 'node:fs/promises';

import { sampleFile, TEXT } from '../browser/block-markup.mjs';
import { pageTest } from '../browser/support.mjs';
import { expect, SCREENS, visit } from './checks.mjs';

/** Returns the samples' text as a code block with this info string, and with the lines `options` before the text. */
export const fence = (info = 'quorum', options = '') => `\`\`\`${info}\n${options}${TEXT}\n\`\`\``;

/** Returns the Markdown of `samples`, which has a code block for each name. Numbered paragraphs separate the blocks. */
export const samplesMarkdown = (samples) => `${Object.values(samples).map((block, i) => `Marker ${i}\n\n${block}\n\n`).join('')}Marker ${Object.keys(samples).length}\n`;

async function expectSample(name, read) {
  if (process.env.UPDATE_EXPECT) await writeFile(sampleFile(name), `${await read()}\n`);
  await expect.poll(async () => `${await read()}\n`, { message: name, timeout: 10_000 }).toBe(await readFile(sampleFile(name), 'utf8'));
}

/** Returns the HTML between a marker and the next, without the generator's style sheets and scripts. */
const htmlAfter = (marker) => marker.evaluate((paragraph) => {
  const block = document.createElement('template');
  for (let next = paragraph.nextElementSibling; !next.textContent.startsWith('Marker'); next = next.nextElementSibling) block.innerHTML += next.outerHTML;
  for (const asset of block.content.querySelectorAll('link, script')) asset.remove();
  return block.innerHTML;
});

/** Defines the test of the samples on a page of `site`. They are taken after the generator's scripts have run, and without Quorum's. */
export function testSamples(site, address, samples) {
  pageTest('the stored samples are up to date', SCREENS.desktop, async (page) => {
    await page.route('**/quorum-blocks.js*', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
    await visit(page, site.url + address);
    for (const [i, name] of Object.keys(samples).entries()) await expectSample(name, () => htmlAfter(page.locator('p', { hasText: `Marker ${i}` })));
  });
}

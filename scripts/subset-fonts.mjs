// Regenerates the font subsets and license texts in styles/fonts/. They are committed, so run this only to add characters or to
// update a font: node scripts/subset-fonts.mjs

import { copyFile, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';

import { fonts } from './fonts.mjs';
import { run, steps } from './steps.mjs';
import { fontTools, root } from './tools.mjs';

/**
 * Returns all characters from `first` to `last`, inclusive.
 * @param {string} first
 * @param {string} last
 * @returns {string}
 */
function range(first, last) {
  const [start, end] = [first.charCodeAt(0), last.charCodeAt(0)];
  return String.fromCharCode(...Array.from({ length: end - start + 1 }, (_, i) => start + i));
}

/** ASCII, the Latin-1 letters, and the UI's symbols. The source files lack ← → ✓ ✕, so system fonts draw those. */
const characters = `${range(' ', '~')}${range('À', 'ÿ')}\u00a0§ª«°±µ·º»–—‘’“”•…‹›↑↓−`;

const options = {
  targetFormat: 'woff2',
  variationAxes: { wght: { min: 400, max: 700 } },
  // Both fonts implement their ligatures in `calt`. Without it, `->` and `!=` look as typed.
  keepFeatures: ['kern', 'tnum'],
  noHinting: true,
  // The license description and URL. The subsetter keeps the copyright notice by default.
  preserveNameIds: [13, 14],
};

await steps(async () => {
  process.chdir(root);
  await run('scripts/install/node-tools', ['fonts']);
  for (const { name, file, license } of fonts) {
    const source = path.dirname(fontTools.resolve(`@fontsource-variable/${name}/package.json`));
    const subset = await fontTools('subset-font')(await readFile(`${source}/files/${name}-latin-wght-normal.woff2`), characters, options);
    await writeFile(file, subset);
    await copyFile(`${source}/LICENSE`, license);
    console.log(`${file}: ${subset.length} bytes`);
  }
});

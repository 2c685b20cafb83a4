// Publishes the web fonts that styles/tokens.css declares. scripts/subset-fonts.mjs generates the files.

import { readFileSync } from 'node:fs';
import { copyFile } from 'node:fs/promises';
import path from 'node:path';

import { hash } from './bundle.mjs';

/**
 * @typedef {object} Font
 * @property {string} name Base name of the font file and of its `@fontsource-variable` package.
 * @property {string} file Path of the subset in the repository.
 * @property {string} license Path of the license text, which the OFL requires in every copy of the site.
 */

/** @type {Font[]} */
export const fonts = ['inter', 'jetbrains-mono'].map((name) => (
  { name, file: `styles/fonts/${name}.woff2`, license: `styles/fonts/LICENSE-${name}` }
));

/**
 * Returns a font's file name in the site, which contains a content hash.
 * @param {Font} font
 * @returns {string}
 */
const hashedName = ({ name, file }) => `${name}-${hash(readFileSync(file)).slice(0, 16)}.woff2`;

/**
 * Returns the URLs of the fonts, relative to the site's root.
 * @returns {string[]}
 */
export const fontUrls = () => fonts.map((font) => `./${hashedName(font)}`);

/**
 * Copies the fonts and their licenses into the site.
 * @param {string} into The site's folder.
 * @returns {Promise<void>}
 */
export async function writeFonts(into) {
  for (const font of fonts) {
    await copyFile(font.file, `${into}/${hashedName(font)}`);
    await copyFile(font.license, `${into}/${path.basename(font.license)}`);
  }
}

/**
 * Points the font URLs in an inline style sheet at the published files.
 * @param {string} css A style sheet that includes styles/tokens.css.
 * @param {string} toRoot The path from the page to the site's root, such as `./` or `../../`.
 * @returns {string}
 */
export const linkFonts = (css, toRoot) => fonts.reduce((text, font) => text.replace(`fonts/${font.name}.woff2`, toRoot + hashedName(font)), css);

/**
 * Returns the links that preload the fonts. A page of text needs them: it would otherwise reflow just after its first paint.
 * @param {string} toRoot The path from the page to the site's root.
 * @returns {string}
 */
export const preloadFonts = (toRoot) => (
  fonts.map((font) => `<link rel="preload" href="${toRoot}${hashedName(font)}" as="font" crossorigin />`).join('')
);

// Wraps the body of a static page in a document with its styles, its script and its Content Security Policy.

import { readFile } from 'node:fs/promises';

import { bundled, policy, styled, writeHashed } from '../bundle.mjs';
import { linkFonts, preloadFonts } from '../fonts.mjs';

/** @import { StaticPage } from '../prerender.mjs' */
/** @typedef {{ earlyScript: string, kinds: Record<string, { script: string, style: string }> }} Assets */

export const QUESTION_STYLES = ['page', '../styles/stage/members', '../styles/stage/values', 'moment', 'print'];
/** The script and the style sheets in start/ for each kind of page. */
const KINDS = {
  'question': { script: 'faq-player', styles: QUESTION_STYLES },
  'still-question': { script: 'bar', styles: QUESTION_STYLES },
  'list': { script: 'bar', styles: ['page', 'list'] },
  'lesson': { script: 'reader', styles: ['page', 'lesson-page'] },
  'glossary': { script: 'bar', styles: ['page', 'glossary'] },
};

/**
 * Returns the URL of the site's folder, relative to a static page.
 * @param {string} path
 */
export const relativeRoot = (path) => '../'.repeat(path.split('/').length - 1);

/** @param {string} name */
const bundleScript = (name) => bundled({ entryPoints: [`start/${name}.js`], format: 'iife' });

/**
 * Writes the scripts of the static pages into the site, and bundles what the pages contain inline.
 * @param {string} into
 * @returns {Promise<Assets>}
 */
export async function writeAssets(into) {
  const kinds = await Promise.all(Object.entries(KINDS).map(async ([kind, { script, styles }]) => {
    const sheets = await Promise.all(['styles/tokens.css', 'styles/topbar.css', 'styles/site-search.css', ...styles.map((name) => `start/${name}.css`)].map((file) => readFile(file, 'utf8')));
    return [kind, { script: await writeHashed(into, script, 'js', await bundleScript(script)), style: styled(sheets.join('\n')) }];
  }));
  return { earlyScript: await bundleScript('early'), kinds: Object.fromEntries(kinds) };
}

/**
 * @param {StaticPage} page
 * @param {Assets} assets
 * @param {string} head The tags that describe the page.
 * @param {string[][]} prefetched The URL and the destination of each file to load while the page is read: see start/reader.js.
 * @returns {string}
 */
export function htmlDocument({ kind, path, language, body }, { earlyScript, kinds }, head, prefetched) {
  const root = relativeRoot(path);
  const links = prefetched.map(([url, as]) => `<link rel="prefetch" href="${root}${url.slice(2)}" as="${as}" crossorigin />`).join('');
  const rest = `<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
${head}
${preloadFonts(root)}
<script>${earlyScript}</script>
<script src="${root}${kinds[kind].script.slice(2)}" defer></script>
<style>${linkFonts(kinds[kind].style, root)}</style>${links && `\n<template id="ahead">${links}</template>`}
</head>\n<body>\n${body}\n</body>\n</html>\n`;
  return `<!doctype html>\n<html lang="${language}">\n<head>\n<meta charset="utf-8" /><meta http-equiv="Content-Security-Policy" content="${policy(rest)}" />\n${rest}`;
}

// What the pages without a program have in common: head, top bar, theme and policy.

import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';

import { escaped } from '../../start/escaped.js';
import { bundled, pack, policy, styled } from '../bundle.mjs';
import { linkFonts, preloadFonts } from '../fonts.mjs';
import { languages } from '../languages.mjs';
import { head } from './head.mjs';

/** The name of the file of a page in a language: a server answers with the English one if nobody asks for a file. */
export const file = ({ code }) => (code === 'en' ? 'index.html' : `${code}.html`);
/** The end of an address that leads to a page in a language. */
export const end = ({ code }) => (code === 'en' ? '' : `${code}.html`);

/** The address of the program with a query, in a language. `up` leads to the first page. */
export const program = (up, query, { code }) => `${up}?${query}&amp;lang=${code}`;

const logo = `<svg width="22" height="22" viewBox="0 0 22 22" aria-hidden="true"><circle cx="11" cy="11" r="9" fill="none" stroke="var(--ink)" stroke-width="2"/>
<path d="M11 2a9 9 0 0 1 7.8 13.5L11 11z" fill="var(--t3)"/><path d="M18.8 15.5A9 9 0 0 1 3.2 15.5L11 11z" fill="var(--t1)"/></svg>`;

/** Styles and scripts, which many pages have. */
const known = new Map();
function once(name, make) {
  if (!known.has(name)) known.set(name, make());
  return known.get(name);
}
const sheets = (names) => once(names.join(' '), async () => {
  const texts = await Promise.all(['styles/tokens.css', ...names.map((name) => `start/${name}.css`)].map((sheet) => readFile(sheet, 'utf8')));
  return styled(texts.join('\n'));
});
/** Writes a script into the folder of the site, where all pages share it, and returns its name. */
export const script = (name, into) => once(name, async () => {
  const text = await bundled({ entryPoints: [`start/${name}.js`], format: 'iife' });
  const file = `${name}-${createHash('sha256').update(text).digest('hex').slice(0, 16)}.js`;
  await writeFile(`${into}/${file}`, text);
  await pack(`${into}/${file}`);
  return file;
});

/**
 * A page. `path` leads to its folder from the first page of the site (`questions/ports/`), `language` is that of its words, and
 * `body` its HTML below the top bar. `styles` and `runs` name files of start/. `icon` is the link to the icon in index.html.
 * `ahead` has the files that the browser loads for the next page while people read: see start/reader.js.
 */
export async function document({ path, language, title, description, image, site, body, styles, runs, icon, into, ahead = [] }) {
  const up = '../'.repeat(path.split('/').length - 1);
  const paths = Object.fromEntries(languages.map((one) => [one.tag, path + end(one)]));
  const say = (key) => language.texts.get(key);
  const others = languages.filter((one) => one !== language)
    .map((one) => `<a href="${end(one) || './'}" lang="${one.tag}" hreflang="${one.tag}" title="${one.name}">${one.code.toUpperCase()}</a>`);
  const links = ahead.map(([address, as]) => `<link rel="prefetch" href="${up}${address.slice(2)}" as="${as}" crossorigin />`).join('');
  const page = `<!doctype html>
<html lang="${language.tag}">
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
${head({ title, description, path: paths[language.tag], languages: paths, image, site })}
${icon}
${preloadFonts(up)}
<script>${await once('early', () => bundled({ entryPoints: ['start/early.js'], format: 'iife' }))}</script>
<script src="${up}${await script(runs, into)}" defer></script>
<style>${linkFonts(await sheets(styles), up)}</style>${links && `\n<template id="ahead">${links}</template>`}
</head>
<body>
<header class="bar">
<a class="brand" href="${up}">${logo}Quorum</a>
<a href="${up}questions/${end(language)}">${say('question.all')}</a>
<a class="wide" href="${up}">${say('question.course')}</a>
${others.join('')}
<button type="button" id="theme" title="${escaped(say('welcome.theme'))}" aria-label="${escaped(say('welcome.theme'))}"><svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true"><circle cx="8" cy="8" r="6" fill="none" stroke="currentColor" stroke-width="1.5"/><path d="M8 2a6 6 0 0 1 0 12z" fill="currentColor"/></svg></button>
</header>
${body}
</body>
</html>
`;
  const rules = `<meta http-equiv="Content-Security-Policy" content="${policy(page)}" />`;
  return page.replace('<meta charset="utf-8" />', (charset) => charset + rules);
}

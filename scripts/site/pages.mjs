// Writes the static pages that the prerenderer has returned. With the site's URL, it adds link previews, QR codes and a sitemap.

import { writeFile } from 'node:fs/promises';

import { writeInto } from '../bundle.mjs';
import { ofLesson } from '../program.mjs';
import { htmlDocument } from './document.mjs';
import { head, sitemap } from './head.mjs';
import { pageSearchConfig, searchTag } from './search.mjs';

/** @import { StaticPage } from '../prerender.mjs' */

/**
 * Returns a page's URL for printouts, as text and as a QR code.
 * @param {string} url
 */
async function printedUrl(url) {
  const { size, path } = (await import('./code.mjs')).code(url);
  return `<p class="print"><b>Quorum</b> ${url.replace(/^https?:\/\//, '')}</p>
<svg class="print code" viewBox="0 0 ${size} ${size}" shape-rendering="crispEdges" aria-hidden="true"><path d="${path}"/></svg>`;
}

/**
 * Returns the tags that describe a page to search engines and chats, and writes its preview image if the site's URL is known.
 * @param {Omit<StaticPage, 'kind' | 'body'>} page
 * @param {{ into: string, site?: string, titlePrefix?: string }} options
 * @returns {Promise<string>}
 */
export async function describePage({ path, language, translations, title, description, summary, picture }, { into, site, titlePrefix = '' }) {
  const image = site && path.replace(/(?:(\w+)\.html)?$/, (_, code) => (code ? `card-${code}.png` : 'card.png'));
  if (image) await writeInto(into, image, await (await import('./card.mjs')).card({ title, answer: summary, picture, language }));
  return head({ title: titlePrefix + title, description, path, languages: Object.fromEntries(translations), image, site });
}

/**
 * @param {StaticPage[]} pages
 * @param {object} options
 * @param {string} options.into The site's folder.
 * @param {string} [options.site] The site's URL.
 * @param {string} options.tags More tags for the head of every page.
 * @param {import('./document.mjs').Assets} options.assets
 * @param {Manifest} options.program The files of the app.
 * @param {SearchConfig} options.search
 */
export async function writePages(pages, { into, site, tags, assets, program, search }) {
  for (const page of pages) {
    const printed = site && page.body.includes('<!-- URL -->') ? await printedUrl(new URL(page.path, site).href) : '';
    const body = page.body.replace('<!-- URL -->', () => printed) + searchTag(pageSearchConfig(search, page));
    const prefetched = page.kind === 'lesson' ? ofLesson(program, page.language) : [];
    const html = htmlDocument({ ...page, body }, assets, `${await describePage(page, { into, site })}\n${tags}`, prefetched);
    await writeInto(into, page.path.replace(/\/$/, '/index.html'), html);
  }
  if (site) await writeFile(`${into}/sitemap.txt`, sitemap(['', ...pages.map(({ path }) => path)], site));
}

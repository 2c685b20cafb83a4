// Writes the files of the site search: the engine, and an index for each language. start/search/load.js loads them.

import { readFileSync } from 'node:fs';
import path from 'node:path';

import { indexOptions } from '../../start/search/index-options.js';
import { bundled, writeHashed } from '../bundle.mjs';
import { tools } from '../tools.mjs';
import { relativeRoot } from './document.mjs';

/**
 * @typedef {object} SearchSource The content in one language. src/ui/prerender/search.rs describes the fields.
 * @property {string} language
 * @property {SearchLabels} labels
 * @property {SourcePage[]} pages
 */

/** @typedef {{ heading: string, text: string, choices: number, feedback: string, epilogue: string }} SourceSection */
/** @typedef {{ kind: SearchKind, name: string, title: string, summary: string, keywords: string[], minutes: number | null, sections: SourceSection[] }} SourcePage */

/** @type {Record<string, Record<string, string[]>>} Keywords for pages whose source has no field for them, by page and language. */
const EXTRA_KEYWORDS = JSON.parse(readFileSync(new URL('search-keywords.json', import.meta.url), 'utf8'));

/** @param {string[]} texts */
const lines = (...texts) => texts.filter(Boolean).join('\n');

/**
 * Capitalizes a term, unless it is an identifier.
 * @param {string} term
 */
const asHeading = (term) => (/[A-Z]|^(etcd|kube|fsync)/.test(term.split(' ')[0]) ? term : term[0].toUpperCase() + term.slice(1));

/**
 * Returns the documents of a lesson: one for the whole, and one for each step.
 * @param {SourcePage} page
 * @returns {SearchDocument[]}
 */
function lessonDocuments({ kind, name, title, summary, keywords, sections }) {
  const steps = sections.map(({ heading, text, feedback, epilogue }, i) => (
    { kind, name, title, step: i + 1, text: lines(text, epilogue), hidden: lines(heading, feedback) }
  ));
  return [{ kind, name, title, summary, keywords }, ...steps];
}

/**
 * @param {SourcePage} page
 * @returns {SearchDocument[]}
 */
function documentsOf(page) {
  const { kind, name, title, summary, keywords, minutes, sections } = page;
  const headings = lines(...sections.map(({ heading }) => heading));
  const body = lines(...sections.flatMap(({ text, epilogue }) => [text, epilogue]));
  switch (kind) {
    case 'lesson': return lessonDocuments(page);
    case 'puzzle': return [{ kind, name, title, keywords, minutes: minutes ?? undefined, hidden: lines(summary, body) }];
    case 'faq': return [{ kind, name, title, summary, keywords, text: body, hidden: headings }];
    case 'glossary': return [{ kind, name, title: asHeading(title), summary, keywords }];
    default: return [{ kind, name, title, summary, keywords }];
  }
}

/** Bundles the ranking with MiniSearch, whose licence requires its notice in every copy. */
function bundleEngine() {
  const library = path.join(path.dirname(tools.resolve('minisearch')), '../..');
  const licence = readFileSync(path.join(library, 'LICENSE.txt'), 'utf8');
  return bundled({
    stdin: { contents: "import { createSearch } from './start/search/engine.js'; document.currentScript.contents = createSearch;", resolveDir: '.' },
    alias: { minisearch: path.join(library, 'dist/es/index.js') },
    banner: { js: `/* This file contains MiniSearch.\n\n${licence}*/` },
    format: 'iife',
  });
}

/**
 * @param {SearchSource} source
 * @returns {SearchData}
 */
export function buildIndex({ language, pages }) {
  const documents = pages.flatMap((page) => (
    documentsOf({ ...page, keywords: [...page.keywords, ...EXTRA_KEYWORDS[`${page.kind}/${page.name}`]?.[language] ?? []] })
  ));
  const MiniSearch = tools('minisearch');
  const index = new MiniSearch(indexOptions(language));
  index.addAll(documents.map((document, id) => ({ ...document, id, keywords: document.keywords?.join('\n') })));
  for (const document of documents) delete document.hidden;
  return { language, documents, index: index.toJSON() };
}

/**
 * @param {SearchSource[]} sources
 * @param {string} into The site's folder.
 * @returns {Promise<SearchConfig>}
 */
export async function writeSearch(sources, into) {
  /** @type {SearchConfig} */
  const config = { engine: await writeHashed(into, 'search', 'js', await bundleEngine()), languages: {} };
  for (const source of sources) {
    const script = `document.currentScript.contents=${JSON.stringify(buildIndex(source))}`;
    config.languages[source.language] = { index: await writeHashed(into, `search-${source.language}`, 'js', script), labels: source.labels };
  }
  return config;
}

/** @param {SearchConfig} config */
export const searchUrls = ({ engine, languages }) => [engine, ...Object.values(languages).map(({ index }) => index)];

/**
 * Returns the element that tells a page where the search's files are.
 * @param {SearchConfig} config
 */
export const searchTag = (config) => `<script type="application/json" id="site-search-config">${JSON.stringify(config).replaceAll('<', '\\u003c')}</script>`;

/**
 * Returns the configuration of a static page: only its language, with URLs relative to it.
 * @param {SearchConfig} config The configuration of the app, which is in the site's folder.
 * @param {{ path: string, language: string }} page
 * @returns {SearchConfig}
 */
export function pageSearchConfig({ engine, languages }, page) {
  const relative = (/** @type {string} */ url) => relativeRoot(page.path) + path.posix.normalize(url);
  const { index, labels } = languages[page.language];
  return { engine: relative(engine), languages: { [page.language]: { index: relative(index), labels } } };
}

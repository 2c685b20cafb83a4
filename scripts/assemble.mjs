// Turns the output of wasm-bindgen into the site. `make build` and Trunk both end with this step.

import { cp, readFile, writeFile } from 'node:fs/promises';

import { bundled, hash, pack, policy, styled, writeInto } from './bundle.mjs';
import { fontUrls, linkFonts, writeFonts } from './fonts.mjs';
import { inOneFile } from './one-file.mjs';
import { makePackage } from './package.mjs';
import { loadPrerenderer, readContent } from './prerender.mjs';
import { addressesOf, writeProgram } from './program.mjs';
import { publish, published } from './publish.mjs';
import { writeAssets } from './site/document.mjs';
import { address } from './site/head.mjs';
import { describePage, writePages } from './site/pages.mjs';
import { searchTag, searchUrls, writeSearch } from './site/search.mjs';

const LOCAL_BROTLI_QUALITY = 5;
/** The scripts that other pages load from the site. */
const EMBED_SCRIPTS = ['quorum-blocks.js', 'quorum-cluster.js'];

/**
 * Inlines the style sheets and the scripts of index.html.
 * @param {string} source
 * @param {{ program: Manifest, languages: string[], search: SearchConfig }} options
 * @returns {Promise<string>}
 */
async function inlineAssets(source, { program, languages, search }) {
  let page = source;
  const sheets = [...page.matchAll(/<link rel="stylesheet" href="([^"]+)" \/>/g)];
  const styles = await Promise.all(sheets.map(([, sheet]) => readFile(sheet, 'utf8')));
  // The page has its texts in every language, and shows one.
  styles.push(...languages.map((tag) => `html:not(:lang(${tag})) :is(#welcome-bar,#first-frame,#welcome-page,.loading>[role=status]) [lang=${tag}]{display:none}`));
  const style = `<style>${linkFonts(styled(styles.join('\n')), './')}</style>`;
  sheets.forEach(([link], i) => { page = page.replace(link, () => (i === 0 ? style : '')); });
  for (const entry of ['start/head.js', 'start/start.js']) {
    const script = await bundled({ entryPoints: [entry], define: { PROGRAM: JSON.stringify(program) } });
    page = page.replace(`<script src="${entry}"></script>`, () => `<script>${script}</script>`);
  }
  return page
    .replace(/<!-- Trunk [^]*?-->\s*(<link data-trunk[^>]*>)?/, '')
    .replace('<!-- The worker -->', `<link rel="worker" href="${program.worker}" />`)
    .replace('<!-- The search -->', () => searchTag(search))
    .replace(/\n\s+/g, '\n');
}

/**
 * Copies the files that need no processing.
 * @param {string} into
 */
async function copyFiles(into) {
  await makePackage(into);
  await writeFonts(into);
  for (const license of ['LICENSE-MIT', 'LICENSE-APACHE']) await cp(license, `${into}/${license}`);
  await cp('docs/course', `${into}/course`, { recursive: true });
  await cp('start/icon.png', `${into}/icon.png`);
}

/**
 * Builds the site in place.
 * @param {string} folder Contains index.html and the output of wasm-bindgen, and nothing else.
 * @param {boolean} isRelease Whether to compress the files, and to add the single file and the Content Security Policy.
 * @param {boolean} [isPublished] Whether to use Brotli's best quality, which takes half a minute.
 */
export async function assemble(folder, isRelease, isPublished = isRelease) {
  const site = address(process.env.SITE);
  const [template, content] = [await readFile(`${folder}/index.html`, 'utf8'), await readContent()];
  const [title, description, icon] = [/<title>Quorum: (.+?)<\/title>/, /<meta name="description" content="([^"]+)"[^>]*>/, /<link rel="icon"[^>]*>/]
    .map((tag) => /** @type {RegExpExecArray} */ (tag.exec(template)));
  const prerender = await loadPrerenderer(folder);
  const program = await writeProgram(folder);
  const assets = await writeAssets(folder);
  const hashed = [...new Set(Object.values(assets.kinds).map(({ script }) => script)), ...addressesOf(program)];
  /** @type {(paths: string[], quality?: number) => Promise<unknown>} */
  const compress = (paths, quality) => Promise.all(isRelease ? paths.map((path) => pack(`${folder}/${path}`, isPublished ? quality : LOCAL_BROTLI_QUALITY)) : []);
  // Other threads compress while this one prerenders.
  const [, { home, homePicture, pages, previews, preloads, search: searchSources }] = await Promise.all([compress(hashed), prerender(template, content)]);
  program.preloads = preloads;
  const lessons = Object.keys(content).filter((path) => path.endsWith('.md'));
  for (const file of lessons) await publish(file, folder);
  for (const [path, text] of Object.entries(previews)) await writeInto(folder, path, text);
  await copyFiles(folder);
  const search = await writeSearch(searchSources, folder);

  const languages = pages[0].translations.map(([tag]) => tag);
  const tags = await describePage({
    path: '', language: languages[0], translations: [[languages[0], '']], picture: homePicture,
    title: title[1], description: description[1], summary: description[1].split(/(?<=\.) /)[0],
  }, { into: folder, site, titlePrefix: 'Quorum: ' });
  const page = await inlineAssets(home.replace(description[0], '').replace(title[0], () => tags), { program, languages, search });
  if (isRelease) await writeFile(`${folder}/quorum.html`, await inOneFile(page, program, lessons, folder, searchUrls(search)));

  const release = hash(page, JSON.stringify([content, assets, pages, previews])).slice(0, 16);
  const releaseTag = `<meta name="release" content="${release}" />`;
  await writePages(pages, { into: folder, site, tags: icon[0] + releaseTag, assets, program, search });
  const offline = [...hashed, ...searchUrls(search), ...fontUrls(), ...lessons.map((file) => `./${published(file)}?release=${release}`)];
  const define = { RELEASE: JSON.stringify(release), FILES: JSON.stringify(offline) };
  await writeFile(`${folder}/offline.js`, await bundled({ entryPoints: ['start/service-worker.js'], define }));
  // `trunk serve` adds a script that reloads the page after a change, and a policy would block it.
  const policyTag = isRelease ? `<meta http-equiv="Content-Security-Policy" content="${policy(page)}" />` : '';
  await writeFile(`${folder}/index.html`, page.replace('<meta charset="utf-8" />', (charset) => charset + policyTag + releaseTag));

  const html = pages.map(({ path }) => path.replace(/\/$/, '/index.html'));
  // Brotli's best quality would take seconds for the previews, and save 400 bytes of each.
  await Promise.all([compress(['index.html', ...html, ...searchUrls(search), ...EMBED_SCRIPTS]), compress(Object.keys(previews), 9)]);
}

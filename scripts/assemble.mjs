// Puts the page together: esbuild bundles scripts and style sheets, and index.html gets its words, its course and its addresses.

import { cp, mkdir, readFile, readdir, writeFile } from 'node:fs/promises';

import { bundled, hash, minified, pack, policy, styled } from './bundle.mjs';
import { begin, contents, course, faq, list } from './course.mjs';
import { fontUrls, linkFonts, writeFonts } from './fonts.mjs';
import { inEach, languages, say } from './languages.mjs';
import { inOneFile } from './one-file.mjs';
import { makePackage } from './package.mjs';
import { addressesOf, writeProgram } from './program.mjs';
import { publish, published } from './publish.mjs';
import { address } from './site/head.mjs';
import { first, pages } from './site/pages.mjs';

/** The text of the language button on the welcome page: the next language. */
const next = (language) => {
  const { name, code } = languages[(languages.indexOf(language) + 1) % languages.length];
  return `<span title="${name}">${code.toUpperCase()}</span>`;
};

/** The page has its texts in every language. This style hides all languages but one. */
const oneLanguage = languages
  .map(({ tag }) => `html:not(:lang(${tag})) :is(#welcome-bar,#first-frame,#welcome-page,.loading) [lang=${tag}]`).join(',') + '{display:none}';

/** index.html with its styles, its scripts, its words and its course. */
async function welcome(source, addresses, groups, isRelease) {
  let page = source;
  const sheets = [...page.matchAll(/<link rel="stylesheet" href="([^"]+)" \/>/g)];
  const styles = await Promise.all(sheets.map(([, sheet]) => readFile(sheet, 'utf8')));
  const style = `<style>${linkFonts(styled([...styles, oneLanguage].join('\n')), './')}</style>`;
  sheets.forEach(([link], i) => { page = page.replace(link, () => (i === 0 ? style : '')); });
  // `trunk serve` adds scripts with placeholders that it fills in later, so these scripts must not change.
  for (const [, inline] of isRelease ? page.matchAll(/<script>([^]*?)<\/script>/g) : []) {
    const short = await minified('js', inline);
    page = page.replace(inline, () => short);
  }
  const script = await bundled({ entryPoints: ['start/start.js'], define: { PROGRAM: JSON.stringify(addresses) } });
  const questions = await faq();
  const frames = Object.fromEntries(await Promise.all(languages.map(async ({ tag }) => [tag, await readFile(`start/first-frame/${tag}.html`, 'utf8')])));
  return page
    .replace('<script src="start/start.js"></script>', () => `<script>${script}</script>`)
    .replace(/<!-- `trunk` [^]*?-->\s*<link data-trunk[^>]*>/, '')
    .replace('<!-- The languages -->', `<meta name="languages" content="${languages.map(({ tag }) => tag).join(' ')}" />`)
    .replace('<!-- The next language -->', inEach(next))
    .replace('<!-- The program -->', `<link rel="worker" href="${addresses.worker}" />`)
    .replace('<!-- The first lesson -->', () => begin(groups))
    .replace('<!-- The first frame -->', () => inEach(({ tag }) => frames[tag].replace(/^<!--[^]*?-->/, '').replaceAll('>\n<', '><'), 'div'))
    .replace('<!-- The contents -->', () => contents(groups, questions.count))
    .replace('<!-- The FAQ -->', () => questions.html)
    .replace('<!-- The course -->', () => list(groups))
    .replace(/<(\w+)([^<>]*) say="([^"]+)"><\/\1>/g, (_, element, attributes, key) => say(key, {}, element, attributes))
    .replace(/\n\s+/g, '\n');
}

/** Writes the service worker that makes the page available offline. Returns the name of the release. */
async function offline(page, addresses, lessons, into) {
  const texts = await Promise.all(lessons.map((file) => readFile(file, 'utf8')));
  const release = hash(page, ...texts).slice(0, 16);
  const files = [...addresses, ...lessons.map((file) => `./${published(file)}`)];
  const define = { RELEASE: JSON.stringify(release), FILES: JSON.stringify(files) };
  await writeFile(`${into}/offline.js`, await bundled({ entryPoints: ['start/offline.js'], define }));
  return release;
}

/**
 * Writes the page into a folder. `page` is the text of index.html, `program` the folder that wasm-bindgen has written.
 * Without `isRelease`, nothing is compressed, and there is no single file with the whole page. Returns the files of the
 * program: see scripts/program.mjs.
 */
export async function assemble({ page: source, program: compiled, into, isRelease }) {
  await mkdir(into, { recursive: true });
  const [addresses, groups] = [await writeProgram(compiled, into, isRelease), await course()];
  const folders = groups.flatMap((group) => group.lessons.map(({ name }) => `lessons/${name}`));
  const taught = (await Promise.all(folders.map(async (folder) => (await readdir(folder)).map((file) => `${folder}/${file}`)))).flat();
  const asked = (await readdir('questions', { recursive: true })).filter((file) => file.endsWith('.md')).map((file) => `questions/${file}`);
  // Questions are lessons, too.
  const lessons = [...taught, ...asked];
  for (const file of lessons) await publish(file, into);
  await makePackage(into);
  await writeFonts(into);
  for (const license of ['LICENSE-MIT', 'LICENSE-APACHE']) await cp(license, `${into}/${license}`);
  await cp('docs/course', `${into}/course`, { recursive: true });
  await cp('start/icon.png', `${into}/icon.png`);
  const site = address(process.env.SITE);
  const scripts = await pages({ into, isRelease, course: groups, icon: /<link rel="icon"[^>]*>/.exec(source)[0], site, program: addresses });

  const [title, description] = [/<title>Quorum: (.+?)<\/title>/, /<meta name="description" content="([^"]+)"[^>]*>/];
  const tags = await first({ into, site, title: title.exec(source)[1], description: description.exec(source)[1] });
  const named = source.replace(description, '').replace(title, () => tags);
  const page = await welcome(named, addresses, groups, isRelease);
  if (isRelease) await writeFile(`${into}/quorum.html`, await inOneFile(page, addresses, lessons, into));
  const release = await offline(page, [...scripts, ...addressesOf(addresses), ...fontUrls()], lessons, into);
  // `trunk serve` adds a script that reloads the page after a change, and a policy would block it.
  const rules = isRelease ? `<meta http-equiv="Content-Security-Policy" content="${policy(page)}" />` : '';
  const head = `${rules}<meta name="release" content="${release}" />`;
  await writeFile(`${into}/index.html`, page.replace('<meta charset="utf-8" />', (charset) => charset + head));
  if (isRelease) await pack(`${into}/index.html`);
  return addresses;
}

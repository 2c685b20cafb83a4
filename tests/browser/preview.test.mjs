// What a chat, a search engine and a printed page get of the pages with an address of their own.

import assert from 'node:assert/strict';
import { cp, mkdtemp, readFile, readdir, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

import { assemble } from '../../scripts/assemble.mjs';
import { card } from '../../scripts/site/card.mjs';
import { code } from '../../scripts/site/code.mjs';
import { head, sitemap } from '../../scripts/site/head.mjs';
import { cardTools, root, tools } from '../../scripts/tools.mjs';
import { test } from './support.mjs';

const site = 'https://example.org/quorum';
const page = {
  title: 'What does "database space exceeded" mean?',
  description: 'etcd has reached its quota, and takes no more writes.',
  path: 'questions/space/pt.html',
  languages: { en: 'questions/space/', 'pt-BR': 'questions/space/pt.html' },
  image: 'questions/space/card.png',
};
/** What a chat finds in a page. */
async function found(tags) {
  const html = `<!doctype html><html lang="pt-BR"><head>${tags}</head><body></body></html>`;
  return (await tools('open-graph-scraper')({ html })).result;
}

test('a chat finds the title, the description and the picture of a page', async () => {
  const { ogTitle, ogDescription, ogUrl, ogLocale, ogImage, twitterCard } = await found(head({ ...page, site }));
  assert.deepEqual([ogTitle, ogDescription, ogLocale, twitterCard], [page.title, page.description, 'pt_BR', 'summary_large_image']);
  assert.equal(ogUrl, `${site}/questions/space/pt.html`);
  assert.deepEqual(ogImage, [{ url: `${site}/questions/space/card.png`, width: '1200', height: '630', alt: page.title, type: 'png' }]);
});

test('each page of a site with an address has a preview', { tag: '@soak' }, async () => {
  // It assembles the whole site, which takes minutes on a busy machine.
  test.setTimeout(600_000);
  const into = await mkdtemp(path.join(os.tmpdir(), 'quorum-pages-'));
  await cp(path.join(root, 'target/wasm-bindgen/page'), into, { recursive: true });
  await cp(path.join(root, 'index.html'), path.join(into, 'index.html'));
  process.env.SITE = site;
  await assemble(into, false).finally(() => delete process.env.SITE);
  const files = (await readdir(into, { recursive: true })).filter((name) => /^(index|(lessons|questions|glossary)\/.*)\.html$/.test(name));
  const printed = await readFile(path.join(into, 'questions/ports/pt.html'), 'utf8');
  assert.ok(printed.includes('<b>Quorum</b> example.org/quorum/questions/ports/pt.html') && printed.includes('class="print code"'));
  assert.ok(files.length > 120, `${files.length} pages`);
  for (const file of files) {
    const { ogTitle, ogDescription, ogImage } = await found(await readFile(path.join(into, file), 'utf8'));
    assert.ok(ogTitle && ogDescription, file);
    const png = await readFile(path.join(into, ogImage[0].url.replace(`${site}/`, '')));
    assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1200, 630], file);
  }
  const listed = (await readFile(path.join(into, 'sitemap.txt'), 'utf8')).trim().split('\n');
  assert.equal(listed.length, files.length);
  await rm(into, { recursive: true });
});

test('a search engine finds the page in each language', () => {
  const links = [...head({ ...page, site }).matchAll(/<link rel="(\w+)"(?: hreflang="(.+?)")? href="(.+?)"/g)].map(([, ...link]) => link);
  assert.deepEqual(links, [
    ['canonical', undefined, `${site}/questions/space/pt.html`],
    ['alternate', 'en', `${site}/questions/space/`],
    ['alternate', 'pt-BR', `${site}/questions/space/pt.html`],
    ['alternate', 'x-default', `${site}/questions/space/`],
  ]);
  assert.equal(sitemap(['', 'questions/'], `${site}/index.html`), `${site}/\n${site}/questions/\n`);
});

test('without SITE, a page has a title and a description, and no whole address', async () => {
  const tags = head(page);
  const { ogTitle, ogDescription } = await found(tags);
  assert.deepEqual([ogTitle, ogDescription], [page.title, page.description]);
  assert.doesNotMatch(tags, /:\/\/|undefined|<link/);
});

test('a SITE that is no address of a site is refused', () => {
  for (const wrong of ['example.org/quorum', 'localhost:8080', 'file:///srv/quorum/', `${site}/?lesson=keys`]) {
    const says = ({ message }) => message.includes(`SITE=${wrong} `) && message.includes('make build SITE=https://');
    assert.throws(() => head({ ...page, site: wrong }), says);
  }
});

test('a question that does not fit into its picture is named', async () => {
  const title = 'Why? '.repeat(99);
  const drawn = card({ title, answer: 'No.', picture: '<svg/>', language: 'en' });
  await assert.rejects(drawn, ({ message }) => message.includes(title) && message.includes('Shorten'));
});

/** The colours of an SVG, row by row, as resvg draws it. */
function pixels(width, height, content) {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">${content}</svg>`;
  return new (cardTools('@resvg/resvg-js').Resvg)(svg).render().pixels;
}

test('the longest question fits into its picture', async () => {
  const picture = '<svg viewBox="0 0 9 9"><circle class="side-tint" r="99"/><g class="member h2" data-role="leader"><circle class="disc" cx="4.5" cy="4.5" r="3"/></g></svg>';
  const questions = [
    ['en', 'One member is broken, and another one is slow. Do I remove it, or add a new one?', 'Remove it.'],
    ['pt-BR', 'Um membro está com defeito. Devo removê-lo primeiro ou adicionar um novo antes?',
      `${'Primeiro remova o membro que falhou, '.repeat(3)}e só então adicione outro. Depois`],
  ];
  for (const [language, title, answer] of questions) {
    const png = await card({ title, answer, picture, language });
    const colours = pixels(1200, 630, `<image width="1200" height="630" href="data:image/png;base64,${png.toString('base64')}"/>`);
    const at = (x, y) => colours.subarray((y * 1200 + x) * 4, (y * 1200 + x) * 4 + 3).toString('hex');
    const inked = (from, to, top, bottom) => {
      for (let y = top; y < bottom; y++) for (let x = from; x < to; x++) if (at(x, y) !== 'fdfcfa') return true;
      return false;
    };
    assert.ok(inked(64, 560, 60, 120), 'the question begins at the top');
    assert.ok(!inked(560, 600, 0, 530), 'nothing reaches the picture');
    assert.ok(!inked(0, 600, 500, 535), 'nothing reaches the name of Quorum');
    assert.equal(at(900, 300), 'a23b9b', 'the picture has the colour of its term');
  }
});

test('the code of a printed page leads to its address', async () => {
  const address = `${site}/questions/two-of-three-down/pt.html`;
  const { size, path } = code(address);
  const side = (size + 8) * 8;
  const data = pixels(side, side, `<rect width="100%" height="100%" fill="#fff"/><path transform="scale(8) translate(4 4)" d="${path}"/>`);
  const { default: read } = await import(pathToFileURL(tools.resolve('qr/decode.js')));
  assert.equal(read({ width: side, height: side, data }), address);
});

// The web fonts: every kind of page renders with them, they are small, and text does not wait for them.

import assert from 'node:assert/strict';
import { copyFile, mkdtemp, readFile, readdir, rm, stat } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

import { isThere } from '../../scripts/browser.mjs';
import { root } from '../../scripts/tools.mjs';
import { pageTest, test } from './support.mjs';

/** @typedef {import('@playwright/test').Page} Page */

const dist = path.join(root, 'dist');
const faq = 'questions/two-of-three-down/';
const sample = 'Quorum 0123456789 ÀÁÂÃÇÉÊÍÓÔÕÚ àáâãçéêíóôõúü ºª § ± µ · × − – — … “a” ‘b’ ↑ ↓';

/**
 * Returns the fonts that Chromium uses to draw `text`. Installed fonts are all reported as `system`.
 * @param {Page} page
 * @param {string} family A value for `font-family`.
 * @param {string} text
 * @returns {Promise<string[]>}
 */
async function renderedFonts(page, family, text) {
  await page.evaluate(async ([fontFamily, textContent]) => {
    const probe = Object.assign(document.createElement('p'), { id: 'font-probe', textContent });
    probe.style.fontFamily = fontFamily;
    // Layout starts the download, and lays the text out again once the font is there.
    document.body.appendChild(probe).getBoundingClientRect();
    await document.fonts.ready;
    probe.getBoundingClientRect();
  }, [family, text]);
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('DOM.enable');
  await cdp.send('CSS.enable');
  const { root: { nodeId: documentId } } = await cdp.send('DOM.getDocument');
  const { nodeId } = await cdp.send('DOM.querySelector', { nodeId: documentId, selector: '#font-probe' });
  const { fonts } = await cdp.send('CSS.getPlatformFontsForNode', { nodeId });
  await cdp.detach();
  await page.evaluate(() => document.getElementById('font-probe').remove());
  return fonts.map(({ familyName, isCustomFont }) => (isCustomFont ? familyName : 'system'));
}

/**
 * Asserts that the page's body text and monospaced text use the web fonts for every character of the sample.
 * @param {Page} page
 * @returns {Promise<void>}
 */
async function assertWebFonts(page) {
  assert.deepEqual(await renderedFonts(page, 'inherit', sample), ['Inter']);
  assert.deepEqual(await renderedFonts(page, 'var(--mono)', sample), ['JetBrains Mono']);
}

for (const address of ['?workbench', faq, 'lessons/keys/pt.html']) {
  pageTest(`${address} renders with the web fonts`, { address }, assertWebFonts);
}

pageTest('quorum.html contains the web fonts and their licenses', { address: faq }, async (page) => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'quorum-fonts-'));
  await copyFile(path.join(dist, 'quorum.html'), path.join(folder, 'quorum.html'));
  await page.goto(`${pathToFileURL(path.join(folder, 'quorum.html'))}?lesson=keys`);
  await isThere(page);
  await assertWebFonts(page);
  assert.equal((await page.content()).match(/SIL OPEN FONT LICENSE Version 1\.1/g).length, 2);
  await rm(folder, { recursive: true });
});

pageTest('a sandboxed frame loads the web fonts', { address: faq }, async (page) => {
  await page.route('**/host.html', (route) => route.fulfill({
    contentType: 'text/html',
    body: '<!doctype html><html lang="en"><title>A course</title><main><h1>A course</h1>'
      + '<iframe title="Quorum" sandbox="allow-scripts" width="100%" height="500" src="/?lesson=keys&poster"></iframe></main>',
  }));
  await page.goto(new URL('/host.html', page.url()).href);
  const statuses = await page.frameLocator('iframe').locator('#poster').evaluate(() => (
    Promise.all([...document.fonts].map(async (font) => (await font.load()).status))
  ));
  assert.deepEqual(statuses, ['loaded', 'loaded']);
});

pageTest('non-Latin text falls back to a system font', { address: faq }, async (page) => {
  assert.deepEqual(await renderedFonts(page, 'var(--mono)', 'ключ'), ['system']);
});

pageTest('text is painted while the fonts are still loading', { address: faq, alone: true }, async (page) => {
  let release;
  const held = new Promise((done) => { release = done; });
  await page.route(/\.woff2$/, (route) => held.then(() => route.continue()));
  await page.reload({ waitUntil: 'commit' });
  await page.waitForFunction(() => document.fonts.status === 'loading' && performance.getEntriesByName('first-contentful-paint').length > 0);
  assert.deepEqual(await page.evaluate(() => [...document.fonts].map(({ display }) => display)), ['swap', 'swap']);
  release();
  await assertWebFonts(page);
});

pageTest('a page of text preloads the fonts, and loads each only once', { address: faq }, async (page) => {
  await page.evaluate(() => document.fonts.ready);
  const requests = await page.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.woff2')).map(({ initiatorType }) => initiatorType));
  assert.deepEqual(requests, ['link', 'link']);
});

pageTest('a lesson requests no font until its style sheet has loaded', { address: faq }, async (page) => {
  let release;
  const held = new Promise((done) => { release = done; });
  await page.route(/\.css$/, (route) => held.then(() => route.continue()));
  await page.goto(new URL('/?lesson=keys', page.url()).href, { waitUntil: 'commit' });
  await page.locator('#loading:not([hidden])').waitFor({ state: 'attached' });
  const statuses = await page.evaluate(() => {
    document.body.getBoundingClientRect();
    return [...document.fonts].map(({ status }) => status);
  });
  assert.deepEqual(statuses, ['unloaded', 'unloaded']);
  release();
  await isThere(page);
  await assertWebFonts(page);
});

pageTest('the fonts have tabular figures and no ligatures', { address: faq }, async (page) => {
  await assertWebFonts(page);
  const { widths, ligatures } = await page.evaluate(() => {
    const widths = ['1111', '8888'].map((textContent) => {
      const probe = document.body.appendChild(Object.assign(document.createElement('span'), { textContent }));
      probe.style.fontVariantNumeric = 'tabular-nums';
      const { width } = probe.getBoundingClientRect();
      probe.remove();
      return width;
    });
    // A monospaced ligature is as wide as its characters, so only the pixels reveal it.
    const draw = (parts) => {
      const pen = document.createElement('canvas').getContext('2d');
      pen.font = '20px "JetBrains Mono"';
      parts.forEach((part, i) => pen.fillText(part, 12 * i, 30));
      return pen.canvas.toDataURL();
    };
    return { widths, ligatures: ['->', '!=', '==', '--'].filter((text) => draw([text]) !== draw([...text])) };
  });
  assert.equal(widths[0], widths[1]);
  assert.deepEqual(ligatures, []);
});

pageTest('glyph advances are not rounded to whole pixels', { address: faq }, async (page) => {
  await assertWebFonts(page);
  const width = await page.evaluate(() => {
    const probe = document.body.appendChild(Object.assign(document.createElement('span'), { textContent: '0123456789' }));
    probe.style.font = '11px var(--mono)';
    const { width } = probe.getBoundingClientRect();
    probe.remove();
    return width;
  });
  // A character is 0.6 em wide. The stage sizes its labels by that.
  assert.equal(Math.round(width), 66);
});

test('the fonts total at most 32 kB, are cached offline, and come with their licenses', async () => {
  const names = (await readdir(dist)).filter((name) => name.endsWith('.woff2'));
  assert.equal(names.length, 2);
  const serviceWorker = await readFile(path.join(dist, 'offline.js'), 'utf8');
  let bytes = 0;
  for (const name of names) {
    assert.match(name, /-[0-9a-f]{16}\.woff2$/);
    assert.ok(serviceWorker.includes(name), `offline.js does not cache ${name}`);
    assert.match(await readFile(path.join(dist, `LICENSE-${name.replace(/-\w+\.woff2$/, '')}`), 'utf8'), /SIL Open Font License/);
    bytes += (await stat(path.join(dist, name))).size;
  }
  assert.ok(bytes <= 32_000, `The fonts have ${bytes} bytes, and they share the connection with the Wasm module.`);
});

// The files of `make release`, each alone in an empty folder.

import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

import { isThere } from '../../scripts/browser.mjs';
import { writeInto } from '../../scripts/bundle.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { advanceUntil, installClock } from './clock.mjs';
import { emptyFolder, run } from './project.mjs';
import { serveSimply } from './simple-server.mjs';
import { openShare } from './share-dialog.mjs';
import { pageTest, test } from './support.mjs';
import { TOUR } from './tour.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });
const PACKAGE = `quorum-cluster-${JSON.parse(readFileSync(`${root}embed/package.json`)).version}.tgz`;
const NAMES = [PACKAGE, 'quorum-site.zip', 'quorum.html'];
const options = { address: '?poster', alone: true, look: () => {} };
const filesIn = (folder) => readdirSync(folder, { recursive: true }).filter((name) => statSync(path.join(folder, name)).isFile()).toSorted();
const isCompressedCopy = (name) => /\.(br|gz)$/.test(name);

let project;
// One worker runs all these tests, so the release is packed once.
test.describe.configure({ mode: 'default' });
test.beforeAll(async () => {
  project = await emptyFolder();
  symlinkSync(`${root}dist`, `${project}/dist`);
  await writeInto(project, 'release/quorum-cluster-0.0.1.tgz', 'an earlier release');
  await run(process.execPath, [`${root}scripts/release/main.mjs`], { cwd: project });
});
test.afterAll(() => rmSync(project, { recursive: true }));

async function unzip(file, folder) {
  for (const [name, content] of Object.entries(tools('fflate').unzipSync(readFileSync(file)))) await writeInto(folder, name, content);
}

/** Puts a file of the release into an empty folder. An archive is unpacked there, and served under a sub-path. */
async function install(name) {
  const [file, host] = [`${project}/release/${name}`, `${project}/${test.info().testId}`];
  const folder = `${host}/course/quorum`;
  mkdirSync(folder, { recursive: true });
  if (name === 'quorum.html') {
    copyFileSync(file, `${folder}/${name}`);
    return { folder, url: pathToFileURL(`${folder}/${name}`).href };
  }
  await (name === PACKAGE ? run('tar', ['-xzf', file, '-C', folder, '--strip-components', '1']) : unzip(file, folder));
  return { folder, url: `${await serveSimply(host)}course/quorum/` };
}

async function answerQuestion(page) {
  await page.locator('#lesson-next').click();
  await page.locator('#app button.choice').nth(1).click();
  await advanceUntil(page, '[data-testid=reply]');
  await expect(page.locator('#app .member[data-member][data-role=crashed]')).toHaveCount(1);
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  const saved = `${project}/${file.suggestedFilename()}`;
  await file.saveAs(saved);
  return saved;
}

/** In the page: fetches the pages and all that they link to on the same server. Returns the broken links, and the number of URLs. */
async function crawl(pages) {
  const [documents, broken] = [new Map(), []];
  const links = new Map(pages.map((url) => [url, 'the file list']));
  for (const [link, source] of links) {
    const { origin, pathname, search, hash } = new URL(link);
    if (origin !== location.origin) continue;
    if (!documents.has(pathname)) {
      const response = await fetch(pathname);
      const text = await response.text();
      const html = response.headers.get('content-type') === 'text/html' ? text.replaceAll(/<\/?template\b[^>]*>/g, '') : '';
      const page = new DOMParser().parseFromString(html, 'text/html');
      documents.set(pathname, response.ok && page);
      const attributes = [...page.querySelectorAll('[href], [src]')].map((one) => one.getAttribute('href') ?? one.getAttribute('src'));
      // Scripts and styles name the Wasm files and the fonts.
      const hashed = html.match(/(\.\.?\/)+[\w-]+-[0-9a-f]{16}\.\w+/g) ?? [];
      for (const url of [...attributes, ...hashed]) links.set(new URL(url, response.url).href, pathname);
    }
    const [page, isAnchor] = [documents.get(pathname), !search && /^#[\w-]+$/.test(hash)];
    if (!page || (isAnchor && !page.getElementById(hash.slice(1)))) broken.push(`${link} in ${source}`);
  }
  return { broken, count: links.size };
}

test('a release has three files with their checksums, and the single file has at most 6 MB', { tag: '@ci' }, () => {
  expect(filesIn(`${project}/release`)).toEqual(['SHA256SUMS', ...NAMES]);
  const lines = NAMES.map((name) => `${createHash('sha256').update(readFileSync(`${project}/release/${name}`)).digest('hex')}  ${name}\n`);
  expect(readFileSync(`${project}/release/SHA256SUMS`, 'utf8')).toBe(lines.join(''));
  expect(statSync(`${project}/release/quorum.html`).size).toBeLessThanOrEqual(6e6);
});

for (const name of NAMES) {
  pageTest(`${name} runs the tour and a lesson`, options, async (page) => {
    const { url } = await install(name);
    await installClock(page);
    await page.goto(url);
    await isThere(page);
    for (const [step, button] of TOUR) {
      await advanceUntil(page, `.pg:has(.pg-tour[data-step="${step}"]) .suggested[data-press^=${button}]`);
      await page.locator('#app .suggested').click();
    }
    await advanceUntil(page, '.pg-tour[data-step="5"]');
    await page.goto(`${url}?lesson=leader-crashes`);
    await answerQuestion(page);
  });
}

for (const name of NAMES.slice(0, 2)) {
  pageTest(`${name} has every file of the site, and no broken link`, options, async (page) => {
    const { folder, url } = await install(name);
    // The package's command serves the app itself as gzip.
    const expected = filesIn(`${root}dist`).filter((file) => !isCompressedCopy(file) || (name === PACKAGE && /^[^/]+\.gz$/.test(file)));
    expect(filesIn(folder)).toEqual(expected);
    const pages = expected.filter((file) => file.endsWith('.html')).map((file) => url + file);
    await writeInto(folder, 'crawler.html', '<link rel="icon" href="data:,">');
    await page.goto(`${url}crawler.html`);
    const { broken, count } = await page.evaluate(crawl, pages);
    expect(broken).toEqual([]);
    expect(count).toBeGreaterThan(2 * pages.length);
  });

  pageTest(`${name} saves a lesson as a web page and as a SCORM package, and both run`, options, async (page) => {
    const { folder, url } = await install(name);
    await page.goto(`${url}?lesson=leader-crashes`);
    await isThere(page);
    await openShare(page, 'File');
    const webPage = await download(page, 'Save as a web page');
    await openShare(page, 'Embed');
    await unzip(await download(page, 'Export SCORM package'), `${folder}/../scorm`);

    await installClock(page);
    await page.goto(pathToFileURL(webPage).href, { waitUntil: 'commit' });
    await answerQuestion(page);
    const platform = await serveSimply(`${folder}/../scorm`, (request, response) => request.url === '/favicon.ico' && response.writeHead(204).end());
    await page.goto(`${platform}lesson-1.html`);
    await answerQuestion(await (await page.locator('iframe').elementHandle()).contentFrame());
  });
}

// The folder dist/ as site builders publish it.

import assert from 'node:assert/strict';
import { cp, mkdtemp, readFile, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';

import { root } from '../../scripts/tools.mjs';
import { refusesFolders, serveSimply } from './simple-server.mjs';
import { pageTest, test } from './support.mjs';

const dist = path.join(root, 'dist');

pageTest('the page starts on a server that does not know what WebAssembly is', {}, async (page) => {
  await page.goto(`${await serveSimply(dist)}?workbench`);
  await page.locator('.member').first().waitFor();
});

pageTest('on a host that has no page for a folder, links and elements lead to files', { soak: true, address: 'questions/' }, async (page) => {
  const url = await serveSimply(dist, refusesFolders);
  const follow = async (link, to) => {
    await page.locator(link).first().click();
    await page.waitForURL(url + to);
  };
  await page.goto(`${url}index.html`);
  await page.locator('.course:not([hidden])').waitFor();
  await follow('.faq > div a', 'questions/index.html');
  await follow('a[href="why-odd/"]', 'questions/why-odd/index.html');
  await follow('#language', 'questions/why-odd/pt.html');
  await follow('#language', 'questions/why-odd/index.html');
  await follow('.try a:not(.btn)', 'index.html?lesson=*');
  await page.locator('#lesson-next').waitFor();
  await page.goto(`${url}course/index.html`);
  await page.frameLocator('iframe').first().locator('#poster').waitFor();
});

pageTest('on such a host, what Share writes names files', { soak: true, address: 'questions/' }, async (page) => {
  const url = await serveSimply(dist, refusesFolders);
  await page.goto(`${url}index.html?lesson=keys`);
  await page.locator('#lesson-next').waitFor();
  await page.locator('#share').click();
  assert.equal(await page.locator('#share-link').inputValue(), `${url}lessons/keys/index.html`);
});

test('no frame in a manual is wider than its page', async () => {
  for (const name of ['README.md', 'embed/README.md', 'docs/embedding.md', 'docs/hosting.md', 'docs/lessons.md', 'docs/course/index.html']) {
    const frames = (await readFile(path.join(root, name), 'utf8')).match(/<iframe src[^>]*>/g) ?? [];
    for (const frame of frames) assert.match(frame, /width="100%"/, name);
  }
});

test('the program is sent without the names of its functions', { tag: '@ci' }, async () => {
  const names = (await readdir(dist)).filter((one) => one.endsWith('.wasm'));
  assert.ok(names.length > 0);
  for (const name of names) {
    const program = await WebAssembly.compile(await readFile(path.join(dist, name)));
    assert.equal(WebAssembly.Module.customSections(program, 'name').length, 0, name);
  }
});

/**
 * A copy of dist/ as Jekyll and MkDocs leave it: Markdown becomes HTML, some names are left out, and a file that begins
 * with a line of --- loses everything up to the next one.
 */
async function published() {
  const site = await mkdtemp(path.join(os.tmpdir(), 'quorum-site-'));
  await cp(dist, site, { recursive: true });
  for (const name of await readdir(site, { recursive: true })) {
    const file = path.join(site, name);
    if (!(await stat(file).catch(() => null))?.isFile()) continue;
    if (/(^|\/)[._#]|~$/.test(name)) await rm(file);
    else if (/\.(md|markdown)$/.test(name)) await rename(file, file.replace(/\.\w+$/, '.html'));
    else if (/^---\s*\n/.test(await readFile(file, 'latin1'))) {
      await writeFile(file, (await readFile(file, 'utf8')).replace(/^---.*?\n---\s*\n/s, ''));
    }
  }
  return site;
}

pageTest('site builders leave the lessons as they are', { soak: true }, async (page) => {
  const url = await serveSimply(await published());
  for (const lesson of ['keys', 'lessons/keys/en.md', 'course/task.txt']) {
    await page.goto(`${url}?lesson=${lesson}`);
    await page.locator('#lesson-next').waitFor();
  }
});

pageTest('whoever presses a picture after an update is told to reload', {}, async (page) => {
  let isReplaced = false;
  const url = await serveSimply(dist, (request, response) => {
    const isGone = isReplaced && /-[0-9a-f]{16}\./.test(request.url);
    if (isGone) response.writeHead(404).end();
    return isGone;
  });
  await page.goto(`${url}?lesson=keys&poster`);
  await page.locator('#poster').waitFor();
  isReplaced = true;
  await page.locator('#poster').click();
  await page.getByRole('alert').getByText('reload the page').waitFor();
  assert.equal(await page.getByRole('main').count(), 1);
  page.expectedProblems = /404|request failed/;
});

// The page without a network. update.test.mjs deploys new releases.

import assert from 'node:assert/strict';
import path from 'node:path';

import { isThere } from '../../scripts/browser.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { root } from '../../scripts/tools.mjs';
import { refusesFolders, serveSimply } from './simple-server.mjs';
import { accessible, pageTest } from './support.mjs';

/** The page is stored some seconds after the start, when nothing else has to be loaded. Here that is at once. */
const keepsAtOnce = (page) => page.addInitScript(() => {
  const usual = setTimeout;
  window.setTimeout = (act, ms, ...more) => usual(act, ms === 10_000 ? 0 : ms, ...more);
});

const heading = (page) => page.locator('#app .lesson-text h1').textContent();

pageTest('after one visit the page works without a network', { alone: true, previews: true, look: () => {} }, async (page) => {
  const site = await serve();
  site.server.unref();
  await keepsAtOnce(page);
  await page.goto(`${site.url}?workbench`);
  await page.locator('.member').first().waitFor();
  await page.evaluate(() => navigator.serviceWorker.ready);
  await page.goto(`${site.url}questions/two-of-three-down/`);

  await page.context().setOffline(true);
  // A question that was read is there again.
  await page.goto('about:blank');
  await page.goto(`${site.url}questions/two-of-three-down/`);
  await page.getByRole('button', { name: 'Watch' }).click();
  await page.getByRole('button', { name: 'Pause' }).waitFor();
  await page.goto(`${site.url}?lesson=keys`);
  await isThere(page);
  await page.getByRole('button', { name: 'Workbench' }).click();
  await page.keyboard.press('/');
  await page.locator('#console-line').waitFor();
  // The pages of lessons are not stored, but the lessons are.
  await page.goto(`${site.url}lessons/leader-crashes/pt.html`);
  await isThere(page);
  assert.equal(await page.title(), 'O líder cai, 1 de 3');
  await accessible(page);
  // Other folders are no lessons.
  for (const folder of ['course', 'lessons']) await assert.rejects(page.goto(`${site.url}${folder}/`), /ERR_/);
  assert.equal(page.problems.splice(0).length, 2);
});

for (const hasFolders of [true, false]) {
  const name = `index.html opens without a network, from a host ${hasFolders ? 'with' : 'without'} pages for folders`;
  pageTest(name, { address: 'questions/', alone: true, soak: hasFolders }, async (page) => {
    let answers = true;
    const url = await serveSimply(path.join(root, 'dist'), (request, response) => (
      answers ? !hasFolders && refusesFolders(request, response) : response.destroy()
    ));
    await keepsAtOnce(page);
    await page.goto(`${url}index.html?lesson=keys`);
    await page.evaluate(() => navigator.serviceWorker.ready);
    await page.goto(`${url}questions/why-odd/${hasFolders ? '' : 'index.html'}`);

    answers = false;
    await page.goto(`${url}questions/why-odd/index.html`);
    await page.getByRole('button', { name: 'Watch' }).waitFor();
    await page.goto(`${url}lessons/keys/index.html`);
    assert.equal(page.url(), `${url}index.html?lesson=keys`);
    assert.ok(await heading(page));
    await page.goto(`${url}index.html?lesson=leader-crashes`);
    assert.equal(await heading(page), 'One member is the leader');
  });
}

pageTest('whoever comes back is led to a login or to a new address, and still has the page without a network', { soak: true, alone: true }, async (page) => {
  // Where the page leads now, if anywhere; and whether the server answers at all.
  const site = { leads: undefined, answers: true };
  const url = await serveSimply(path.join(root, 'dist'), (request, response) => {
    const { pathname, search } = new URL(request.url, 'http://localhost');
    if (!site.answers) {
      response.destroy();
      return true;
    }
    if (pathname === '/' && site.leads) {
      response.writeHead(302, { location: `${site.leads}${search}` }).end();
      return true;
    }
    if (pathname !== '/login') return false;
    response.setHeader('content-type', 'text/html').end('<!doctype html><html lang="en"><title>Login</title><main><h1>Who are you?</h1></main>');
    return true;
  });
  await keepsAtOnce(page);
  await page.goto(`${url}?workbench`);
  await page.locator('.member').first().waitFor();
  await page.evaluate(() => navigator.serviceWorker.ready);

  site.leads = '/login';
  await page.goto(`${url}?lesson=keys`);
  await page.getByText('Who are you?').waitFor();
  assert.equal(new URL(page.url()).search, '?lesson=keys');

  site.answers = false;
  await page.goto(`${url}?lesson=keys`);
  assert.ok(await heading(page));
  page.expectedProblems = /ERR_|request failed/;
});

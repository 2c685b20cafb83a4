// Deployments of a new release, on a host with the cache headers of GitHub Pages.

import assert from 'node:assert/strict';

import { isThere } from '../../scripts/browser.mjs';
import { installWorker, NEW_HEADING, newRelease, OLD_HEADING, oldRelease, pagesHost } from './pages-host.mjs';
import { pageTest } from './support.mjs';

async function heading(page) {
  await isThere(page);
  return page.locator('.lesson-text h1').textContent();
}

const storedReleases = (page) => page.evaluate(async () => (await caches.keys()).map((name) => name.split(' ').at(-1)));
const options = { address: '?poster', alone: true, previews: true };
const ignoreNetworkErrors = (page) => { page.expectedProblems = /ERR_|404|request failed/; };

pageTest('a reload after an update shows the new lesson text, although the old one is in the HTTP cache', options, async (page) => {
  const host = await pagesHost();
  await page.addInitScript(() => Object.defineProperty(navigator, 'serviceWorker', { value: undefined }));
  await page.goto(`${host.url}?lesson=keys`);
  assert.equal(await heading(page), OLD_HEADING);
  host.deploy();
  await page.reload();
  assert.equal(await heading(page), NEW_HEADING);
  await page.goto(`${host.url}?lesson=one-member`);
  await isThere(page);
  await page.locator('#lesson').selectOption({ index: 0 });
  await page.getByRole('heading', { name: NEW_HEADING }).waitFor();
});

pageTest('an offline reload works during and after an update, with one whole release', options, async (page) => {
  const host = await pagesHost();
  await page.goto(`${host.url}?lesson=keys`);
  await isThere(page);
  assert.equal(await installWorker(page), 'activated');

  host.deploy();
  host.refuses = /incident-/;
  await page.reload();
  assert.equal(await heading(page), NEW_HEADING);
  await installWorker(page);
  const cdp = await page.context().newCDPSession(page);
  const reloadOffline = async () => {
    host.isOnline = false;
    await cdp.send('Network.clearBrowserCache');
    await page.reload();
    const text = await heading(page);
    host.isOnline = true;
    return [text, await page.locator('meta[name=release]').getAttribute('content')];
  };
  assert.deepEqual(await reloadOffline(), [OLD_HEADING, oldRelease], 'the new release is not stored completely');

  host.refuses = /^$/;
  assert.equal(await installWorker(page), 'activated');
  assert.deepEqual(await reloadOffline(), [NEW_HEADING, newRelease]);
  assert.deepEqual(await storedReleases(page), [newRelease]);
  ignoreNetworkErrors(page);
});

for (const [name, query, act] of [
  ['the playground', '', async (page) => {
    await page.locator('#app [data-press=crash]').click();
    await page.locator('#app .member[data-role=crashed]').waitFor();
    await page.locator('#share').click();
  }],
  ['the workbench', '?workbench&at=3', async (page) => {
    await page.keyboard.press('2');
    await page.keyboard.press('c');
    await page.locator('#language').click();
  }],
  ['a lesson', '?lesson=leader-crashes&step=1', async (page) => {
    await page.getByRole('button', { name: /^Step 3/ }).click();
    await page.locator('#language').click();
  }],
]) {
  pageTest(`when a chunk has disappeared, ${name} offers a reload that keeps the run`, options, async (page) => {
    const host = await pagesHost();
    await page.addInitScript(() => Object.defineProperty(navigator, 'serviceWorker', { value: undefined }));
    await page.goto(host.url + query);
    await isThere(page);
    host.deploy();
    await act(page);
    const reload = page.getByRole('button', { name: 'Reload and keep this run' });
    await reload.waitFor();
    const state = async () => [
      await page.locator('#app .member[data-role=crashed]').evaluateAll((all) => all.map((one) => one.dataset.member)),
      await page.locator('.lesson-text h1').allTextContents(),
    ];
    const before = await state();
    assert.ok(before[0].length > 0 || before[1][0] === 'Your turn', `${before}`);
    await reload.click();
    await page.locator(`meta[name=release][content="${newRelease}"]`).waitFor({ state: 'attached' });
    await isThere(page);
    assert.deepEqual(await state(), before);
    ignoreNetworkErrors(page);
  });
}

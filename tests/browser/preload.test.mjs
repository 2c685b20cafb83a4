// The files that start/start.js preloads are used, however late the app starts.

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

/** Runs in the page. Makes the server seem far, so that preloading begins at once, and records the URLs that the app fetches to start. */
function instrument() {
  performance.getEntriesByType = () => [{ requestStart: 5, responseEnd: 500 }];
  const [load, urls] = [window.fetch, []];
  window.fetch = (url, ...rest) => {
    urls.push(new URL(url, location.href).href);
    return load(url, ...rest);
  };
  addEventListener('quorum-ready', () => { window.fetched = [...urls]; }, { once: true });
}

async function expectPreloadsUsed(page, address) {
  await page.addInitScript(instrument);
  await page.goto(new URL(address, page.url()).href, { waitUntil: 'commit' });
  await isThere(page);
  const [script, ...modules] = await page.locator('link[rel=preload]').evaluateAll((all) => all.map(({ href }) => href));
  expect(script).toMatch(/\/script-\w+\.js$/);
  expect(modules[0]).toMatch(/\/program-\w+\.wasm$/);
  expect(modules.length === 1, 'only the playground starts without a chunk').toBe(['./', '?playground'].includes(address));
  expect(await page.evaluate(() => window.fetched)).toEqual(expect.arrayContaining(modules));
  // A request that doesn't match its preload would add a second entry.
  for (const file of [script, ...modules]) {
    await expect.poll(() => page.evaluate((name) => performance.getEntriesByName(name).map(({ initiatorType }) => initiatorType), file)).toEqual(['link']);
  }
}

for (const address of ['./', '?lesson=keys&lang=pt', '?workbench', '?show=console']) {
  pageTest(`${address} uses each preloaded file and requests it once`, { address: '?poster' }, (page) => expectPreloadsUsed(page, address));
}

pageTest('the preloaded files are still used after the browser has warned about them', { address: '?poster', soak: true }, async (page) => {
  const warned = page.waitForEvent('console', (message) => message.text().includes('preloaded'));
  await page.route(/\/script-\w+\.js$/, (route) => warned.then(() => route.continue()));
  await expectPreloadsUsed(page, '?playground');
});

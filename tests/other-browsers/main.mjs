// Takes the tour in Firefox and in WebKit, the engine of Safari. Chromium has tests of its own: tests/browser.
// scripts/install/other-browsers installs both from Debian's packages.
//
//   node tests/other-browsers/main.mjs [BROWSER [MINUTES [FOLDER]]]   repeats the tour in one browser, with the site in FOLDER

import { serve } from '../../scripts/static-server.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { describePage, recordErrors } from './diagnostics.mjs';
import { tour } from './tour.mjs';
import { webkit } from './webkit.mjs';

/** Firefox, which Puppeteer drives. Playwright sends commands that Firefox ESR doesn't have. */
async function firefox() {
  const browser = await tools('puppeteer-core').launch({ browser: 'firefox', executablePath: process.env.FIREFOX || '/usr/bin/firefox-esr' });
  const page = await browser.newPage();
  await Promise.all([page.setViewport({ width: 1280, height: 720 }), page.emulateLocale('en-US')]);
  return {
    open: (address) => page.goto(address),
    evaluate: (expression) => page.evaluate(expression),
    close: () => browser.close(),
  };
}

const [only, minutes = '0', folder = `${root}dist`] = process.argv.slice(2);
const browsers = [firefox, webkit].filter(({ name }) => !only || name === only);
if (browsers.length === 0 || !(minutes >= 0)) {
  console.error('Usage: node tests/other-browsers/main.mjs [firefox|webkit [MINUTES [FOLDER]]]');
  process.exit(2);
}
const site = await serve(folder);
recordErrors(site.server, folder);
let failed = false;
do {
  for (const start of browsers) {
    const begun = Date.now();
    const browser = await start();
    try {
      await tour(browser, site.url);
      console.log(`${start.name}: all works, in ${Math.round((Date.now() - begun) / 1_000)} s`);
    } catch (error) {
      failed = true;
      const state = await describePage(browser).catch(() => 'The page does not respond.');
      console.error(`${start.name}: ${error.message}\n${state}\n${browser.diagnose?.() ?? ''}`);
    } finally {
      await browser.close();
    }
  }
} while (process.uptime() < minutes * 60);
process.exit(Number(failed));

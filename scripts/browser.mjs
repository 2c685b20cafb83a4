// Starts headless Chromium and opens the built page: used by scripts/shoot.mjs and the browser tests.

import { readFileSync } from 'node:fs';

import { findBrowser } from './find-browser.mjs';
import { tools } from './tools.mjs';

const { chromium } = tools('playwright-core');

/** The source of axe, which finds accessibility problems in a page. */
export const axeSource = () => readFileSync(tools.resolve('axe-core/axe.min.js'), 'utf8');

/** Matches once the program has drawn the page, nothing covers it any more, and no button has to wait for a chunk. */
const drawn = 'html[data-settled] > body:not(:has(> #loading)) > #app > :not([aria-busy])';

/**
 * Chromium's warning that the app hasn't started a few seconds after the load event. It depends on the machine's speed and ignores a fake
 * clock, so tests/browser/preload.test.mjs checks instead that each of these files is used.
 */
const LATE_PRELOAD = /^The resource \S+\.(wasm|js) was preloaded using link preload but not used within a few seconds/;

/** The flags that Chromium is started with. */
export const flags = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export function launch(...more) {
  return chromium.launch({ executablePath: findBrowser(), headless: true, args: [...flags, ...more] });
}

/**
 * Opens the page at `url` in a fresh profile, and waits until what the address asks for is there.
 *
 * `options` are Playwright's context options, those of `show`, and `first`: a function that runs in each page before everything else.
 */
export async function open(browser, url, { width = 1440, height = 900, first = () => {}, theme, parts, ...others } = {}) {
  const context = await browser.newContext({ viewport: { width, height }, ...others });
  await context.addInitScript(first);
  return show(context, url, { width, height, theme, parts });
}

/**
 * Opens the page at `url` as a new tab, and waits until what the address asks for is there.
 *
 * `options`: `width` and `height` of the window in CSS pixels (1440 × 900), `theme` ('light' or 'dark', what the system prefers),
 * `parts` (what an earlier visit has left open of the workbench: 'left', 'log',
 * 'inspector').
 *
 * The page that is returned carries `problems`: everything that it wrote to the console as a warning or an error, except `LATE_PRELOAD`,
 * every exception that it did not catch and every request that failed, from its first moment on.
 */
export async function show(context, url, { width = 1440, height = 900, theme = 'light', parts = [] } = {}) {
  // Long enough for a busy machine.
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  await page.setViewportSize({ width, height });
  await page.emulateMedia({ colorScheme: theme });
  await page.addInitScript((parts) => {
    // A frame in a sandbox has no storage.
    try {
      for (const name of parts) if (!localStorage.getItem(`quorum.${name}`)) localStorage.setItem(`quorum.${name}`, 'open');
    } catch {}
  }, parts);
  page.problems = [];
  page.on('console', (message) => {
    if (LATE_PRELOAD.test(message.text())) return;
    if (['error', 'warning'].includes(message.type())) page.problems.push(`console.${message.type()}: ${message.text()}`);
  });
  page.on('pageerror', (error) => page.problems.push(`not caught: ${error.message}`));
  page.on('requestfailed', (request) => {
    // A page or frame that is replaced cancels its pending requests. An HTTP error is reported on the console.
    const isGivenUp = request.failure()?.errorText === 'net::ERR_ABORTED';
    if (!isGivenUp) page.problems.push(`request failed: ${request.url()}`);
  });
  await page.goto(url);
  await page.locator(`#poster, ${drawn}, main.page`).first().waitFor();
  return page;
}

/** Waits until the program has drawn the page. */
export async function isThere(page) {
  await page.locator(drawn).first().waitFor();
}

/** Tells a page that its tab is in the background, or in front again. */
export async function hide(page, hidden = true) {
  await page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    Object.defineProperty(document, 'visibilityState', { value: value ? 'hidden' : 'visible', configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, hidden);
}

/**
 * Makes `host` a page with the page at `url` in a frame of 800 × 500, so far down that nobody sees it. Returns the frame
 * once the cluster is there.
 */
export async function embed(host, url) {
  // From the same site, or the browser itself would not draw the frame.
  await host.route('**/host.html', (route) => route.fulfill({
    contentType: 'text/html',
    body: '<!doctype html><html lang="en"><title>Host</title><main><h1>A course</h1><div style="height:5000px"></div>'
      + `<iframe title="Quorum" width="800" height="500" src="${url}"></iframe></main>`,
  }));
  await host.goto(new URL('host.html', url).href);
  const frame = host.frameLocator('iframe');
  await frame.locator('.member').first().waitFor({ state: 'attached' });
  return frame;
}

/** Lets a client send fifty writes a second, at this step of the speed. */
export async function underWrites(page, speed) {
  await page.locator('.vitals[data-leader]').waitFor();
  await page.locator('#network').click();
  const inspector = page.locator('.inspector');
  await inspector.getByRole('button', { name: 'New client…' }).click();
  await page.getByLabel('requests per second').fill('50');
  await page.getByLabel('% reads').fill('0');
  await inspector.getByRole('button', { name: 'Send continuously' }).click();
  await page.getByLabel('Speed', { exact: true }).selectOption(String(speed));
  await page.keyboard.press('Escape');
}

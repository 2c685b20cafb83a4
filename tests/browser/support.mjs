// What the browser tests share: a browser that has the program compiled already, and a fresh page for each test.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { axeSource, launch, open, show } from '../../scripts/browser.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { delayFiles, delayPage, delayTest } from './late.mjs';

/** The browser optimises a function of the program only when it has run for long: most tests end before that pays. */
const optimisesLate = '--js-flags=--wasm-tiering-budget=1000000000';
/** Tabs of one profile share a process, and in it the compiled program. */
const sharesProcess = '--process-per-site';

/**
 * The profiles of a browser. Tests that want the same of it share one, which has a tab of its own that keeps the program compiled.
 * A page opens in a third of the time then.
 */
class Profiles {
  #known = new Map();
  /** The contexts in which a test has opened the single file. */
  #withFileStorage = new Set();

  constructor(site, browser) {
    Object.assign(this, { site, browser });
  }

  /** The profile for these options of Playwright's, without anything that an earlier test has left. */
  async fresh(options) {
    const name = JSON.stringify(options);
    if (!this.#known.has(name)) this.#known.set(name, await this.#make(options));
    const { context, keeper } = this.#known.get(name);
    for (const page of context.pages()) if (page !== keeper) await page.close();
    await context.clearCookies();
    await keeper.evaluate(() => localStorage.clear());
    if (this.#withFileStorage.delete(context)) await clearFileStorage(context);
    return context;
  }

  async #make(options) {
    const context = await this.browser.newContext(options);
    await context.addInitScript(first);
    context.on('page', (page) => page.on('framenavigated', (frame) => {
      if (/^file:.*\.html/.test(frame.url())) this.#withFileStorage.add(context);
    }));
    // A service worker would outlive the test.
    await context.addInitScript(() => {
      Object.defineProperty(navigator, 'serviceWorker', { value: undefined });
    });
    const keeper = await context.newPage();
    await keeper.route('**/keeper', (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html><title>Keeper</title>' }));
    await keeper.goto(`${this.site.url}keeper`);
    const program = readdirSync(`${root}/dist`).filter((name) => name.endsWith('.wasm'));
    await keeper.evaluate(async (files) => {
      window.program = await Promise.all(files.map((address) => WebAssembly.compileStreaming(fetch(address))));
    }, program);
    return { context, keeper };
  }
}

/** Clears the storage that all `file:` URLs share. */
async function clearFileStorage(context) {
  const page = await context.newPage();
  await page.goto(pathToFileURL(`${root}tests/routes.txt`).href);
  await page.evaluate(() => localStorage.clear());
  await page.close();
}

export const test = tools('@playwright/test').test.extend({
  /** What an earlier visit has left open of the workbench: see `leftOpen`. */
  parts: [[], { option: true }],
  profiles: [async ({}, use) => {
    const [site, browser] = [await serve(), await launch(optimisesLate, sharesProcess)];
    delayFiles(site.server);
    await use(new Profiles(site, browser));
    await browser.close();
    site.server.close();
  }, { scope: 'worker' }],
});

/**
 * The kinds of elements that axe has seen: by width, theme and language, by what they are, and by what they are in.
 */
const seen = new Set();

/** The kinds of elements that the page shows and that axe has not seen; the page keeps its elements by their kinds. */
async function news(page) {
  const kinds = await page.evaluate(() => {
    const { lang, dataset } = document.documentElement;
    const about = `${innerWidth} ${dataset.theme} ${matchMedia('(prefers-color-scheme: dark)').matches} ${lang}`;
    const kind = (one) => [one.tagName, ...[...one.attributes]
      .filter(({ name }) => /^(class|role|aria-.*|type|disabled|open|hidden|tabindex|data-role|data-state)$/.test(name))
      .map(({ name, value }) => `${name}=${/^aria-(?!hidden|pressed|expanded|selected|current|invalid)/.test(name) ? '' : value}`)].join(' ');
    window.elementsByKind = { [about]: [document] };
    for (const one of document.querySelectorAll('body *')) {
      (window.elementsByKind[`${about} ${kind(one.parentElement)} > ${kind(one)}`.replaceAll('\n', ' ')] ??= []).push(one);
    }
    return Object.keys(window.elementsByKind);
  });
  const found = kinds.filter((kind) => !seen.has(kind));
  found.forEach((kind) => seen.add(kind));
  return found;
}

/**
 * The accessibility problems that axe finds in what the page shows now: one line per rule and element. All of axe's
 * rules count, its best practices too. It checks what it has not seen yet, and the whole page once for each width,
 * theme and language: it needs a second for a page, and most tests end alike.
 */
async function findings(page) {
  const kinds = await news(page);
  if (kinds.length === 0) return [];
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axeSource());
  const { violations } = await page.evaluate(async (kinds) => {
    // In the middle of a fade, text has less contrast than at its end. So fades end now, and new ones take no time.
    const finishFades = () => document.getAnimations().filter((one) => one instanceof CSSAnimation || one instanceof CSSTransition).forEach((one) => one.finish());
    const instant = new CSSStyleSheet();
    instant.replaceSync('*, ::before, ::after { animation-duration: 0s !important; transition-duration: 0s !important }');
    document.adoptedStyleSheets.push(instant);
    finishFades();
    const include = kinds.flatMap((kind) => window.elementsByKind[kind]).filter((one) => one.isConnected);
    const results = await window.axe.run({ include }, { resultTypes: ['violations'], iframes: false });
    document.adoptedStyleSheets.pop();
    finishFades();
    return results;
  }, kinds);
  return violations.flatMap(({ id, help, nodes }) =>
    nodes.map((node) => `${id}: ${help}: ${node.target.join(' ')}: ${node.failureSummary.split('\n').slice(1).join('; ')}`));
}

/** Fails if axe finds a problem in what the page shows now. */
export async function accessible(page) {
  assert.deepEqual(await findings(page), [], 'axe finds nothing');
}

/** The same when the system prefers light pages, and when it prefers dark ones. */
export async function accessibleInBothThemes(page) {
  await accessible(page);
  await page.emulateMedia({ colorScheme: 'dark' });
  await accessible(page);
  await page.emulateMedia({ colorScheme: 'light' });
}

/**
 * When rendering takes longer than 16 ms, Yew lets the browser do something else before it goes on, so what is on the
 * page would depend on the machine. This stops the clock while Yew renders.
 */
function drawsAtOnce() {
  const clock = Date.now;
  let now;
  Date.now = () => {
    if (now === undefined) {
      now = clock();
      queueMicrotask(() => { now = undefined; });
    }
    return now;
  };
}

/** A preview has the same texts and labels as the app, so after a navigation a locator could find either, or both. */
function withoutPreviews() {
  const load = window.fetch;
  window.fetch = (url, ...rest) => (String(url).startsWith('previews/') ? Promise.resolve(new Response()) : load(url, ...rest));
}

/** What runs in each page before everything else. */
const first = `(${drawsAtOnce})();${delayPage}`;

/** Resolves when the whole page is drawn. */
const drawn = (page) => page.evaluate(() => new Promise((done) => {
  setTimeout(() => setTimeout(() => setTimeout(done)));
})).catch(() => {}); // The page is gone, or another one is on its way.

/** Makes functions of an object resolve only when the page that `pageOf` returns is completely drawn. */
function untilDrawn(object, names, pageOf) {
  for (const name of names) {
    const act = object[name];
    object[name] = async function (...args) {
      const result = await act.apply(this, args);
      await drawn(pageOf(this));
      return result;
    };
  }
}

let locatorsWait = false;

/** Makes the actions of a test resolve only when the whole page is drawn. */
function actsUntilDrawn(page) {
  untilDrawn(page.keyboard, ['press', 'type'], () => page);
  untilDrawn(page.mouse, ['click', 'up'], () => page);
  untilDrawn(page.touchscreen, ['tap'], () => page);
  if (locatorsWait) return;
  locatorsWait = true; // All pages have the same class of locators.
  const acts = ['check', 'click', 'fill', 'press', 'selectOption', 'setInputFiles', 'tap'];
  untilDrawn(Object.getPrototypeOf(page.locator('html')), acts, (locator) => locator.page());
}

/**
 * A test of the built page: `body` receives the opened page.
 *
 * `options` are those of `show` in scripts/browser.mjs, and Playwright's context options; and `address`, what follows the page's address
 * (the workbench); `paused`, whether the run waits at its first moment, since a test that pauses it stops wherever the machine has got to;
 * `look`, how the page is looked at in the end (`accessible`); `alone`, whether the test wants a profile that no other test has;
 * `previews`, whether the pages that the test opens later show their previews while they load;
 * `main`, whether it covers a main path, so that `make test` runs it and not only CI;
 * `soak`, whether it takes long or repeats another one, so that only `make soak` runs it;
 * `release`, whether it repeats a long walk with another seed or language, so that only `scripts/test release` runs it.
 * The test fails when `body` throws, when the page wrote a warning or an error to the console, and when axe finds
 * something wrong with the page as `body` leaves it, as far as that shows anything new (`accessible(page)` looks in between).
 * A test that makes requests fail sets `page.expectedProblems` to a pattern, which also covers errors that arrive after `body` has returned.
 */
export function pageTest(name, { paused = false, address = '?workbench', look = accessible, alone = false, previews = false, main = false, soak = false, release = false, ...options }, body) {
  const [level] = Object.entries({ release, soak, main, ci: true }).find(([, applies]) => applies);
  test(name, { tag: `@${level}` }, async ({ profiles, parts: left }, info) => {
    const { width, height, theme, parts = left, ...context } = options;
    const shown = { width, height, theme, parts };
    const url = profiles.site.url + address + (paused ? '&play=no' : '');
    const page = alone
      ? await open(profiles.browser, url, { first, ...shown, ...context })
      : await show(await profiles.fresh(context), url, shown);
    // Shorter than the test's timeout, so that the error names the call and there is time for a screenshot.
    page.setDefaultTimeout(100_000);
    if (!previews) await page.addInitScript(withoutPreviews);
    await delayTest(page);
    actsUntilDrawn(page);
    try {
      await body(page);
      if (!page.isClosed()) await look(page);
      assert.deepEqual(page.problems.filter((problem) => !page.expectedProblems?.test(problem)), [], 'the page complained on its console');
    } catch (error) {
      await page.screenshot({ path: info.outputPath('failure.png') }).catch(() => {});
      if (page.problems.length > 0) console.log(`On the console: ${page.problems.join('; ')}`);
      throw error;
    } finally {
      await (alone ? page.context() : page).close();
    }
  });
}

/** Opens the crash dialog, as a panic does. It runs in the page. */
export const crashApp = () => dispatchEvent(new ErrorEvent('error', { error: new WebAssembly.RuntimeError('unreachable') }));

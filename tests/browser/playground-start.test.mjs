// The playground right after its start, while the whole style sheet and the later chunks are still on their way.

import { readdirSync, readFileSync } from 'node:fs';

import { root, tools } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });
const WHOLE_SHEET = /style-\w+\.css$/;
const options = { address: '?poster', look: () => {} };
const sizes = [{ width: 1440, height: 820 }, { width: 390, height: 664, hasTouch: true }];
const press = (page, name) => page.locator(`#app [data-press=${name}]`).click();

async function start(page, query = '') {
  await page.goto(new URL(`./${query}`, page.url()).href, { waitUntil: 'commit' });
  await expect(page.locator('body:not(:has(#loading)) #app .member')).toHaveCount(5);
}

/** In the page: lists the elements whose style changes when `css` is added, each with a property that changes. */
function restyledBy(css) {
  const elements = [...document.querySelectorAll('body, #welcome-bar *, #app, #app *')];
  const styles = () => elements.map((element) => {
    const style = getComputedStyle(element);
    return [...style].filter((name) => !name.startsWith('--')).map((name) => `${name}: ${style.getPropertyValue(name)}`);
  });
  const [before, sheet] = [styles(), new CSSStyleSheet()];
  sheet.replaceSync(css);
  document.adoptedStyleSheets.push(sheet);
  const changes = styles().map((after, i) => after.find((line, k) => line !== before[i][k]));
  document.adoptedStyleSheets.pop();
  return [...new Set(elements.flatMap((element, i) => (changes[i] ? `${element.tagName}.${element.classList} ${changes[i]}` : [])))];
}

for (const [query, size] of [['', sizes[0]], ['', sizes[1]], ['?playground&speed=wrong', { width: 800, height: 500 }], ['', { width: 2560, height: 1440 }]]) {
  pageTest(`/${query} looks the same without the whole style sheet, ${size.width} px wide`, { ...options, ...size }, async (page) => {
    const css = readFileSync(`${root}dist/${readdirSync(`${root}dist`).find((name) => WHOLE_SHEET.test(name))}`, 'utf8');
    const looksTheSame = async () => expect(await page.evaluate(restyledBy, css), 'see styles/playground/index.css').toEqual([]);
    const held = [];
    await page.route(WHOLE_SHEET, (route) => held.push(route));
    await installClock(page);
    await start(page, query);
    await looksTheSame();
    if (query) await page.locator('.address-note button').click();
    await press(page, 'write-a');
    await advance(page, 2_500);
    await looksTheSame();
    await press(page, 'network');
    await press(page, 'crash');
    await advanceUntil(page, '.member[data-role=candidate]');
    await page.locator('#app .pg-client.first [aria-expanded]').dispatchEvent('click');
    await page.locator('#app .member').first().dispatchEvent('click');
    await expect(page.locator('.chunk-note'), 'the card waits for its styles').toBeVisible();
    await looksTheSame();
    await held[0].continue();
    await expect(page.locator('.chunk-note')).toHaveCount(0);
  });
}

pageTest('a style sheet that failed to load is requested again', options, async (page) => {
  await page.route(WHOLE_SHEET, (route) => route.abort());
  await start(page);
  await page.locator('#share').click();
  await expect(page.locator('.chunk-note')).toContainText('Could not load');
  await page.unroute(WHOLE_SHEET);
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('#share-link')).toBeVisible();
  await expect(page.locator('link[rel=stylesheet][href*=style-]')).toHaveCount(1);
  page.expectedProblems = /ERR_FAILED|request failed/;
});

for (const size of sizes) {
  pageTest(`the first frame already has the status line, ${size.width} px wide`, { ...options, ...size }, async (page) => {
    await page.route(/\.wasm$/, () => {});
    await page.goto(new URL('./', page.url()).href, { waitUntil: 'commit' });
    const sentence = page.locator('#first-frame .pg-status:visible [data-tone]');
    await expect(sentence).toContainText('leader');
    const text = await sentence.textContent();
    await page.unroute(/\.wasm$/);
    await start(page);
    await expect(page.getByTestId('status')).toHaveText(text);
  });
}

/** In the page: makes Yew yield whenever it may, as on a slow device, and records the visible members after each change of the DOM. */
function recordVisibleMembers() {
  let now = Date.now();
  Date.now = () => now += document.getElementById('loading') ? 20 : 0;
  window.visibleMembers = new Set();
  new MutationObserver(() => {
    if (!document.querySelector('#app > *')) return;
    window.visibleMembers.add([...document.querySelectorAll('.member')].filter((one) => one.checkVisibility({ opacityProperty: true })).length);
  }).observe(document, { childList: true, subtree: true });
}

for (const [query, size] of [['', sizes[0]], ['', sizes[1]], ['?playground', sizes[0]]]) {
  pageTest(`the cluster of /${query} stays visible while the app replaces the first frame, ${size.width} px wide`, { ...options, ...size }, async (page) => {
    await page.addInitScript(recordVisibleMembers);
    await installClock(page);
    await start(page, query);
    await expect(page.locator('#first-frame')).toHaveCount(0);
    expect(await page.evaluate(() => [...window.visibleMembers])).toEqual([5]);
  });
}

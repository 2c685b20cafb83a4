// The playground right after its start, while the later chunks are still on their way.

import { tools } from '../../scripts/tools.mjs';
import { advanceUntil, installClock } from './clock.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });
const options = { address: '?poster', look: () => {} };
const sizes = [{ width: 1440, height: 820 }, { width: 390, height: 664, hasTouch: true }];
const press = (page, name) => page.locator(`#app [data-press=${name}]`).click();

async function start(page, query = '') {
  await page.goto(new URL(`./${query}`, page.url()).href, { waitUntil: 'commit' });
  await expect(page.locator('body:not(:has(#loading)) #app .member')).toHaveCount(5);
}

for (const [failure, answer] of [
  ['a lost connection', (route) => route.abort()],
  ['a server error', (route) => route.fulfill({ status: 503 })],
  ['a login page', (route) => route.fulfill({ body: '<h1>Log in</h1>' })],
]) {
  pageTest(`the playground runs without its cards after ${failure}, and a retry opens the card`, options, async (page) => {
    page.expectedProblems = /ERR_|request failed|503|CompileError/;
    await page.route(/shared-/, answer);
    await installClock(page);
    await start(page);
    await press(page, 'write-a');
    await advanceUntil(page, '.pg-response', 'OK');
    await page.locator('#app .member').first().dispatchEvent('click');
    await expect(page.locator('.chunk-note')).toContainText('Could not load');
    await page.unroute(/shared-/);
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(page.locator('#app .detail-card')).toBeVisible();
    await expect(page.locator('.chunk-note')).toHaveCount(0);
    await expect(page.locator('#app .request-row').first()).toContainText('name = ann Committed');
  });
}

for (const [query, file] of [['', /style-/], ['', /program-/], ['?workbench', /shared-/]]) {
  pageTest(`if /${query} can't start without ${file}, it offers a retry that resumes the run`, options, async (page) => {
    page.expectedProblems = /ERR_|request failed/;
    await start(page, query);
    await page.locator('#app .power').first().click();
    await page.route(file, (route) => route.abort());
    await page.reload();
    await expect(page.locator('#loading > [role=alert]')).toContainText('Could not load Quorum');
    await page.unroute(file);
    await expect(page.getByRole('button', { name: 'Try again' })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.locator('#app .member[data-role=crashed]')).toHaveCount(1);
  });
}

pageTest('a link that loses its fragment while the app loads still opens the workbench', options, async (page) => {
  await page.route(/program-/, async (route) => {
    await page.evaluate(() => history.replaceState(null, '', './'));
    await route.continue();
  });
  await start(page, '#r=A');
  await expect(page.locator('#new-cluster')).toBeVisible();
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

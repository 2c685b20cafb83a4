// The attributes `script` and `scenario` of <quorum-cluster>. Tests without `hasApp` use a stub instead of the app.

import { tools } from '../../scripts/tools.mjs';
import { appIn, ELEMENT_TAG, NOTES, openNotes, SCRIPT } from './notes-site.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

const openElement = (page, attributes, options) => openNotes(page, `<quorum-cluster ${attributes}></quorum-cluster>`, { head: ELEMENT_TAG, ...options });
const frameUrl = async (page) => new URL(await page.locator('iframe').getAttribute('src'));
const heightOf = async (page, selector = 'quorum-cluster') => (await page.locator(selector).boundingBox()).height;

/** Makes the stub ask for a height, and returns the heights that the element and its iframe then have. */
async function askForHeight(page, height) {
  await expect.poll(() => page.evaluate(() => Boolean(document.querySelector('quorum-cluster').shadowRoot?.firstChild?.contentWindow.post))).toBe(true);
  await page.locator('quorum-cluster').evaluate((element, wanted) => new Promise((resolve) => {
    element.addEventListener('height', () => resolve(), { once: true });
    element.shadowRoot.firstChild.contentWindow.post({ event: 'height', height: wanted });
  }), height);
  return [await heightOf(page), await heightOf(page, 'iframe')];
}

pageTest('script and scenario open the playground, and any text survives the URL', NOTES, async (page) => {
  await openElement(page, 'scenario="figure-7"');
  expect((await frameUrl(page)).search).toMatch(/scenario=figure-7.*playground=/);
  await page.locator('quorum-cluster').evaluate((element) => {
    element.removeAttribute('scenario');
    element.setAttribute('script', '\n # 100% & 😀 \ud83d\r\nput a "#+"');
  });
  const { searchParams, hash } = await frameUrl(page);
  expect([...searchParams.keys()]).toEqual(['playground', 'host']);
  expect(hash).toBe(`#s=${encodeURIComponent('\n # 100% & 😀 \uFFFD\r\nput a "#+"')}`);
});

for (const attribute of ['script="a"', 'scenario="figure-7"']) {
  pageTest(`with ${attribute}, the element grows and shrinks to the app's height`, NOTES, async (page) => {
    await openElement(page, attribute);
    expect(await heightOf(page)).toBe(400);
    for (const height of [1_300, 90, 412]) expect(await askForHeight(page, height)).toEqual([height, height]);
    expect(await askForHeight(page, 0)).toEqual([412, 412]);
  });
}

pageTest("the page's own height takes precedence over a script's", NOTES, async (page) => {
  await openElement(page, 'script="a" style="height: 300px"');
  for (const height of [700, 90]) expect(await askForHeight(page, height)).toEqual([300, 300]);
});

pageTest('without a script, the element keeps its ratio and only grows', NOTES, async (page) => {
  await openElement(page, 'playground');
  expect(await askForHeight(page, 90)).toEqual([390, 390]);
  expect(await askForHeight(page, 500)).toEqual([500, 500]);
  expect(await askForHeight(page, 400)).toEqual([500, 500]);
});

pageTest('a script is higher on a phone than in a text column, and an error is lower', NOTES, async (page) => {
  await openElement(page, `script="${SCRIPT}"`, { hasApp: true });
  await expect(appIn(page).locator('#app #scenario-next')).toBeVisible();
  await page.setViewportSize({ width: 390, height: 800 });
  await expect.poll(() => heightOf(page)).toBeGreaterThan(450);
  await page.setViewportSize({ width: 800, height: 800 });
  await expect.poll(() => heightOf(page)).toBeLessThan(450);

  const error = page.locator('quorum-cluster').evaluate((element) => new Promise((resolve) => {
    element.addEventListener('error', ({ detail }) => resolve(detail.message));
    element.setAttribute('script', 'start 3 members\ncrash leader');
  }));
  expect(await error).toContain('wait until leader');
  await expect.poll(() => heightOf(page)).toBeLessThan(300);
});

pageTest('Full screen fills the screen with the embed', NOTES, async (page) => {
  await openElement(page, `script="${SCRIPT}"`, { hasApp: true });
  await appIn(page).getByRole('button', { name: 'Full screen' }).click();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement?.localName)).toBe('quorum-cluster');
  await expect.poll(() => page.locator('iframe').boundingBox()).toEqual({ x: 0, y: 0, ...page.viewportSize() });
});

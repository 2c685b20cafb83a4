// The handover from prerendered markup (the playground's first frame, or a preview) to the app, while both are in the document.

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { accessible, pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });
const options = { address: '?poster', previews: true };
const staticButton = (page, name) => page.locator(`:is(#first-frame, #preview) [data-press=${name}]:visible`);

/** Opens a page without its Wasm files. Returns a function that releases them. */
async function openPrerendered(page, query) {
  let release;
  const released = new Promise((done) => { release = done; });
  await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
  await page.goto(new URL(`./${query}`, page.url()).href);
  await expect(page.locator(':is(#first-frame, #preview) main:visible')).toHaveCount(1);
  return release;
}

/** In the page: makes Yew yield whenever it may, as on a slow device, and counts the exposed main landmarks after each change of the DOM. */
function recordLandmarks() {
  let now = Date.now();
  Date.now = () => now += document.getElementById('loading') ? 20 : 0;
  window.landmarkCounts = new Set();
  const isExposed = (one) => one.checkVisibility({ visibilityProperty: true }) && !one.closest('[inert]');
  new MutationObserver(() => window.landmarkCounts.add([...document.querySelectorAll('main')].filter(isExposed).length))
    .observe(document, { attributes: true, childList: true, subtree: true });
}

for (const query of ['', '?playground', '?lesson=leader-crashes', '?workbench']) {
  pageTest(`/${query} has one main landmark throughout the handover`, options, async (page) => {
    const release = await openPrerendered(page, query);
    await page.evaluate(recordLandmarks);
    release();
    await isThere(page);
    expect(await page.evaluate(() => [...window.landmarkCounts])).toEqual([1]);
  });
}

const devices = {
  mouse: { down: (button) => button.hover().then(() => button.page().mouse.down()), up: (page) => page.mouse.up() },
  'space bar': { down: (button) => button.focus().then(() => button.page().keyboard.down('Space')), up: (page) => page.keyboard.up('Space') },
};

/** Opens a page, and holds a prerendered button down until the app is ready. */
async function holdWhileLoading(page, query, name, device) {
  const release = await openPrerendered(page, query);
  await device.down(staticButton(page, name));
  release();
  await expect(page.locator('html[data-settled] #app .member')).not.toHaveCount(0);
}

for (const [name, device] of Object.entries(devices)) {
  pageTest(`Write, held with the ${name} during the handover, writes once`, options, async (page) => {
    await holdWhileLoading(page, '', 'write-a', device);
    await accessible(page);
    await device.up(page);
    await isThere(page);
    await expect(page.locator('#app .request-row code')).toHaveText(['name = ann', 'name = joe']);
    await expect(page.locator('#app [data-press=write-a]')).toBeFocused();
  });

  pageTest(`Next, held with the ${name} during the handover, focuses the question`, options, async (page) => {
    await holdWhileLoading(page, '?lesson=leader-crashes', 'next', device);
    await accessible(page);
    await device.up(page);
    await isThere(page);
    await expect(page.locator('#lesson-question')).toBeFocused();
  });
}

pageTest('a press that ends outside its button does nothing, and the app takes over', options, async (page) => {
  await holdWhileLoading(page, '', 'write-a', devices.mouse);
  await page.mouse.move(-10, -10);
  await page.mouse.up();
  await isThere(page);
  await expect(page.locator('#app .request-row code')).toHaveText(['name = joe']);
});

// Chromium keeps a button :active for a moment after a tap.
pageTest('the app takes over when a button stops being active without an event', options, async (page) => {
  const release = await openPrerendered(page, '?lesson=leader-crashes');
  const session = await page.context().newCDPSession(page);
  const { root } = await session.send('DOM.getDocument');
  const { nodeId } = await session.send('DOM.querySelector', { nodeId: root.nodeId, selector: '#preview [data-press=next]' });
  await session.send('CSS.enable');
  await session.send('CSS.forcePseudoState', { nodeId, forcedPseudoClasses: ['active'] });
  release();
  await expect(page.locator('html[data-settled] #app .member')).not.toHaveCount(0);
  await expect(page.locator('#preview')).toHaveCount(1);
  await session.send('CSS.forcePseudoState', { nodeId, forcedPseudoClasses: [] });
  await expect(page.locator('#preview')).toHaveCount(0);
});

pageTest('a language chosen during the handover applies to the app', options, async (page) => {
  const release = await openPrerendered(page, '');
  await page.evaluate(() => addEventListener('quorum-ready', () => queueMicrotask(() => document.getElementById('language').click())));
  release();
  await isThere(page);
  await expect(page.locator('#app [data-press=crash]')).toHaveText('Derrubar o líder');
});

pageTest('a lesson that opens at a question focuses it', options, async (page) => {
  (await openPrerendered(page, '?lesson=leader-crashes&step=2'))();
  await isThere(page);
  await expect(page.locator('#lesson-question')).toBeFocused();
});

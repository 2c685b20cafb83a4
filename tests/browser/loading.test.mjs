// The preview that precedes the app, and buttons that are pressed in it.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

import { isThere } from '../../scripts/browser.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { lessonNames, questionNames } from './content.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

/** The tests start on a page that loads no Wasm. */
const start = { address: '?poster', previews: true };
const phone = { width: 390, height: 664, hasTouch: true };

/** Holds back files, by default the Wasm module, until the returned function is called. */
async function withhold(page, files = '**/*.wasm') {
  let release;
  const released = new Promise((done) => { release = done; });
  await page.unroute(files);
  await page.route(files, async (route) => {
    await released;
    await route.continue();
  });
  return release;
}

/** Opens a preview. Returns a function that lets the app load, and waits until it has taken over. */
async function preview(page, query) {
  const release = await withhold(page);
  await page.goto(new URL(`?${query}`, page.url()).href);
  await page.locator('#preview .page').waitFor();
  return async () => {
    release();
    await isThere(page);
  };
}

/** Opens a lesson in a frame. The host connects when the test calls `connect()`, and collects events in `events`. */
async function framed(page, query) {
  const release = await withhold(page);
  const script = `window.events = [];
    window.connect = () => frames[0].postMessage({ quorum: 1, id: 0, method: 'connect' }, '*');
    onmessage = ({ data }) => /^(step|answer)$/.test(data.event) && events.push(data.event + ' ' + (data.step ?? data.right));`;
  await page.route('**/host.html', (route) => route.fulfill({
    contentType: 'text/html',
    body: `<!doctype html><html lang="en"><title>Host</title><script>${script}</script>
      <main><h1>A course</h1><iframe title="Quorum" width="900" height="600" src="./?${query}"></iframe></main>`,
  }));
  await page.goto(new URL('host.html', page.url()).href);
  return [page.frameLocator('iframe'), release];
}

const button = (page, name) => page.locator('#preview').getByRole('button', { name, exact: name === 'Next' });
const heading = (page) => page.locator('.lesson-text h1').textContent();
const showsLoading = (page) => page.locator('#loading > [role=status] h1').evaluate((note) => getComputedStyle(note).opacity === '1');

/** Returns the text and the box of everything that must not move. */
const boxes = (page, container) => page.locator(container).evaluate(async (within) => {
  await document.fonts.ready;
  const selector = '.topbar > *, .say > :not(.visually-hidden), .paste > *, footer .btn, .topbar .btn, .lesson-text, .lesson-text :is(h1, p, li, table, .choice), .lesson-foot, .lesson-picture, .stage, .transport';
  return [...within.querySelectorAll(selector)].map((one) => {
    const { x, y, width, height } = one.getBoundingClientRect();
    return [one.matches('h1, p, .choice') ? one.textContent : one.classList[0], ...[x, y, width, height].map(Math.round)];
  });
});

pageTest('Next, pressed twice before the app has loaded, shows that it is loading and acts once', { ...start, ...phone }, async (page) => {
  const load = await preview(page, 'lesson=leader-crashes');
  assert.equal(await showsLoading(page), false);
  await page.getByRole('progressbar', { name: 'Loading Quorum…', exact: true }).waitFor();
  await button(page, 'Next').tap();
  await button(page, 'Next').tap();
  assert.equal(await button(page, 'Next').getAttribute('aria-busy'), 'true');
  assert.deepEqual([await showsLoading(page), await heading(page)], [true, 'One member is the leader']);
  await accessibleInBothThemes(page);
  await load();
  assert.equal(await heading(page), 'What if it crashes?');
  assert.equal(await page.locator('button.choice').count(), 3, 'the question is still open');
  assert.equal(await page.evaluate(() => localStorage.getItem('quorum.lessons')), 'leader-crashes:2');
});

pageTest('the latest early answer counts, at the previewed step, even if another tab has gone on', start, async (page) => {
  const load = await preview(page, 'lesson=leader-crashes');
  await load();
  await page.locator('#lesson-next').click();
  await page.evaluate(() => sessionStorage.clear());
  const reload = await preview(page, 'lesson=leader-crashes');
  for (const name of ['elect a new', 'lowest number']) await button(page, name).click();
  await page.evaluate(() => localStorage.setItem('quorum.lessons', 'leader-crashes:3'));
  await reload();
  assert.equal(await heading(page), 'What if it crashes?');
  assert.match(await page.locator('.chosen').textContent(), /lowest number/);
});

pageTest('a host that connects late gets the step, and then the early answer', start, async (page) => {
  const [frame, release] = await framed(page, 'lesson=leader-crashes&step=2&alone=marked');
  await frame.locator('#preview').getByText('Only your first answer is graded.').waitFor();
  await button(frame, 'lowest number').click();
  release();
  await isThere(frame);
  await page.evaluate(() => window.connect());
  await page.waitForFunction(() => window.events.length >= 2);
  assert.deepEqual(await page.evaluate(() => window.events), ['step 2', 'answer false']);
});

pageTest('the preview shows the step of the URL, or else of the stored progress', start, async (page) => {
  await page.route('**/*.wasm', () => {});
  for (const [stored, query, expected] of [
    ['keys:2 leader-crashes:3', '', 'Your turn'],
    ['leader-crashes:3', '&step=2&lang=pt', 'E se ele cair?'],
    ['leader-crashes:done', '&step=0', 'One member is the leader'],
    ['', '&step=1.5', 'One member is the leader'],
    ['', '&step=99', 'Summary'],
  ]) {
    await page.evaluate((progress) => localStorage.setItem('quorum.lessons', progress), stored);
    await page.goto(new URL(`?lesson=leader-crashes${query}`, page.url()).href);
    assert.equal(await heading(page), expected);
  }
  page.problems.length = 0; // The module never arrives.
});

pageTest('a button that is down while the app loads acts once', start, async (page) => {
  const release = await withhold(page);
  await page.goto(new URL('?lesson=leader-crashes', page.url()).href);
  await button(page, 'Next').hover();
  await page.mouse.down();
  release();
  await page.locator('#app .member').first().waitFor();
  await page.mouse.up();
  await isThere(page);
  assert.equal(await heading(page), 'What if it crashes?');
});

pageTest('the app takes over the focus and the scroll position', { ...start, width: 320, height: 480 }, async (page) => {
  const load = await preview(page, 'lesson=keys');
  await button(page, 'Next').focus();
  await page.locator('.lesson-text').evaluate((text) => text.scrollTo(0, 50));
  await load();
  assert.equal(await page.locator('.lesson-text').evaluate((text) => text.scrollTop), 50);
  assert.equal(await page.evaluate(() => document.activeElement.id), 'lesson-next');
});

pageTest('a poster leads to the preview, with the focus on Next', { soak: true, ...start }, async (page) => {
  const [frame, release] = await framed(page, 'lesson=leader-crashes&poster');
  await frame.locator('#poster').press('Enter');
  await button(frame, 'Next').waitFor();
  await page.keyboard.press('Enter');
  release();
  await isThere(frame);
  assert.equal(await frame.locator(':focus').getAttribute('id'), 'lesson-question');
});

for (const query of ['lesson=no-way', 'workbench']) {
  pageTest(`a failure to load is reported above the preview: ${query}`, { ...start, ...phone }, async (page) => {
    await page.evaluate(() => localStorage.clear());
    await page.route('**/*.wasm', (route) => route.abort());
    await page.goto(new URL(`?${query}`, page.url()).href);
    const message = page.locator('#loading > [role=alert]').filter({ hasText: 'Could not load' });
    await message.waitFor();
    const [bar, below] = await Promise.all([message.boundingBox(), page.locator('#preview .page').boundingBox()]);
    assert.ok(bar.y + bar.height <= below.y);
    page.problems.length = 0; // The request that failed is what is tested.
  });
}

pageTest('without a preview, the page says that it is loading, and the app starts', start, async (page) => {
  const release = await withhold(page);
  await page.route('**/previews/**', (route) => route.fulfill({ contentType: 'text/html', body: 'A login' }));
  await page.goto(new URL('?lesson=keys', page.url()).href);
  await page.locator('#preview').waitFor({ state: 'detached' });
  assert.equal(await showsLoading(page), true);
  release();
  await isThere(page);
  assert.equal(await heading(page), 'Where Kubernetes keeps its state');
});

for (const [owner, scores, query] of [['the browser', 'keys:.11.', ''], ['an LMS', '', '&alone=marked']]) {
  pageTest(`the end of a lesson has no preview with a score of 0 if ${owner} stores the answers`, start, async (page) => {
    await page.evaluate((text) => localStorage.setItem('quorum.scores', text), scores);
    await preview(page, `lesson=keys&step=4${query}`);
    await page.goto(new URL(`?lesson=keys&step=5${query}`, page.url()).href);
    await expect(page.locator('#preview')).toHaveCount(0);
    await expect.poll(() => showsLoading(page)).toBe(true);
  });
}

for (const [query, size] of [
  ['lesson=keys&step=5', { width: 1280, height: 720 }],
  ['lesson=leader-crashes', { width: 1366, height: 641 }],
  ['lesson=leader-crashes&step=2&lang=pt', phone],
  ['lesson=keys', phone],
  ['lesson=you-are-infra3&lang=pt', phone],
  ['workbench', { width: 1440, height: 900 }],
  ['workbench', { width: 850, height: 700 }],
  ['proofs', { width: 1280, height: 720 }],
]) {
  pageTest(`nothing moves when the app takes over: ${query} at ${size.width}x${size.height}`, { ...start, ...size }, async (page) => {
    const releaseRing = await withhold(page, '**/previews/ring-*');
    const load = await preview(page, `${query}&play=no`);
    const before = await boxes(page, '#preview');
    await page.evaluate(async () => {
      for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
      window.layoutShift = 0;
      new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => { window.layoutShift += value; })).observe({ type: 'layout-shift' });
    });
    releaseRing();
    await load();
    assert.equal(await page.evaluate(() => window.layoutShift), 0);
    assert.ok(before.length > 4);
    assert.deepEqual(await boxes(page, '#app'), before);
  });
}

/** One test for all lessons would exceed the timeout. */
const shards = [0, 1, 2, 3];
for (const [shard, lang, size] of shards.flatMap((one) => [[one, 'en', { width: 1280, height: 720 }], [one, 'pt', phone]])) {
  pageTest(`nothing moves in the first step or at the end of any lesson: ${lang}, shard ${shard}`, { soak: true, ...start, ...size }, async (page) => {
    const names = [...lessonNames, ...questionNames.map((name) => `questions/${name}`)].filter((_, i) => i % shards.length === shard);
    for (const [i, name] of names.entries()) {
      const text = await readFile(`${root}/${name.includes('/') ? '' : 'lessons/'}${name}/en.md`, 'utf8');
      const step = (i + Number(lang === 'en')) % 2 ? text.match(/^## /gm).length + 1 : 1;
      await page.goto(new URL(start.address, page.url()).href);
      await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
      const load = await preview(page, `lesson=${name}&lang=${lang}&step=${step}&play=no`);
      const before = await boxes(page, '#preview');
      await load();
      assert.deepEqual(await boxes(page, '#app'), before, `${name}, step ${step}`);
    }
  });
}

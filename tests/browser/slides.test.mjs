// Embeds in a reveal.js deck: the presenter's keys, hidden slides and prepared runs.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';

import { listen } from '../../scripts/server/files.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { openShare } from './share-dialog.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

/** The deck is not Quorum's page, so axe doesn't check it. */
const DECK = { address: '?poster', width: 1280, height: 720, look: () => {} };
const SNIPPET = /## Iframes and the element on slides.*?```js\n(.*?)```/s.exec(readFileSync(`${root}/docs/embedding.md`, 'utf8'))[1];
const SIZE = 'style="width: 1200px; height: 680px; max-width: none; max-height: none"';
const LEADER = '.stage .member[data-role=leader]';

const element = (_, query) => `<quorum-cluster ${query.replaceAll('&', ' ')} ${SIZE}></quorum-cluster>`;
const iframe = (home, query) => `<iframe class="quorum" src="${home}?${query}" ${SIZE}></iframe>`;
const KINDS = {
  'same-origin element': { tag: element },
  'cross-origin element': { tag: element, isCrossOrigin: true },
  'same-origin iframe': { tag: iframe },
  'cross-origin iframe with the documented script': { tag: iframe, isCrossOrigin: true, script: SNIPPET },
};

/** Opens a host page, and returns the frame of each embed once it shows the app or a poster. */
async function openHost(page, { isCrossOrigin }, markup) {
  const home = new URL('./', page.url()).href;
  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
    <script type="module" src="${home}quorum-cluster.js"></script>${markup(home)}`;
  await installClock(page);
  if (isCrossOrigin) {
    const server = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(body));
    page.once('close', () => server.close());
    await page.goto(`http://localhost:${await listen(server, '127.0.0.1', 0)}/`);
  } else {
    await page.route('**/deck.html', (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.goto(`${home}deck.html`);
  }
  await advance(page, 2_000);
  const frames = await Promise.all((await page.locator('iframe').elementHandles()).map((one) => one.contentFrame()));
  for (const frame of frames) {
    // A hidden iframe is never painted, so it starts after a timeout.
    await expect(async () => {
      await advance(frame, 500);
      expect(await frame.locator('html[data-settled], #poster').count()).toBe(1);
    }).toPass({ intervals: [100] });
  }
  return frames;
}

/** Opens a deck with a title slide, a slide for each query, and two more, so that a key that acts twice shows. */
const openDeck = (page, kind, queries, transition = 'none') => openHost(page, kind, (home) => `
  <style>${readFileSync(tools.resolve('reveal.js/reveal.css'))}</style>
  <div class="reveal"><div class="slides">
    ${['Raft', ...queries.map((query) => kind.tag(home, query)), 'Summary', 'Questions'].map((slide, i) => `<section id="s${i}">${slide}</section>`).join('')}
  </div></div>
  <script src="data:text/javascript;base64,${readFileSync(tools.resolve('reveal.js'), 'base64')}"></script>
  <script>
    Reveal.initialize({ transition: '${transition}', width: 1280, height: 720, margin: 0, controls: false });
    ${kind.script ?? ''}
    window.keys = [];
    addEventListener('keydown', ({ key, isTrusted }) => isTrusted || keys.push(key));
  </script>`);

const forwarded = (page) => expect.poll(() => page.evaluate(() => window.keys));

async function turn(page, key, slide) {
  await page.keyboard.press(key);
  await expect(page.locator('section.present')).toHaveId(`s${slide}`);
}

for (const [name, kind] of Object.entries(KINDS)) {
  pageTest(`a clicker changes slides after a click in each embed: ${name}`, { ...DECK, main: name === 'cross-origin element' }, async (page) => {
    const [playground, panels, lesson] = await openDeck(page, kind, ['playground&play=no', 'show=console', 'lesson=choosing-a-leader']);
    await turn(page, 'PageDown', 1);
    const clicks = [
      [playground, ['[data-press=network]', 'input[type=text]', '[type=range]']],
      [panels, ['label[for=through]', '#console-line']],
      [lesson, ['.choice', '#help']],
    ];
    for (const [i, [frame, selectors]] of clicks.entries()) {
      for (const selector of selectors) {
        const values = () => frame.locator('input, select').evaluateAll((all) => all.map(({ value }) => value));
        await frame.locator(`#app ${selector}`).first().click();
        if (selector === '#help') await expect(frame.locator('dialog.help')).toBeVisible();
        const before = await values();
        const goesBack = selector === selectors[0];
        await turn(page, goesBack ? 'PageUp' : 'PageDown', goesBack ? i : i + 2);
        await expect(frame.locator('html')).toHaveAttribute('data-concealed');
        await expect.poll(() => frame.evaluate(() => document.hasFocus())).toBe(false);
        await turn(page, goesBack ? 'PageDown' : 'PageUp', i + 1);
        expect(await values()).toEqual(before);
      }
      await turn(page, 'PageDown', i + 2);
    }
    await forwarded(page).toHaveLength(7);
  });

  for (const transition of ['none', 'fade', 'slide']) {
    pageTest(`an embed plays only on the current slide, with transition ${transition}: ${name}`, { ...DECK, soak: transition === 'slide' }, async (page) => {
      const [frame] = await openDeck(page, kind, ['show=stage&speed=1'], transition);
      for (let visit = 0; visit < 2; visit++) {
        await advance(frame, 3_000);
        await expect(frame.locator(LEADER)).toHaveCount(0);
        await turn(page, 'PageDown', 1);
        await expect(page.locator('#s1')).toHaveCSS('opacity', '1');
        await expect(frame.locator('html')).not.toHaveAttribute('data-concealed');
        await advanceUntil(frame, LEADER);
        await page.locator('iframe').evaluate((one) => one.contentWindow.postMessage({ quorum: 1, method: 'act', argument: 'crash leader' }, '*'));
        await expect(frame.locator(LEADER)).toHaveCount(0);
        await turn(page, 'PageUp', 0);
        await expect(frame.locator('html')).toHaveAttribute('data-concealed');
      }
    });
  }

  pageTest(`a poster forwards the clicker's keys: ${name}`, DECK, async (page) => {
    const [frame] = await openDeck(page, kind, ['playground&poster']);
    await turn(page, 'PageDown', 1);
    await frame.locator('#poster').focus();
    await turn(page, 'PageDown', 2);
    await forwarded(page).toEqual(['PageDown']);
  });
}

pageTest('only keys that the embed does not use reach the deck', DECK, async (page) => {
  const [frame, limited] = await openDeck(page, KINDS['cross-origin element'], ['playground&play=no', 'show=stage&allow=crash']);
  const press = async (...keys) => { for (const key of keys) await page.keyboard.press(key); };
  await turn(page, 'PageDown', 1);
  await frame.locator('#app input[type=text]').first().click();
  await press('n', 'Space', 'ArrowLeft', 'Home');
  await frame.locator('#app [data-press=network]').focus();
  await press('Space', 'ArrowRight', 'Control+b');
  await frame.locator('#app .stage .member').first().press('Enter');
  await press('Escape', 'q');
  await forwarded(page).toEqual(['q']);
  await turn(page, 'PageDown', 2);
  await limited.locator('#help').focus();
  await press('b', 'b');
  await forwarded(page).toEqual(['q', 'PageDown', 'b', 'b']);
  await limited.locator('#help').focus();
  await turn(page, 'ArrowLeft', 1);
  await frame.locator('#app [data-press=network]').press('Escape');
  await expect(page.locator('.reveal')).toHaveClass(/overview/);
});

for (const name of ['same-origin element', 'cross-origin element']) {
  pageTest(`outside a deck, an embed plays once a style sheet reveals it, and Page Down scrolls: ${name}`, DECK, async (page) => {
    const [frame] = await openHost(page, KINDS[name], (home) => `<style>div { visibility: hidden; height: 5000px }</style><div>${element(home, 'show=stage&speed=1')}</div>`);
    await advance(frame, 3_000);
    await expect(frame.locator(LEADER)).toHaveCount(0);
    await page.addStyleTag({ content: 'body div { visibility: visible }' });
    await expect(frame.locator('html')).not.toHaveAttribute('data-concealed');
    await advanceUntil(frame, LEADER);
    await frame.locator('#help').press('PageDown');
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(300);
  });
}

pageTest('a lesson that loads on a later slide keeps the height that the deck gives it', DECK, async (page) => {
  await page.addInitScript(() => addEventListener('height', ({ target }) => { target.dataset.measured = ''; }, true));
  const frames = await openDeck(page, KINDS['cross-origin element'], ['playground&poster', 'playground&poster', 'lesson=leader-crashes']);
  const lesson = page.locator('quorum-cluster[lesson]');
  await advance(frames[2], 2_000);
  // The headless shell lays out a hidden frame at a default size. A full Chromium gives it no size, so it has no height to report.
  if (await frames[2].evaluate(() => innerHeight > 0)) await expect(lesson).toHaveAttribute('data-measured');
  for (const slide of [1, 2, 3]) await turn(page, 'PageDown', slide);
  await expect(lesson).toHaveCSS('height', '680px');
});

pageTest('a run loads while its slide is hidden', DECK, async (page) => {
  await openDeck(page, KINDS['same-origin element'], ['show=stage&at=3']);
  const [saved, loaded] = await page.locator('quorum-cluster').evaluate(async (cluster) => {
    const run = await cluster.recording();
    await cluster.load(run);
    return [run, await cluster.recording()];
  });
  expect(loaded).toBe(saved);
});

pageTest('a prepared partition is on the poster, starts paused, and is paused again after Reset', { address: '?playground' }, async (page) => {
  await page.locator('[data-press=network]').click();
  await openShare(page, 'Embed');
  await page.getByLabel('Start paused').check();
  await expect(page.locator('#embed-code')).toHaveValue(/play=no/);
  await page.frameLocator('.embed-view iframe').locator('#poster').waitFor();
  await page.goto(await page.locator('.embed-view iframe').getAttribute('src'));
  await expect(page.locator('#poster span')).toHaveText('Open the prepared cluster');
  // Two members are cut off from three.
  await expect(page.locator('#poster .links[style*=dasharray]')).toHaveAttribute('d', /^(M[^M]+){6}$/);
  await page.locator('#poster').click();
  await expect(page.locator('.side-tint')).toHaveCount(2);
  const play = page.locator('#app [data-press=play]');
  await expect(play).toHaveAccessibleName('Play');
  await play.click();
  await expect(play).toHaveAccessibleName('Pause');
  await page.getByRole('button', { name: 'Reset' }).click();
  await expect(play).toHaveAccessibleName('Play');
});

pageTest('a poster draws no members for a run whose members it does not know', { address: '?poster=ffffffffffL#r=x' }, async (page) => {
  await expect(page.locator('#poster .ring-placeholder')).toHaveCount(0);
});

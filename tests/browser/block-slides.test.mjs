// Code blocks on the slides of reveal.js, and in full screen. tests/generators/presenting.test.mjs has the decks of real generators.

import { readFileSync } from 'node:fs';

import { tools } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { swipe } from './input-devices.mjs';
import { appIn, BLOCKS_TAG, fence, NOTES, openNotes, saveData, shownEmbeds } from './notes-site.mjs';
import { BLOCKS, CURRENT_SLIDE, currentApp, expectShown, present } from './presenting.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 60_000 });

const DECK = { ...NOTES, width: 1280, height: 720, alone: true };
const [FIRST] = BLOCKS;

const deck = (slides) => `<style>${readFileSync(tools.resolve('reveal.js/reveal.css'))} main { max-width: none; height: 100vh } body { margin: 0 }</style>
  <div class="reveal"><div class="slides">${slides.map((slide) => `<section>${slide}</section>`).join('')}</div></div>
  <script src="data:text/javascript;base64,${readFileSync(tools.resolve('reveal.js'), 'base64')}"></script>
  <script>Reveal.initialize({ transition: 'none' });</script>`;

async function openDeck(page, slides, options) {
  await Promise.all([installClock(page), saveData(page)]);
  const site = await openNotes(page, deck(slides), { hasApp: true, ...options });
  await advance(page, 100);
  return site;
}

const fragmentIndex = (page) => expect.poll(() => page.evaluate(() => window.Reveal.getIndices().f));

pageTest('Page Down and Page Up present three blocks', { ...DECK, main: true }, async (page) => {
  await openDeck(page, ['First', ...BLOCKS.map(({ script }) => fence(script)), 'Last']);
  await present(page, ['PageDown', 'PageUp']);
});

for (const isCrossOrigin of [false, true]) {
  pageTest(`the arrows and the deck stay in step after clicks in a block${isCrossOrigin ? ' of another origin' : ''}`, DECK, async (page) => {
    const other = isCrossOrigin ? (await openNotes(page, '', { hasApp: true })).origin : '';
    await openDeck(page, [fence(FIRST.script), 'Last'], { head: BLOCKS_TAG.replace('src="', `src="${other}`) });
    const app = currentApp(page);
    await expectShown(app, 'One fails.>');
    await page.mouse.move(600, 300);
    await app.locator('#scenario-next').click();
    await fragmentIndex(page).toBe(0);
    await page.keyboard.press('ArrowRight');
    await expectShown(app, 'One fails.');
    const slider = app.locator('[type=range]');
    await slider.click({ position: { x: (await slider.evaluate((one) => one.offsetWidth)) * 0.9, y: 8 } });
    await fragmentIndex(page).toBe(1);
    await page.keyboard.press('ArrowRight');
    await expectShown(app, 'It returns.');
    await page.keyboard.press('ArrowLeft');
    await expectShown(app, 'One fails.');
    // A swipe beside the block, the deck's own buttons and the speaker view all call this.
    await page.evaluate(() => window.Reveal.next());
    await expectShown(app, 'It returns.…');
    // A key can overtake the app's message that the step has ended, and then counts as the one that finishes it.
    await shownEmbeds(page).evaluate((embed) => embed.addEventListener('progress', ({ detail }) => { window.progress = detail; }));
    await advanceUntil(page.frames()[1], '#scenario-next', 'Replay');
    await expect.poll(() => page.evaluate(() => window.progress)).toMatchObject({ stop: 2, isUnderWay: false });
    await page.keyboard.press('ArrowRight');
    await expect(page.locator(CURRENT_SLIDE)).toHaveText('Last');
  });
}

pageTest('a swipe on a block acts like an arrow key, and draws no partition', { ...DECK, hasTouch: true }, async (page) => {
  await openDeck(page, [fence(FIRST.script), 'Last']);
  const app = currentApp(page);
  await expectShown(app, 'One fails.>');
  // The next step would undo a partition at once.
  await app.locator('#app').evaluate((one) => new MutationObserver(() => { parent.sawWall ||= one.querySelector('.wall') !== null; }).observe(one, { childList: true, subtree: true }));
  // This line passes between the members.
  const { x, y, width, height } = await app.locator('.ground').boundingBox();
  const [left, right] = [x + 10, x + width - 10].map((at) => ({ x: at, y: y + height * 0.45 }));
  for (const shown of FIRST.shown) {
    await swipe(page, right, left);
    await expectShown(app, shown);
  }
  expect(await page.evaluate(() => window.sawWall)).toBe(false);
  await swipe(page, left, right);
  await expectShown(app, 'One fails.');
  // Neither a steep stroke nor a drag of the slider is a swipe.
  await swipe(page, { x: left.x, y: y + height - 10 }, { x: left.x + 90, y: y + 100 });
  await expectShown(app, 'One fails.');
  const slider = await app.locator('[type=range]').boundingBox();
  await swipe(page, ...[0.5, 1].map((share) => ({ x: slider.x + slider.width * share, y: slider.y + slider.height / 2 })));
  await expect(app.locator('#scenario-next')).toHaveText('Replay');
  await fragmentIndex(page).toBe(1);
  await swipe(page, right, left);
  await expect(page.locator(CURRENT_SLIDE)).toHaveText('Last');
});

pageTest('a slide shows its controls only for the pointer or Tab', DECK, async (page) => {
  await openDeck(page, [fence(FIRST.script)]);
  const expectControls = (opacity) => Promise.all(['.playback-bar', '#scenario-next'].map((one) => expect(currentApp(page).locator(one)).toHaveCSS('opacity', opacity)));
  await expectControls('0');
  await page.mouse.move(600, 300);
  await expectControls('1');
  await advance(page.frames()[1], 3_000);
  await expectControls('0');
  await page.keyboard.press('Tab');
  await expectControls('1');
});

pageTest("a block fills the room that its slide leaves, and comes between the slide's own fragments", DECK, async (page) => {
  const text = (id) => `<p id="${id}" class="fragment" style="height: 100px; margin: 0">${id}</p>`;
  await openDeck(page, [text('above') + fence(FIRST.script) + text('below'), `${fence('start 1 member')}${fence('start 2 members')}`]);
  await expect(page.locator('.frame').first()).toHaveCSS('height', '500px');
  await expect(page.locator('.frame').last()).toHaveCSS('height', '350px');
  await expectShown(currentApp(page), 'One fails.>');
  await page.keyboard.press('PageDown');
  await expect(page.locator('#above')).toBeVisible();
  for (const shown of FIRST.shown) {
    await page.keyboard.press('PageDown');
    await expectShown(currentApp(page), shown);
  }
  await expect(page.locator('#below')).toBeHidden();
  await page.keyboard.press('PageDown');
  await expect(page.locator('#below')).toBeVisible();
});

pageTest('a block that is a fragment itself appears before its steps', DECK, async (page) => {
  await openDeck(page, [fence(FIRST.script).replace('<pre>', '<pre class="fragment">')]);
  await expectShown(currentApp(page), 'One fails.>');
  await page.keyboard.press('PageDown');
  await expect(page.locator('pre')).toBeVisible();
  await expectShown(currentApp(page), 'One fails.>');
});

pageTest('a block that is still loading keeps the presses, and one with an error takes none', DECK, async (page) => {
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route('**/quorum-cluster.js', (route) => released.then(() => route.continue()));
  await openDeck(page, [fence(FIRST.script), fence('start 3 members\n# a\ncrush 1\n# b\nheal'), 'Last']);
  await expect(page.locator('.frame').first()).toContainText('One fails.');
  for (const key of ['PageDown', 'PageDown']) await page.keyboard.press(key);
  release();
  await expectShown(currentApp(page), 'It returns.');
  await page.keyboard.press('PageDown');
  await expect(currentApp(page).locator('.pg-script-error')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.locator(CURRENT_SLIDE)).toHaveText('Last');
});

pageTest("the deck's PDF has one page per slide, with the pictures of its steps", DECK, async (page) => {
  const { origin } = await openNotes(page, deck(['First', ...BLOCKS.map(({ script }) => fence(script)), 'Last']), { hasApp: true });
  await page.goto(`${origin}/course/deck/?print-pdf`);
  await expect(page.locator('.handout svg:visible')).toHaveCount(6);
  await expect(page.locator('.pdf-page')).toHaveCount(5);
  const overflows = await page.locator('.handout svg').evaluateAll((all) => all.filter((svg) => {
    const [inner, outer] = [svg, svg.getRootNode().host.closest('.pdf-page')].map((one) => one.getBoundingClientRect());
    return inner.top < outer.top || inner.bottom > outer.bottom;
  }).length);
  expect(overflows).toBe(0);
  expect((await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(5);
});

pageTest('in full screen, a block is a slide and no key reaches the page', DECK, async (page) => {
  await Promise.all([installClock(page), saveData(page)]);
  await openNotes(page, `${fence(FIRST.script)}<div style="height: 3000px"></div>`, { hasApp: true });
  await page.evaluate(() => {
    window.keys = [];
    for (const type of ['keydown', 'keyup']) document.addEventListener(type, ({ key }) => window.keys.push(key));
  });
  const app = appIn(page);
  const before = await shownEmbeds(page).boundingBox();
  await app.getByRole('button', { name: 'Full screen' }).click();
  await expect(app.locator('.as-slide')).toBeVisible();
  await expect.poll(async () => Math.round((await shownEmbeds(page).boundingBox()).width)).toBe(await page.evaluate(() => innerWidth));
  for (const [key, shown] of [['PageDown', 'One fails.…'], ['ArrowRight', 'One fails.'], [' ', 'It returns.…'], ['PageDown', 'It returns.'], ['PageDown', 'It returns.'], ['n', 'It returns.'], ['PageUp', 'One fails.']]) {
    await page.keyboard.press(key);
    await expectShown(app, shown);
  }
  await page.mouse.move(600, 300);
  await app.getByRole('button', { name: 'Exit full screen' }).click();
  await expect(app.locator('.as-block')).toBeVisible();
  await expect.poll(() => shownEmbeds(page).boundingBox()).toEqual(before);
  expect(await page.evaluate(() => window.keys)).toEqual([]);
});

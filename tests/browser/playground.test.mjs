// The playground in a browser: input devices, focus, layout, storage, loading, URLs and embedding. Its timing, the tour's logic and
// bad input are tested without a browser, in src/ui/pages/tests/playground.

import assert from 'node:assert/strict';
import { copyFile, mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

import { hide, isThere } from '../../scripts/browser.mjs';
import { root } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { swipe, tabTo } from './input-devices.mjs';
import { clock, frames, middle, roles, until } from './quorum.mjs';
import { serveSimply } from './simple-server.mjs';
import { openShare } from './share-dialog.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';
import { TOUR } from './tour.mjs';

const laptop = { width: 1440, height: 820 };
const phone = { width: 390, height: 664, hasTouch: true, isMobile: true };

/** The initial leader, and the member of client A. */
const [LEADER, VIA_A] = [3, 5];

const siteUrl = (page, address = '') => new URL(`./${address}`, page.url()).href;

/** Declares a test that starts on a page without the app, so that it can prepare the first load. It runs on the fake clock. */
function loadTest(name, options, body) {
  pageTest(name, { ...laptop, ...options, address: '?poster' }, async (page) => {
    await installClock(page);
    await body(page);
  });
}

async function visit(page, address = '') {
  await page.goto(siteUrl(page, address));
  await isThere(page);
}

/** Declares a test of the loaded home page, or of `address`, on the fake clock. */
function playgroundTest(name, { address, ...options }, body) {
  loadTest(name, options, async (page) => {
    await visit(page, address);
    await body(page);
  });
}

/** Opens the home page with all Wasm files held back. Returns a function that releases them and waits for the app. */
async function visitWithoutWasm(page) {
  let release;
  const released = new Promise((done) => { release = done; });
  await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
  await page.goto(siteUrl(page), { waitUntil: 'commit' });
  await page.locator('.course:not([hidden])').first().waitFor();
  return () => {
    release();
    return isThere(page);
  };
}

/** A button of the live playground, by its `data-press` attribute. */
const button = (page, name) => page.locator(`#app [data-press=${name}]`);
const staticButton = (page, name) => page.locator(`#first-frame [data-press=${name}]:visible`);
const workbenchLink = (page) => page.locator('#welcome-bar').getByRole('link', { name: 'Workbench' });
const values = (page) => page.locator('#app .member-text .applied').allTextContents();
const writes = (page) => page.locator('#app .request-row code').allTextContents();
const stored = (page, key) => page.evaluate((key) => [localStorage.getItem(key), sessionStorage.getItem(key)], key);
const scrollTop = (page) => page.evaluate(() => scrollY);
const power = (page, id) => page.locator(`#app .power[data-power="${id}"]`);
/** The time of the playhead, in steps of 10 ms of the run. */
const playhead = async (page) => Math.ceil(await page.locator('#app .pg-rewind input').getAttribute('data-us') / 10_000);
const inAllMembers = (value) => Array(5).fill(value);

/** Advances the clock until client A has its OK and all five members have applied `ann`. */
async function untilAnnIsApplied(page) {
  await advanceUntil(page, '.pg-client.first .pg-response', 'OK');
  for (let id = 1; id <= 5; id++) await advanceUntil(page, `.member-text[data-of="${id}"] .applied`, 'ann');
}

async function writeAnn(page) {
  await button(page, 'write-a').click();
  await untilAnnIsApplied(page);
}

async function assertInViewport(locator) {
  const { top, bottom, left, right, width, height } = await locator.evaluate((one) => (
    { ...one.getBoundingClientRect().toJSON(), width: innerWidth, height: innerHeight }
  ));
  const isInside = top >= 0 && left >= 0 && bottom <= height + 0.5 && right <= width + 0.5 && bottom > top;
  assert.ok(isInside, `${locator} spans ${left},${top} to ${right},${bottom} in a viewport of ${width}×${height}`);
}

/** Returns the pixels by which the document and the playground's own scroll container overflow, as `[x, y]` pairs. */
const overflow = (page) => page.evaluate(() => [document.documentElement, document.querySelector('#app .playground')]
  .map((one) => [one.scrollWidth - one.clientWidth, one.scrollHeight - one.clientHeight]));

// The first write

pageTest('one click writes a value: the client gets OK and all members apply it', { main: true, ...laptop, address: '' }, async (page) => {
  assert.deepEqual(await values(page), inAllMembers('joe'));
  await assertInViewport(button(page, 'write-a'));
  await page.getByRole('button', { name: 'Write ann with client A' }).click();
  await page.getByRole('group', { name: 'Client A' }).getByText('✓ OK', { exact: true }).waitFor();
  await until(page, () => [...document.querySelectorAll('#app .applied')].every((one) => one.textContent === 'ann'));
  assert.deepEqual(await values(page), inAllMembers('ann'));
  assert.match(await page.locator('#app .request-row').first().textContent(), /name = ann Committed/);
});

playgroundTest('Enter in the field of a client writes the typed value as text', { soak: true }, async (page) => {
  const field = page.getByRole('textbox', { name: 'Value for client B' });
  await field.fill('');
  await field.pressSequentially('<b>c i');
  await field.press('Enter');
  await advanceUntil(page, '.pg-client.second .pg-response', 'OK');
  assert.deepEqual(await writes(page), ['name = <b>c i', 'name = joe']);
});

// The tour

/**
 * Presses each highlighted button with `press` until the tour ends, and returns the tour's prompts. Fails if, at any time, the
 * stage moves or changes its size, or the page overflows horizontally.
 */
async function takeTour(page, press) {
  await page.evaluate(async () => {
    await document.fonts.ready;
    window.layouts = new Set();
    const record = () => {
      const { top, width, height } = document.querySelector('#app .pg-stage').getBoundingClientRect();
      const boxes = [document.documentElement, document.querySelector('#app .playground')];
      const excess = Math.max(...boxes.map((one) => one.scrollWidth - one.clientWidth));
      window.layouts.add(`stage ${width}×${height} at ${Math.round(top + scrollY)}, overflow ${excess}`);
    };
    record();
    new MutationObserver(record).observe(document.getElementById('app'), { childList: true, characterData: true, subtree: true });
  });
  const prompts = [];
  for (const [step, name] of TOUR) {
    await advanceUntil(page, `.pg:has(.pg-tour[data-step="${step}"]) .suggested[data-press^=${name}]`);
    prompts.push(await page.locator('#app .pg-tour p').textContent());
    await press(page.locator('#app .suggested'));
  }
  await advanceUntil(page, '.pg-tour[data-step="5"]');
  const layouts = await page.evaluate(() => [...window.layouts]);
  assert.equal(layouts.length, 1, layouts.join('; '));
  assert.match(layouts[0], /overflow 0$/);
  return [...prompts, await page.locator('#app .pg-tour p').textContent()];
}

playgroundTest('the tour can be finished with the keyboard alone, and buttons keep the focus', {}, async (page) => {
  let presses = 0;
  await takeTour(page, async (target) => {
    if (presses > 0) assert.equal(await page.locator('#app [data-press]:focus').count(), 1, 'the last button still has the focus');
    await tabTo(page, target);
    await page.keyboard.press(presses++ % 2 ? 'Space' : 'Enter');
  });
  await tabTo(page, page.getByRole('link', { name: 'Start the course' }));
  await page.keyboard.press('Enter');
  await page.waitForURL(/#course$/);
  await assertInViewport(page.getByRole('link', { name: 'Start etcd in high availability' }));
});

const tapWithoutScrolling = async (target) => {
  await assertInViewport(target);
  await target.tap();
};

playgroundTest('the tour can be finished by touch on a phone without scrolling', { main: true, ...phone }, async (page) => {
  await takeTour(page, tapWithoutScrolling);
  assert.equal(await scrollTop(page), 0);
});

for (const size of [phone, { width: 1280, height: 620, hasTouch: true }]) {
  playgroundTest(`the tour is in Portuguese in a Brazilian browser at ${size.width}×${size.height}`, { ...size, locale: 'pt-BR', soak: true }, async (page) => {
    const prompts = await takeTour(page, tapWithoutScrolling);
    const expected = [/^Aperte Escrever/, /derrube o líder/, /reinicie/, /^Particione a rede/, /do lado do líder/, /no lado majoritário/, /^Restaure a rede/, /^Isso é Raft/];
    expected.forEach((pattern, i) => assert.match(prompts[i], pattern));
  });
}

playgroundTest('a finished tour stays hidden after a reload, and its button restarts it with a new cluster', {}, async (page) => {
  await takeTour(page, (target) => target.click());
  const release = await visitWithoutWasm(page);
  assert.equal(await page.locator('.pg-tour:visible').count(), 0, 'the first frame has no tour either');
  await release();
  assert.equal(await page.locator('.pg-tour, .suggested').count(), 0);
  await button(page, 'crash').click();
  await page.getByRole('button', { name: 'Start the tour' }).click();
  await page.locator('.pg-tour[data-step="0"]').waitFor();
  assert.ok(!(await roles(page)).includes('crashed'));
  await page.locator('.suggested[data-press=write-a]:focus').waitFor();
});

// Before the module has loaded

for (const size of [laptop, phone]) {
  loadTest(`the first frame says that it is loading, and the live stage takes its place at ${size.width}×${size.height}`, { ...size, soak: size === phone }, async (page) => {
    const release = await visitWithoutWasm(page);
    await page.locator('#first-frame').getByRole('status').filter({ hasText: 'Loading the cluster…' }).waitFor();
    assert.equal(await page.locator('#first-frame .disc:visible').count(), 5);
    assert.equal(await page.locator('#app > *').count(), 0);
    assert.equal(await page.getByRole('button', { name: 'Why?' }).count(), 0);
    await accessibleInBothThemes(page);
    await page.evaluate(() => document.fonts.ready);
    const before = await page.locator('#first-frame .pg-stage:visible').boundingBox();
    await release();
    assert.equal(await page.locator('#first-frame').count(), 0);
    assert.deepEqual(await page.locator('#app .pg-stage').boundingBox(), before);
    assert.deepEqual(await writes(page), ['name = joe']);
  });
}

loadTest('on a narrow phone, the drawing fills the stage before and after loading', { ...phone, width: 360, height: 800 }, async (page) => {
  const box = (selector) => page.locator(`${selector}:visible`).boundingBox();
  const release = await visitWithoutWasm(page);
  assert.deepEqual(await box('#first-frame .stage'), await box('#first-frame .pg-stage'));
  await release();
  assert.deepEqual(await box('#app .stage'), await box('#app .pg-stage'));
});

loadTest('of several presses before the module has loaded, only the last one acts, once', {}, async (page) => {
  const release = await visitWithoutWasm(page);
  for (const name of ['crash', 'write-b', 'write-a', 'write-a']) await staticButton(page, name).click();
  assert.deepEqual(await page.locator('[data-press][aria-busy]').evaluateAll((all) => all.map((one) => one.dataset.press)), ['write-a']);
  await release();
  await untilAnnIsApplied(page);
  assert.deepEqual(await writes(page), ['name = ann', 'name = joe']);
  assert.ok(!(await roles(page)).includes('crashed'));
});

loadTest('a button that has the focus in the first frame keeps it after loading', {}, async (page) => {
  const release = await visitWithoutWasm(page);
  await tabTo(page, staticButton(page, 'write-b'));
  await page.keyboard.press('Enter');
  await release();
  assert.equal(await page.evaluate(() => document.activeElement.dataset.press), 'write-b');
});

loadTest('if the module fails to load, an error replaces the loading message', { soak: true }, async (page) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto(siteUrl(page));
  await page.getByRole('alert').filter({ hasText: 'Could not load' }).waitFor();
  assert.equal(await page.locator('#first-frame').getByText('Loading the cluster…').isVisible(), false);
  page.expectedProblems = /ERR_FAILED|request failed/;
});

const background = (page) => page.locator('.page:visible').evaluate((one) => getComputedStyle(one).backgroundColor);

loadTest('language and theme chosen before loading apply to the first frame and to the app', {}, async (page) => {
  const release = await visitWithoutWasm(page);
  const light = await background(page);
  await page.locator('#theme').click();
  await page.locator('#language').click();
  await page.locator('#first-frame').getByText('Carregando o cluster…').waitFor();
  const dark = await background(page);
  assert.notEqual(dark, light);
  await release();
  assert.equal(await button(page, 'crash').textContent(), 'Derrubar o líder');
  assert.equal(await background(page), dark);
});

playgroundTest('language and theme chosen after loading keep the run, and survive a reload', { soak: true }, async (page) => {
  await writeAnn(page);
  const light = await background(page);
  await page.locator('#theme').click();
  await page.locator('#language').click();
  await page.getByRole('button', { name: 'Derrubar o líder' }).waitFor();
  assert.match(await page.getByTestId('status').textContent(), /confirmada|recebeu o OK|é o líder/);
  assert.deepEqual(await values(page), inAllMembers('ann'));
  const dark = await background(page);
  assert.notEqual(dark, light);
  await visit(page);
  assert.deepEqual([await button(page, 'crash').textContent(), await background(page)], ['Derrubar o líder', dark]);
  await page.locator('#language').click();
  await page.getByRole('button', { name: 'Crash the leader' }).waitFor();
});

playgroundTest('after a theme change on the home page, one click in the workbench changes it back', {}, async (page) => {
  await page.locator('#theme').click();
  await workbenchLink(page).click();
  await page.locator('#app #theme').click();
  assert.equal(await page.locator('html').getAttribute('data-theme'), 'light');
});

// The workbench, Share and Why?

playgroundTest('Workbench opens the same run at the same moment, and Back returns to the home page', {}, async (page) => {
  const home = page.url();
  await writeAnn(page);
  await power(page, 1).click();
  await advance(page, 2_000);
  await button(page, 'play').click();
  const before = { roles: await roles(page), playhead: await page.locator('.pg-clock').textContent() };
  await workbenchLink(page).click();
  await page.getByTestId('clock').waitFor();
  assert.equal(page.url(), `${home}?workbench`);
  assert.deepEqual(await roles(page), before.roles);
  assert.ok(Math.abs(await clock(page) - Number.parseFloat(before.playhead)) < 0.1, `${await clock(page)} s, from ${before.playhead}`);
  assert.equal(await page.locator('#welcome-bar, #welcome-page, .pg').count(), 0);
  await isThere(page);
  await page.goBack();
  await page.locator('#app .pg').waitFor();
  await isThere(page);
  assert.equal(page.url(), home);
  await page.getByRole('link', { name: 'Start etcd in high availability' }).waitFor();
});

loadTest('Workbench is a plain link before the module has loaded', { soak: true }, async (page) => {
  const release = await visitWithoutWasm(page);
  await workbenchLink(page).click();
  await page.waitForURL(/\?workbench$/, { waitUntil: 'commit' });
  await release();
  await page.getByTestId('clock').waitFor();
});

playgroundTest("the playground leaves the workbench's saved run untouched, and the workbench can reopen it", { address: '?workbench&play=no' }, async (page) => {
  await page.keyboard.press('2');
  await page.keyboard.press('c');
  const savedRoles = await roles(page);
  assert.equal(savedRoles[1], 'crashed');
  await page.goto(siteUrl(page, '?poster'));
  const saved = await stored(page, 'quorum.run');
  assert.ok(saved.every(Boolean));

  await visit(page);
  await writeAnn(page);
  await button(page, 'reset').click();
  await button(page, 'crash').click();
  await advance(page, 10_000);
  await visit(page);
  await power(page, 4).click();
  assert.deepEqual(await stored(page, 'quorum.run'), saved);

  await workbenchLink(page).click();
  await page.getByTestId('clock').waitFor();
  assert.equal((await roles(page))[3], 'crashed');
  await openShare(page, 'File');
  await page.getByRole('region', { name: 'Recent runs' }).getByRole('button', { name: /^Workbench.*Reopen/ }).click();
  await advanceUntil(page, '.member[data-member="2"][data-role=crashed]');
  assert.deepEqual(await roles(page), savedRoles);
});

playgroundTest('the #r= fragment of a shared run alone opens the workbench, and Escape closes the Share dialog', {}, async (page) => {
  await button(page, 'crash').click();
  await page.locator('#share').click();
  const link = await page.locator('#share-link').inputValue();
  assert.match(link, /#r=/);
  await assertInViewport(page.locator('#share-link'));
  await accessibleInBothThemes(page);
  await page.keyboard.press('Escape');
  await page.locator('#share-link').waitFor({ state: 'detached' });
  await page.locator('#share:focus').waitFor();
  await page.goto('about:blank');
  await page.goto(link.replace('?playground=home', ''));
  await isThere(page);
  await advanceUntil(page, `.member[data-member="${LEADER}"][data-role=crashed]`);
  await page.getByTestId('clock').waitFor();
  assert.equal(await page.locator('.pg').count(), 0);
});

for (const size of [laptop, phone]) {
  playgroundTest(`Why? opens an explanation and holds the run until it is closed at ${size.width}×${size.height}`, { ...size, soak: size === phone }, async (page) => {
    await page.locator('.pg-status').getByRole('button', { name: 'Why?' }).click();
    const answer = page.locator('#lesson-why');
    await answer.getByText('infra3').first().waitFor();
    await assertInViewport(answer);
    await accessibleInBothThemes(page);
    const before = await playhead(page);
    await advance(page, 3_000);
    assert.equal(await playhead(page), before);
    await page.locator('#lesson-why-close').click();
    await answer.waitFor({ state: 'detached' });
    await advance(page, 3_000);
    assert.ok(await playhead(page) > before);
  });
}

// Pointer, touch and keys

playgroundTest('a click on a power button crashes its member, and another one restarts it; Enter does the same', {}, async (page) => {
  for (const toggle of [() => power(page, 1).click(), () => power(page, 1).press('Enter')]) {
    await toggle();
    assert.deepEqual(await roles(page), ['crashed', 'follower', 'leader', 'follower', 'follower']);
    assert.match(await power(page, 1).getAttribute('aria-label'), /^Restart infra1/);
    await toggle();
    await advanceUntil(page, '.member[data-member="1"][data-role=follower]');
  }
});

/** Returns the ends of a horizontal line between the two lowest members and the others. */
async function lineAboveLowestMembers(page) {
  const [left, right, low] = [await middle(page, 5), await middle(page, 2), await middle(page, 3)];
  const y = (left.y + low.y) / 2;
  return [{ x: left.x - 20, y }, { x: right.x + 20, y }];
}

async function assertSplitTwoToThree(page) {
  await advanceUntil(page, '.side-label');
  const labels = await page.locator('.side-label').evaluateAll((all) => all.map((one) => `${one.dataset.quorum} ${/\d of 5/.exec(one.textContent)}`));
  assert.deepEqual(labels.sort(), ['false 2 of 5', 'true 3 of 5']);
  assert.equal(await button(page, 'network').getAttribute('aria-label'), 'Heal the network');
}

playgroundTest('dragging a line across the stage partitions the network', {}, async (page) => {
  const [from, to] = await lineAboveLowestMembers(page);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 8 });
  await page.mouse.up();
  await assertSplitTwoToThree(page);
  await button(page, 'network').click();
  assert.equal(await page.locator('.side-tint').count(), 0);
});

playgroundTest('on a touch screen, a horizontal drag on the stage partitions the network', { ...phone, soak: true }, async (page) => {
  await swipe(page, ...await lineAboveLowestMembers(page));
  await assertSplitTwoToThree(page);
  assert.equal(await scrollTop(page), 0);
});

playgroundTest('on a touch screen, a vertical drag on the stage scrolls the page and changes nothing', phone, async (page) => {
  const [top, low] = [await middle(page, 1), await middle(page, 3)];
  await swipe(page, { x: top.x, y: low.y }, { x: top.x + 4, y: top.y });
  await until(page, () => scrollY > 50);
  await advance(page, 500);
  assert.equal(await page.locator('[data-testid=wall], .side-tint, .member[data-role=crashed]').count(), 0);
});

playgroundTest('without the focus in the playground, Space, the arrow keys and Page Down scroll the page and do not control playback', {}, async (page) => {
  const before = await playhead(page);
  await page.evaluate(() => {
    window.prevented = [];
    addEventListener('keydown', (event) => event.defaultPrevented && window.prevented.push(event.key));
  });
  const scrollWith = async (key) => {
    await page.evaluate(() => { window.scrolled = new Promise((done) => { addEventListener('scrollend', () => done(scrollY), { once: true }); }); });
    await page.keyboard.press(key);
    assert.deepEqual(await page.evaluate(() => window.prevented), []);
    return page.evaluate(() => window.scrolled);
  };
  for (const key of ['ArrowRight', 'ArrowLeft']) await page.keyboard.press(key);
  for (const [down, up] of [['Space', 'Shift+Space'], ['ArrowDown', 'ArrowUp'], ['PageDown', 'PageUp']]) {
    assert.ok(await scrollWith(down) > 0, down);
    assert.equal(await scrollWith(up), 0, up);
  }
  assert.deepEqual([await playhead(page), await button(page, 'play').getAttribute('aria-label')], [before, 'Pause']);
});

// Controls

playgroundTest('the rewind slider shows an earlier state and pauses; its end is the present', {}, async (page) => {
  await writeAnn(page);
  await advance(page, 2_000);
  const slider = page.getByRole('slider', { name: 'Rewind' });
  const [end, box] = [await playhead(page), await slider.boundingBox()];
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x - 10, box.y + box.height / 2, { steps: 5 });
  await page.mouse.up();
  await advance(page, 1_000);
  assert.equal(await playhead(page), 0);
  assert.ok(!(await values(page)).includes('ann'));
  assert.equal(await page.getByTestId('speed').textContent(), 'paused');
  await slider.press('ArrowRight');
  await advanceUntil(page, '[data-testid=status]', 'pre-vote');
  await slider.press('End');
  assert.deepEqual(await values(page), inAllMembers('ann'));
  await slider.press('Space');
  await advance(page, 1_000);
  assert.ok(await playhead(page) > end);
});

playgroundTest('a click on a write replays it without sending it again', {}, async (page) => {
  await writeAnn(page);
  await advance(page, 2_000);
  await page.getByRole('button', { name: /^name = ann/ }).click();
  assert.deepEqual(await values(page), inAllMembers('joe'));
  await untilAnnIsApplied(page);
  assert.deepEqual(await writes(page), ['name = ann', 'name = joe']);
});

playgroundTest("via chooses a client's member, and shows the fail-over when that member crashes", {}, async (page) => {
  const via = page.getByRole('combobox', { name: 'Endpoint for client A' });
  const source = () => page.locator('#app .request-source').first().textContent();
  assert.equal(await via.locator(':checked').textContent(), `via infra${VIA_A}`);
  await via.selectOption('via infra1');
  await writeAnn(page);
  assert.match(await source(), /^A via infra1/);
  await power(page, 1).click();
  const next = await via.locator(':checked').textContent();
  assert.match(next, /^via infra[2-5]$/);
  await button(page, 'write-a').click();
  assert.ok((await source()).startsWith(`A ${next}`), await source());
  await button(page, 'reset').click();
  assert.equal(await via.locator(':checked').textContent(), `via infra${VIA_A}`);
});

playgroundTest('the speed menu sets a fixed speed, and Automatic slows down for a write again', {}, async (page) => {
  const [menu, shown] = [page.getByRole('combobox', { name: 'Speed' }), page.getByTestId('speed')];
  assert.deepEqual([await menu.locator(':checked').textContent(), await shown.textContent()], ['Automatic', '10× slower']);
  await menu.selectOption('real time');
  assert.equal(await shown.textContent(), 'real time');
  const before = await playhead(page);
  await advance(page, 2_000);
  const steps = await playhead(page) - before;
  assert.ok(steps > 150 && steps <= 201, `${steps} steps of 10 ms in two seconds`);
  await menu.selectOption('Automatic');
  await button(page, 'write-a').click();
  await advanceUntil(page, '[data-testid=speed]', '70× slower');
  assert.equal(await menu.locator(':checked').textContent(), 'Automatic');
});

// Visibility and motion

/** Scrolls the window, and waits until intersection observers have reported the new position. */
async function scrollWindow(page, top) {
  await page.evaluate((top) => new Promise((done) => {
    scrollTo({ top, behavior: 'instant' });
    new IntersectionObserver((_, observer) => done(observer.disconnect())).observe(document.getElementById('app'));
  }), top);
}

for (const [condition, setHidden] of [
  ['scrolled out of view', (page, hidden) => scrollWindow(page, hidden ? 100_000 : 0)],
  ['in a hidden tab', hide],
]) {
  playgroundTest(`the playground pauses while it is ${condition}, and continues where it was`, { ...phone, soak: setHidden === hide }, async (page) => {
    await button(page, 'write-a').tap();
    await setHidden(page, true);
    await advance(page, 500);
    const before = await playhead(page);
    await advance(page, 20_000);
    assert.equal(await playhead(page), before);
    await setHidden(page, false);
    await advance(page, 500);
    assert.deepEqual(await values(page), inAllMembers('joe'), 'the paused time is not made up');
    await untilAnnIsApplied(page);
  });
}

playgroundTest('with reduced motion, a write advances in steps and nothing is animated', { reducedMotion: 'reduce' }, async (page) => {
  const animated = () => page.evaluate(() => document.getAnimations()
    .filter((one) => one.playState === 'running' && one.playbackRate !== 0 && one.effect.getComputedTiming().activeDuration > 1)
    .map((one) => one.effect.target.getAttribute('class')));
  assert.deepEqual(await animated(), []);
  await button(page, 'write-a').click();
  for (const [selector, text] of [['[data-flight]', 'ann'], ['.meter[data-state=counting]'], ['.meter[data-state=reached]']]) {
    await advanceUntil(page, selector, text);
    assert.deepEqual(await animated(), [], selector);
  }
  await untilAnnIsApplied(page);
});

// Embedding

/** Opens a page of another origin with `html` in it. Returns its frame once the app is there. */
async function openHost(page, html) {
  const host = `<!doctype html><html lang="en"><title>Host</title><link rel="icon" href="data:,">
    <meta name="viewport" content="width=device-width"><body style="margin: 0"><main><h1>Host</h1>${html}</main>`;
  await page.goto(await serveSimply('', (_, response) => response.setHeader('content-type', 'text/html').end(host)));
  const frame = await (await page.locator('iframe').elementHandle()).contentFrame();
  await isThere(frame);
  return frame;
}

const iframe = (src, { width, height }, more = '') => (
  `<iframe title="Quorum" src="${src}" width="${width}" height="${height}" style="border: 0" ${more}></iframe>`
);

for (const [size, lang] of [[{ width: 800, height: 500 }, 'en'], [phone, 'en'], [{ width: 800, height: 500 }, 'pt'], [phone, 'pt']]) {
  loadTest(`?playground fits an iframe of ${size.width}×${size.height} without scrolling (${lang})`, { main: size.width === 800, soak: lang === 'pt' }, async (page) => {
    const frame = await openHost(page, iframe(siteUrl(page, `?playground&lang=${lang}`), size));
    const assertFits = async () => {
      assert.deepEqual(await overflow(frame), [[0, 0], [0, 0]]);
      for (const name of ['write-a', 'write-b', 'crash', 'network', 'play', 'reset']) await assertInViewport(button(frame, name));
    };
    assert.equal(await frame.locator('#welcome-bar, #welcome-page, .pg-tour').count(), 0);
    await assertFits();
    await writeAnn(frame);
    await button(frame, 'network').click();
    for (const name of ['write-a', 'write-b', 'write-a', 'write-b']) await button(frame, name).click();
    await advance(frame, 15_000);
    await assertFits();
  });
}

loadTest('?playground works in a sandboxed iframe without storage', {}, async (page) => {
  const frame = await openHost(page, iframe(siteUrl(page, '?playground'), { width: 800, height: 500 }, 'sandbox="allow-scripts"'));
  await writeAnn(frame);
});

loadTest('<quorum-cluster playground> shows the playground, and act() changes its run', {}, async (page) => {
  const script = `<script type="module" src="${siteUrl(page, 'quorum-cluster.js')}"></script>`;
  const frame = await openHost(page, `<quorum-cluster playground style="width: 800px"></quorum-cluster>${script}`);
  const act = (statement) => page.locator('quorum-cluster').evaluate((one, statement) => one.act(statement), statement);
  await writeAnn(frame);
  assert.deepEqual(await overflow(frame), [[0, 0], [0, 0]]);
  await act('crash leader');
  await advanceUntil(frame, `.pg .member[data-member="${LEADER}"][data-role=crashed]`);
  await advanceUntil(frame, '.pg .member[data-role=leader][data-term="2"]');
  assert.equal(await button(frame, 'crash').textContent(), `Restart infra${LEADER}`);
  await assert.rejects(act('crush leader'), /crash/);
});

loadTest('quorum.html, alone on a disk, runs the playground and opens the workbench without another request', { soak: true }, async (page) => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'quorum-file-'));
  const url = pathToFileURL(path.join(folder, 'quorum.html'));
  await copyFile(path.join(root, 'dist/quorum.html'), url);
  const requests = [];
  page.on('request', (request) => /^(http|file)/.test(request.url()) && requests.push(request.url()));
  try {
    await page.goto(url.href);
    await isThere(page);
    await writeAnn(page);
    await workbenchLink(page).click();
    await page.getByTestId('clock').waitFor();
    assert.deepEqual(requests, [url.href]);
  } finally {
    await rm(folder, { recursive: true });
  }
});

// URLs. The test of Share covers #r=.

for (const [address, root] of [['?lang=pt', 'html[lang=pt-BR]'], ['?theme=dark', 'html[data-theme=dark]']]) {
  playgroundTest(`${address} opens the home page with that setting`, { address }, async (page) => {
    await page.locator(`${root}:has(#welcome-bar) #app .pg`).waitFor();
  });
}

for (const [address, selector] of [
  ['?workbench&lang=pt', 'html[lang=pt-BR] #app [data-testid=clock]'],
  ['?speed=1&theme=dark', 'html[data-theme=dark] #app [data-testid=clock]'],
  ['?playground&lesson=keys', '#app #lesson-next'],
]) {
  playgroundTest(`${address} opens ${address.includes('lesson') ? 'the lesson' : 'the workbench'}, not the playground`, { address }, async (page) => {
    assert.equal(await page.locator(selector).count(), 1);
    assert.equal(await page.locator('.pg, #welcome-bar, #welcome-page').count(), 0);
  });
}

loadTest('an iframe without parameters opens the workbench, not the playground', {}, async (page) => {
  const frame = await openHost(page, iframe(siteUrl(page), { width: 800, height: 500 }));
  assert.equal(await frame.getByTestId('clock').count(), 1);
  assert.equal(await frame.locator('.pg, #welcome-bar, #welcome-page').count(), 0);
});

for (const size of [laptop, phone]) {
  playgroundTest(`#course opens the home page at the course at ${size.width}×${size.height}`, { ...size, address: '#course', soak: size === phone }, async (page) => {
    assert.equal(await page.locator('#app .pg').count(), 1);
    await frames(page, 2);
    await assertInViewport(page.getByRole('link', { name: 'Start etcd in high availability' }));
  });
}

for (const [size, name] of [[laptop, 'Continue the course'], [phone, 'Continue']]) {
  loadTest(`a returning student sees "${name}" without scrolling at ${size.width}×${size.height}`, { ...size, soak: size === phone }, async (page) => {
    await page.evaluate(() => localStorage.setItem('quorum.lessons', 'keys:done'));
    await visit(page);
    const link = page.locator('#welcome-bar').getByRole('link', { name, exact: true });
    await assertInViewport(link);
    await assertInViewport(page.locator(size === phone ? '.topbar-toggle' : '#theme'));
    await link.click();
    await page.waitForURL(/\?lesson=one-member$/);
    await isThere(page);
  });
}

// Accessibility

for (const size of [laptop, phone]) {
  // Without transitions, axe measures final colors.
  playgroundTest(`axe finds nothing at the start, after a commit, in a partition and after an error at ${size.width}×${size.height}`, { ...size, reducedMotion: 'reduce', soak: size === phone }, async (page) => {
    await accessibleInBothThemes(page);
    await button(page, 'write-a').click();
    await advanceUntil(page, '.meter[data-state=reached]');
    await accessibleInBothThemes(page);
    await untilAnnIsApplied(page);
    await accessibleInBothThemes(page);
    for (const name of ['network', 'write-a', 'write-b']) await button(page, name).click();
    await advanceUntil(page, '.meter[data-state=blocked]');
    await accessibleInBothThemes(page);
    await advanceUntil(page, '[data-testid=status]', 'Write again');
    await accessibleInBothThemes(page);
    for (let id = 1; id <= 5; id++) await power(page, id).press('Enter');
    await button(page, 'write-a').click();
    await page.getByRole('alert').filter({ hasText: 'No member is running' }).waitFor();
    await accessibleInBothThemes(page);
  });
}

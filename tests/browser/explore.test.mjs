// Free exploration of the playground in a browser: reads, steps, cards, experiments, and keeping the run. The logic is tested
// without a browser, in src/ui/pages/tests/playground.

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { swipe, tabTo } from './input-devices.mjs';
import { middle } from './quorum.mjs';
import { serveSimply } from './simple-server.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const laptop = { width: 1280, height: 720 };
const phone = { width: 390, height: 664, hasTouch: true, isMobile: true };

const find = (page, selector) => page.locator(`#app :is(${selector})`);
const button = (page, name) => find(page, `[data-press=${name}]`);
const named = (page, name) => page.locator('#app').getByRole('button', { name, exact: true });
const member = (page, id) => find(page, `.member[data-member="${id}"]`);

async function visit(page, address = '') {
  await page.goto(new URL(address || './', page.url()).href);
  await isThere(page);
}

/** Declares a test of the home page, or of `address`, on the fake clock. */
function exploreTest(name, { address, ...options }, body) {
  pageTest(name, { ...laptop, ...options, address: '?poster' }, async (page) => {
    await installClock(page);
    await visit(page, address);
    await body(page);
  });
}

/** Presses a client's button, and opens the client's menu first if the button is in it. */
async function send(page, press, command, client) {
  const target = button(page, `${command}-${client}`);
  if (!await target.isVisible()) await press(button(page, `menu-${client}`));
  await press(target);
}

const TASKS = {
  async 'read through a follower'(page, press) {
    await send(page, press, 'read', 'a');
    await advanceUntil(page, '.pg-response', 'Read name: joe');
  },
  async 'get a stale read'(page, press) {
    await press(button(page, 'network'));
    await advanceUntil(page, '.meter', 'Elected');
    await press(button(page, 'write-a'));
    await advanceUntil(page, '.pg-response', 'OK');
    await send(page, press, 'serializable', 'b');
    await advanceUntil(page, '.pg-response', 'joe · stale');
  },
  async 'race two writes'(page, press) {
    for (const name of ['play', 'write-a', 'write-b']) await press(button(page, name));
    await expect(find(page, '.request-state')).toHaveText(['Sending', 'Sending', 'Committed']);
    await press(find(page, '.play-button.suggested'));
    for (const value of ['ann', 'bob']) await advanceUntil(page, '.pg-response', `${value}: ✓ OK`);
  },
  async 'lose a write and keep one'(page, press) {
    for (const name of ['play', 'write-a', 'crash', 'play']) await press(button(page, name));
    await advanceUntil(page, '.request-state', 'Lost');
    for (const name of ['play', 'reset', 'write-a', 'step-forward', 'step-forward', 'crash', 'play']) await press(button(page, name));
    await advanceUntil(page, '.request-row', 'ann Committed');
  },
  async 'split six members 3|3 and 4|2'(page, press) {
    for (const name of ['more', 'network']) await press(button(page, name));
    await expect(find(page, '.side-tint[data-quorum=false]')).toHaveCount(2);
    await press(member(page, 4));
    await press(named(page, 'Move to the other side'));
    await expect(find(page, '.side-label[data-quorum=true]')).toContainText('4 of 6');
  },
  async 'cut all power and find the data'(page, press) {
    for (let id = 1; id <= 5; id++) await press(find(page, `.power[data-power="${id}"]`));
    await expect(find(page, '.member[data-role=crashed]')).toHaveCount(5);
    await press(named(page, 'Restart all'));
    await send(page, press, 'read', 'b');
    await advanceUntil(page, '.pg-response', 'Read name: joe');
  },
};

for (const [device, options, activate] of [
  ['a mouse', { main: true }, (_, target) => target.click()],
  ['a phone', phone, (_, target) => target.tap()],
  ['a keyboard', {}, async (page, target) => {
    await tabTo(page, target);
    await page.keyboard.press('Enter');
  }],
]) {
  for (let first = 0; first < Object.keys(TASKS).length; first += 3) {
    exploreTest(`with ${device}, each of tasks ${first + 1} to ${first + 3} takes under a minute at three seconds per press`, options, async (page) => {
      for (const [name, task] of Object.entries(TASKS).slice(first, first + 3)) {
        const start = await page.evaluate(() => performance.now());
        await task(page, async (target) => {
          await advance(page, 3_000);
          await activate(page, target);
        });
        expect(await page.evaluate(() => performance.now()) - start, name).toBeLessThan(60_000);
        await button(page, await member(page, 6).count() ? 'fewer' : 'reset').click();
      }
    });
  }
}

exploreTest('after a click, Space pauses and the arrow keys step, except in a field', {}, async (page) => {
  await button(page, 'write-a').click();
  await page.keyboard.press('Space');
  await expect(page.getByTestId('speed')).toHaveText('paused');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('status')).toContainText('which forwards it');
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByTestId('status')).toHaveText('Client A sends ann to infra5.');

  const field = page.getByLabel('Key for client B');
  for (const key of ['End', 'ArrowLeft', 'Space']) await field.press(key);
  await expect(field).toHaveValue('nam e');
  await field.dispatchEvent('keydown', { key: 'Enter', isComposing: true });
  await field.dispatchEvent('keydown', { key: 'Enter', keyCode: 229 });
  await expect(page.getByTestId('status')).toHaveText('Client A sends ann to infra5.');
  await expect(find(page, '.request-row')).toHaveCount(2);
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

for (const size of [laptop, phone]) {
  exploreTest(`cards and experiments are in view and accessible at ${size.width}×${size.height}`, { ...size, reducedMotion: 'reduce' }, async (page) => {
    const card = find(page, '.detail-card');
    await member(page, 2).press('Enter');
    await expect(card).toBeFocused();
    await expect(card).toBeInViewport({ ratio: 0.99 });
    await expect(find(page, '.value-log')).toBeVisible({ visible: size === laptop });
    await accessibleInBothThemes(page);
    await page.keyboard.press('Escape');
    await expect(member(page, 2)).toBeFocused();

    await button(page, 'write-a').click();
    await advanceUntil(page, '[data-testid=status]', 'appends and sends');
    await advance(page, 300);
    await find(page, '.flight.request rect').last().click({ force: true });
    await expect(card).toContainText('prevLogIndex');
    await expect(card).toBeInViewport({ ratio: 0.99 });
    await accessibleInBothThemes(page);
    await named(page, 'Drop this message').click();
    await expect(find(page, '.flight.request')).toHaveCount(3);
    await find(page, '.flight.request').first().press('Enter');
    await expect(card).toBeFocused();

    await named(page, 'Experiments').click();
    await accessibleInBothThemes(page);
    await named(page, 'Can the minority still read?').click();
    await expect(find(page, '.pg-experiment')).toBeInViewport({ ratio: 0.99 });
    await expect(find(page, ':focus-visible')).toHaveCount(0);
    await button(page, 'menu-b').click();
    await accessibleInBothThemes(page);
  });
}

async function drag(page, from, to) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 8 });
  await page.mouse.up();
}

for (const [size, move] of [[laptop, drag], [phone, swipe]]) {
  exploreTest(`a dragged member joins a side, and a new line replaces the partition at ${size.width}×${size.height}`, size, async (page) => {
    await button(page, 'network').click();
    await expect(find(page, '.pg-notice')).toBeInViewport({ ratio: 0.99 });
    const [top, right, low] = [await middle(page, 1), await middle(page, 2), await middle(page, 3)];
    await move(page, low, top);
    await expect(find(page, '.side-label[data-quorum=true]')).toContainText('4 of 5');
    await expect(find(page, '.detail-card, .stage :focus-visible')).toHaveCount(0);
    const y = (right.y + low.y) / 2;
    await move(page, { x: 20, y }, { x: right.x, y });
    await expect(find(page, '.side-label[data-quorum=true]')).toContainText('3 of 5');
    await expect(find(page, '.side-tint')).toHaveCount(2);
  });
}

exploreTest('reload, the workbench, a lesson and Back keep the run, and a new tab starts fresh', {}, async (page) => {
  await button(page, 'write-a').click();
  await advanceUntil(page, '.pg-response', 'OK');
  const toWorkbench = async () => {
    await page.getByRole('link', { name: 'Workbench' }).click();
    await expect(page.getByTestId('clock')).toBeVisible();
    await isThere(page);
  };
  for (const leaveAndReturn of [
    () => page.reload(),
    () => toWorkbench().then(() => page.goBack()),
    () => toWorkbench().then(() => find(page, 'a.brand, .brand a').click()),
    () => visit(page, '?lesson=keys').then(() => page.goBack()),
  ]) {
    await leaveAndReturn();
    await expect(find(page, '.request-row').first()).toContainText('name = ann Committed');
    await expect(find(page, '.pg-tour')).toHaveAttribute('data-step', '1');
    await isThere(page);
  }
  const tab = await page.context().newPage();
  await tab.goto(page.url());
  await expect(find(tab, '.request-command')).toHaveText(['name = joe']);
  await tab.close();
});

exploreTest('a shared link opens the paused moment on the home page, which then keeps later actions', phone, async (page) => {
  const home = page.url();
  for (const name of ['write-a', 'step-forward']) await button(page, name).tap();
  await page.getByRole('button', { name: 'Share' }).tap();
  const link = await page.locator('#share-link').inputValue();
  const tab = await page.context().newPage();
  await tab.goto(link);
  await expect(tab.getByTestId('status')).toContainText('which forwards it');
  await expect(tab.getByTestId('speed')).toHaveText('paused');
  await expect(tab.locator('#welcome-bar')).toBeVisible();
  await expect(tab).toHaveURL(home);
  await button(tab, 'crash').click();
  await tab.reload();
  await expect(button(tab, 'crash')).toHaveText('Restart infra3');
  await tab.close();
});

exploreTest('damaged and full storage are reported, and the playground still works', {}, async (page) => {
  await page.evaluate(() => {
    sessionStorage.setItem('quorum.playground.home.run', '<b>');
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        sessionStorage.setItem(`filler ${size}`, 'x'.repeat(size));
      } catch {
        // A smaller one may fit.
      }
    }
  });
  await page.reload();
  await expect(find(page, '.pg-notice')).toContainText('is damaged');
  await button(page, 'write-a').click();
  await expect(find(page, '.run-notice')).toContainText('storage is full');
  await advanceUntil(page, '.pg-response', 'OK');
});

exploreTest('an experiment opens from its URL, survives a reload and is remembered as done', { address: '?playground&experiment=race' }, async (page) => {
  for (const name of ['play', 'write-a', 'write-b', 'play']) {
    await find(page, `.suggested[data-press=${name}]`).click();
    await page.reload();
    await isThere(page);
  }
  await advanceUntil(page, '.pg-experiment', 'Both writes committed');
  await visit(page);
  await expect(find(page, '.request-command')).toHaveText(['name = joe']);
  await named(page, 'Experiments').click();
  await expect(find(page, '.pg-experiments')).toContainText('1 of 8 done');
});

exploreTest('a second click on Experiments closes the list and keeps the run', {}, async (page) => {
  await named(page, 'New cluster with one more member').click();
  await expect(named(page, 'Start the tour')).toBeVisible();
  await named(page, 'Experiments').click();
  await expect(find(page, '.pg-experiments')).toBeVisible();
  await page.mouse.down();
  await page.mouse.up();
  await expect(find(page, '.pg-experiments')).toHaveCount(0);
  await expect(member(page, 6)).toBeVisible();
});

async function expectAllAbilities(frame) {
  const inView = (locator) => expect(locator).toBeInViewport({ ratio: 0.99 });
  for (const name of ['crash', 'network', 'step-back', 'step-forward']) await inView(button(frame, name));
  for (const power of await find(frame, '.power > circle + circle').all()) await inView(power);
  await button(frame, 'menu-b').click();
  const controls = find(frame, '.pg-client.second :is(input, select, button)');
  await expect(controls).toHaveCount(8);
  for (const control of await controls.all()) await inView(control);
  await inView(frame.locator('#share'));
  await frame.locator('#share').click();
  await inView(frame.locator('#share-link'));
}

// 640×360 is a laptop at 200 % zoom.
for (const size of [phone, { width: 700, height: 500 }, { width: 640, height: 360, locale: 'pt-BR' }]) {
  exploreTest(`fields, reads, steps and Share are one tap away at ${size.width}×${size.height}`, size, expectAllAbilities);
}

exploreTest('an embedded experiment at 700×500 has all abilities and stores no run', {}, async (page) => {
  const host = `<!doctype html><html lang="en"><title>Host</title><link rel="icon" href="data:,">
    <main><h1>A course</h1><quorum-cluster playground experiment="power-loss" style="width: 700px; height: 500px"></quorum-cluster></main>
    <script type="module" src="${new URL('quorum-cluster.js', page.url())}"></script>`;
  await page.goto(await serveSimply('', (_, response) => response.setHeader('content-type', 'text/html').end(host)));
  const frame = await (await page.locator('iframe').elementHandle()).contentFrame();
  await isThere(frame);
  await find(frame, '.suggested').click();
  await advanceUntil(frame, '.pg-experiment', 'Cut all power');
  await named(frame, 'Cut all power').click();
  await expect(find(frame, '.suggested')).toHaveText('Restart all');
  await expectAllAbilities(frame);
  expect(await frame.evaluate(() => sessionStorage.length)).toBe(0);
});

exploreTest('election timers move between two ticks of the app, and need no frames once a leader is elected', {}, async (page) => {
  await page.evaluate(() => {
    const request = requestAnimationFrame.bind(window);
    window.requestedFrames = 0;
    window.nextFrame = () => new Promise((done) => { request(() => request(done)); });
    window.requestAnimationFrame = (callback) => ++window.requestedFrames && request(callback);
  });
  await button(page, 'crash').click();
  await advanceUntil(page, '[data-speed="1×"]');
  await advance(page, 300);
  const arc = member(page, 1).locator('.timer .arc');
  // The app ticks every 95 ms.
  for (let frame = 0; frame < 8; frame++) {
    await page.evaluate(() => window.nextFrame());
    const before = await arc.getAttribute('d');
    await advance(page, 16);
    await expect(arc).not.toHaveAttribute('d', before);
  }
  await advanceUntil(page, '.member[data-role=leader]');
  await advance(page, 10_000);
  await expect.poll(() => page.evaluate(async () => {
    window.requestedFrames = 0;
    await window.nextFrame();
    return window.requestedFrames;
  })).toBe(0);
});

// The cluster stays in view: beside the workbench's panels, and in the iframes that Share writes.

import assert from 'node:assert/strict';

import { advanceUntil, installClock } from './clock.mjs';
import { cut, member, newCluster, pause, send } from './quorum.mjs';
import { pageTest } from './support.mjs';

const touch = { hasTouch: true, isMobile: true };
const elected = '?workbench&at=1.6';

/** Returns the elements whose center is outside the window, clipped or covered. Messages may pass over them. */
const hidden = (frame, selector) => frame.locator(selector).evaluateAll((all) => all.filter((one) => {
  const { x, y, width, height } = one.getBoundingClientRect();
  const top = document.elementsFromPoint(x + width / 2, y + height / 2).find((other) => !other.closest('.flights'));
  return !top || !(one.closest('.stage > svg') ?? one).contains(top);
}).map((one) => one.outerHTML.slice(0, 80)));

const panels = {
  scenarios: (page) => page.keyboard.press('l'),
  planner: (page) => page.keyboard.press('q'),
  inspector: (page) => page.locator('#open-inspector:visible, .drawer-button:visible').click(),
  console: (page) => page.keyboard.press('/'),
  cut: (page) => page.locator('#cut').click(),
};

for (const name of ['scenarios', 'planner', 'inspector', 'cut']) {
  pageTest(`the cluster has 40 % of a 1440×900 window beside the ${name}`, { address: elected, paused: true, main: name === 'inspector' }, async (page) => {
    await panels[name](page);
    await page.locator('#left, .inspector:visible, .cut-panel').waitFor();
    const { width, height } = await page.locator('.stage').boundingBox();
    assert.ok(width * height >= 0.4 * 1440 * 900, `${width}×${height}`);
  });
}

for (const size of [{ width: 1320, height: 588 }, { width: 667, height: 375, ...touch }, { width: 390, height: 664, ...touch }, { width: 900, height: 700 }]) {
  pageTest(`no panel covers the cluster at ${size.width}×${size.height}`, { address: elected, paused: true, ...size }, async (page) => {
    for (const [name, open] of Object.entries(panels)) {
      await page.evaluate(() => document.activeElement.blur());
      await open(page);
      assert.deepEqual(await hidden(page, '.member .disc, [data-testid=sentence]'), [], name);
      const { width, height } = await page.locator('.stage').boundingBox();
      assert.ok(width >= 280 && height >= 150, `${name}: ${width}×${height}`);
    }
    assert.deepEqual(await hidden(page, '.cut-panel .btn.primary'), []);
    assert.match(await page.locator('.chip').nth(2).textContent(), /infra3 leader/);
    await page.locator('.cut-panel .btn.primary').click();
    if (!size.hasTouch) return;
    await member(page, 3).tap();
    assert.deepEqual(await hidden(page, '.member .disc, [data-testid=sentence], .action-bar .actions .btn:first-child'), []);
  });
}

pageTest('the logs of 25 members leave room for a request and its response', { width: 1440, height: 900 }, async (page) => {
  await newCluster(page, 25);
  await pause(page);
  await send(page, 'put', 'name', 'joe', 1);
  await page.getByTestId('answer').waitFor();
  assert.deepEqual(await hidden(page, '[data-testid=answer], .verbs .btn'), []);
});

pageTest('the speed menu follows the shortcuts, and returns to automatic speed', { address: elected, paused: true }, async (page) => {
  const menu = page.locator('#speed');
  assert.equal(await menu.inputValue(), 'auto');
  await menu.selectOption('10');
  await menu.selectOption('9');
  await menu.selectOption('auto');
  await menu.blur();
  assert.equal(await menu.inputValue(), 'auto');
  await menu.selectOption('9');
  await menu.blur();
  await page.keyboard.press(']');
  assert.deepEqual([await menu.inputValue(), await page.getByTestId('speed').textContent()], ['10', '2×']);
  await page.keyboard.press('[');
  assert.equal(await menu.inputValue(), '9');
});

/** Pastes the code of the embed dialog into a host page of this size, presses the poster, and returns the iframe. */
async function paste(page, size, choice) {
  await page.locator('#share').click();
  await page.getByRole('button', { name: 'Embed in your page' }).click();
  if (choice) await page.getByRole('button', { name: choice }).click();
  const code = await page.locator('#embed-code').inputValue();
  const context = await page.context().browser().newContext({ viewport: { width: size.width, height: 667 }, hasTouch: size.hasTouch, isMobile: size.isMobile });
  const host = await context.newPage();
  await installClock(host);
  const url = new URL('host.html', page.url()).href;
  await host.route(url, (route) => route.fulfill({ contentType: 'text/html', body: `<!doctype html><meta name="viewport" content="width=device-width"><body style="margin:0">${code}` }));
  await host.goto(url);
  const frame = host.frames()[1];
  await frame.locator('#poster').click();
  await frame.locator('#app .side-tint').first().waitFor();
  return frame;
}

const scrolls = (frame) => frame.evaluate(() => [document.documentElement, ...document.querySelectorAll('#app :is(.page, main, .desk)')]
  .filter((one) => one.scrollHeight > one.clientHeight + 1).map((one) => one.className || one.tagName));

for (const size of [{ width: 800 }, { width: 375, ...touch }]) {
  pageTest(`the default embed is the playground at the shared moment, and fits an iframe of ${size.width}×500`, { address: elected, paused: true, main: size.width === 800 }, async (page) => {
    await cut(page, [1, 2]);
    const frame = await paste(page, size);
    await frame.locator('[data-press=write-a]').click();
    await advanceUntil(frame, '.pg-response', 'OK');
    assert.equal(await frame.locator('#app .side-tint').count(), 2);
    assert.deepEqual(await hidden(frame, '#app :is(.member .disc, [data-press=write-a], .pg-response[data-tone])'), []);
    assert.deepEqual(await scrolls(frame), []);
    await frame.page().context().close();
  });

  pageTest(`an embed with log and form plays after its poster, and fits an iframe of ${size.width}×500`, { address: elected, paused: true }, async (page) => {
    await cut(page, [1, 2]);
    const frame = await paste(page, size, 'Chosen parts');
    await frame.getByRole('button', { name: 'Put', exact: true }).click();
    await advanceUntil(frame, '.answers .outcome', 'OK');
    assert.deepEqual(await hidden(frame, '.member .disc, .write-form .primary, .answers .outcome, .logrow[data-member] .rowname'), []);
    assert.deepEqual(await scrolls(frame), []);
    await frame.locator('#cut').click();
    assert.deepEqual(await hidden(frame, '.member .disc, .cut-panel .btn.primary'), []);
    await frame.page().context().close();
  });
}

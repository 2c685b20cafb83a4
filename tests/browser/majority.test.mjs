// The cluster stays in view: beside the workbench's panels, and in the iframes that Share writes.

import assert from 'node:assert/strict';

import { advanceUntil, installClock } from './clock.mjs';
import { cut, member, newCluster, pause, send } from './quorum.mjs';
import { openShare } from './share-dialog.mjs';
import { pageTest } from './support.mjs';

const touch = { hasTouch: true, isMobile: true };
const elected = '?workbench&at=1.6';

/** Returns the elements whose center is outside the window, clipped or covered. Messages may pass over them. */
const hidden = (frame, selector) => frame.locator(selector).evaluateAll((all) => all.filter((one) => {
  const { x, y, width, height } = one.getBoundingClientRect();
  const top = document.elementsFromPoint(x + width / 2, y + height / 2).find((other) => !other.closest('.flights'));
  return !top || !(one.closest('.stage > svg') ? top.closest('.stage > svg') : one.contains(top));
}).map((one) => one.outerHTML.slice(0, 80)));

const panels = {
  scenarios: (page) => page.keyboard.press('l'),
  planner: (page) => page.keyboard.press('q'),
  inspector: (page) => page.locator('#open-inspector:visible, .drawer-button:visible').click(),
  console: (page) => page.keyboard.press('/'),
  cut: (page) => page.keyboard.press('x'),
};

for (const name of ['scenarios', 'planner', 'inspector', 'cut']) {
  pageTest(`the cluster has 40 % of a 1440×900 window beside the ${name}`, { address: elected, paused: true, main: name === 'inspector' }, async (page) => {
    await panels[name](page);
    await page.locator('#left, .inspector:visible, .sides-card').waitFor();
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
    assert.deepEqual(await hidden(page, '.sides-card .btn.primary'), []);
    await member(page, 1).click();
    await page.locator('.sides-card .btn.primary').click();
    if (!size.hasTouch) return;
    await member(page, 3).tap();
    assert.deepEqual(await hidden(page, '.member .disc, [data-testid=sentence], .card-actions .btn:first-child'), []);
  });
}

pageTest('the logs of 25 members leave room for a request and its response', { width: 1440, height: 900 }, async (page) => {
  await newCluster(page, 25);
  await pause(page);
  await send(page, 'put', 'name', 'joe', 1);
  await page.locator('.requests li').waitFor();
  assert.deepEqual(await hidden(page, '.requests li, .client-send .btn'), []);
});

pageTest('the speed menu follows the shortcuts, and returns to automatic speed', { address: elected, paused: true }, async (page) => {
  const menu = page.locator('.speed-menu select');
  assert.equal(await menu.inputValue(), 'auto');
  await menu.selectOption('10');
  await menu.selectOption('9');
  await menu.selectOption('auto');
  await menu.blur();
  assert.equal(await menu.inputValue(), 'auto');
  await menu.selectOption('9');
  await menu.blur();
  await page.keyboard.press(']');
  assert.deepEqual([await menu.inputValue(), await menu.locator(':checked').textContent()], ['10', '2× faster']);
  await page.keyboard.press('[');
  assert.equal(await menu.inputValue(), '9');
});

/** Pastes the code of the embed dialog into a host page of this size, presses the poster, and returns the iframe. */
async function paste(page, size, choice) {
  await openShare(page, 'Embed');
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
    const frame = await paste(page, size, 'Selected panels');
    await frame.getByRole('button', { name: /^Write .* client A/ }).click();
    await advanceUntil(frame, '.request-source', 'OK');
    assert.deepEqual(await hidden(frame, '.member .disc, .client-form .primary, .request-source, .logrow[data-member] .rowname'), []);
    assert.deepEqual(await scrolls(frame), []);
    await frame.locator('[data-press=network]').press('x');
    assert.deepEqual(await hidden(frame, '.member .disc, .sides-card .btn.primary'), []);
    await frame.page().context().close();
  });
}

/** Opens the task of *majority-lost*, in which a lone member keeps asking for pre-votes, in an iframe on a phone. */
async function taskInFrame(page, height) {
  await installClock(page);
  const url = new URL('host.html', page.url()).href;
  const iframe = `<iframe title="Quorum" src="./?lesson=majority-lost&step=3" width="100%" height="${height}" style="border:0"></iframe>`;
  const head = '<!doctype html><html lang="en"><title>A course</title><meta name="viewport" content="width=device-width">';
  const body = `${head}<body style="margin:0"><main>${iframe}<h1>A course</h1></main>`;
  await page.route(url, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(url);
  const frame = page.frames()[1];
  await frame.locator('.goal').waitFor();
  return frame;
}

for (const height of [443, 500, 640]) {
  pageTest(`a task's text gets the spare room in an iframe of 390×${height}`, { width: 390, height: 664, ...touch }, async (page) => {
    const frame = await taskInFrame(page, height);
    const gap = async (above) => {
      const [upper, lower] = await Promise.all([above, '.words'].map((part) => frame.locator(part).boundingBox()));
      return Math.round(lower.y - upper.y - upper.height);
    };
    assert.equal(await gap('.lesson-picture'), 0);
    await member(frame, 1).tap();
    await frame.locator('.detail-card').waitFor();
    assert.equal(await gap('.lesson-picture'), 0);
    assert.deepEqual(await hidden(frame, '.stage .member .disc, .goal, .card-actions .btn'), []);
  });
}

pageTest('the label of a lost message does not cover the meter', { width: 390, height: 664, ...touch }, async (page) => {
  const frame = await taskInFrame(page, 640);
  await advanceUntil(frame, '.stage:has(.meter[data-shown=true]) .loss + .loss');
  const covering = await frame.locator('.loss text').evaluateAll((labels) => {
    const meter = document.querySelector('.meter[data-shown=true] .meter-card').getBoundingClientRect();
    return labels.map((label) => label.getBoundingClientRect())
      .filter(({ left, right, top, bottom }) => left < meter.right && meter.left < right && top < meter.bottom && meter.top < bottom).length;
  });
  assert.equal(covering, 0);
});

pageTest('a console step on a phone leaves the ring its whole width', { address: '?lesson=leases-and-watches&step=3', width: 390, height: 664, ...touch }, async (page) => {
  await page.locator('.about-console .console').waitFor();
  assert.equal((await page.locator('.stage').boundingBox()).width, 390);
});

pageTest('the key table beside a console has readable keys and shows every member', { address: '?lesson=leases-and-watches&step=3', width: 1396, height: 858 }, async (page) => {
  await page.locator('.about-console .console').waitFor();
  const [key, table, panel] = await Promise.all(['.stored tbody th', '.stored table', '.lesson-table'].map((part) => page.locator(part).first().boundingBox()));
  assert.ok(key.width >= 110, `${key.width} px for the key`);
  assert.ok(table.x + table.width <= panel.x + panel.width, 'the last column is clipped');
  const [caption, stage] = await Promise.all(['.key-caption, .applied-key', '.stage'].map((part) => page.locator(part).first().boundingBox()));
  assert.ok(caption.x + caption.width <= stage.x + stage.width, 'the caption is clipped');
});

for (const size of [{ width: 360, height: 830, ...touch }, { width: 390, height: 664, ...touch }, { width: 667, height: 375, ...touch }, { width: 900, height: 700 }]) {
  pageTest(`the branches panel covers neither the cluster nor the header at ${size.width}×${size.height}`, { address: elected, paused: true, ...size }, async (page) => {
    for (const id of ['1', '2']) {
      await page.getByRole('button', { name: /back/i }).first().evaluate((button) => button.click());
      await page.keyboard.press(id);
      await page.keyboard.press('c');
    }
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Branches (3)' }).click();
    const [panel, stage] = await Promise.all(['.branches', '.stage'].map((part) => page.locator(part).boundingBox()));
    assert.ok(panel.y >= stage.y, 'it covers the header');
    assert.ok(panel.x >= stage.x + stage.width - 1 || panel.y >= stage.y + stage.height - 1, 'it covers the stage');
    await page.locator('.branches').getByRole('button', { name: 'Switch to branch' }).last().click();
    assert.equal(await page.locator('.branches [data-current=true] input').inputValue(), 'branch 2');
  });
}

pageTest('the playback controls and the embed preview are whole at 360×830', { address: elected, paused: true, width: 360, height: 830, ...touch }, async (page) => {
  const clipped = async (inner, outer) => {
    const [part, whole] = await Promise.all([inner, outer].map((selector) => page.locator(selector).boundingBox()));
    return Math.max(0, Math.round(part.x + part.width - whole.x - whole.width) - 2);
  };
  const menu = await clipped('.history-controls select', '.transport');
  await openShare(page, 'Embed');
  assert.deepEqual({ menu, preview: await clipped('.embed-view iframe', '.embed-view') }, { menu: 0, preview: 0 });
});

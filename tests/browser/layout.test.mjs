// The bars and corners of the page: one row, nothing on top of anything else, whatever the window and the language.

import assert from 'node:assert/strict';

import { languages } from './content.mjs';
import { cut, leftOpen, member, pause, setSpeed, speeds, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('left', 'log');

const sizes = [[1440, 900], [1280, 720], [1024, 768], [390, 844], [360, 740], [800, 500]].map(([width, height]) => ({ width, height }));

/** The boxes of what is in sight. */
const boxes = (page, selector) => page.locator(selector).evaluateAll((all) => all.map((one) => {
  const { left, right, top, bottom } = one.getBoundingClientRect();
  return { name: one.textContent.trim() || one.id, left, right, top, bottom };
}).filter((box) => box.right > box.left));

const overlap = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;

/** Buttons, labels and headings whose text does not fit, or that leave the window. */
function cutOff(page) {
  return page.evaluate(() => {
    const found = [];
    for (const element of document.querySelectorAll('button, label, h1, h2, legend, summary, .vital, dt, output, select')) {
      const box = element.getBoundingClientRect();
      const style = getComputedStyle(element);
      if (box.width < 2 || style.visibility === 'hidden' || element.closest('.visually-hidden, .share-text')) continue;
      const name = `${element.tagName} ${element.id || element.className || ''} “${element.textContent.trim().slice(0, 40)}”`;
      const scrolls = element.closest('.scroller, .detail-card, .inspector, .left, .drawer, .panel, dialog, .screen, .requests, .sheet');
      if (!scrolls && (box.left < -1 || box.right > innerWidth + 1 || box.top < -1 || box.bottom > innerHeight + 1)) {
        found.push(`${name} leaves the window`);
      }
      // Names of branches and the like may end in … and are whole in their title.
      const shortened = style.textOverflow === 'ellipsis';
      if (!shortened && element.scrollWidth > element.clientWidth + 1 && style.display !== 'inline') found.push(`${name} is cut off`);
    }
    return found;
  });
}

for (const size of sizes) {
  for (const { tag: locale } of languages) {
    const touch = size.width < 600 ? { hasTouch: true, isMobile: true } : {};
    pageTest(`bars and corners are in order and no word is cut off in ${locale}, ${size.width}×${size.height}`, { soak: size.width !== 390, ...size, ...touch, locale }, async (page) => {
      await setSpeed(page, speeds.fastest);
      await untilLeader(page);
      await page.keyboard.press('Space');
      assert.deepEqual(await cutOff(page), []);
      await page.locator('#new-cluster').click();
      assert.deepEqual(await cutOff(page), []);
      await page.keyboard.press('Escape');
      const buttons = await boxes(page, '.topbar > .btn, .topbar-toggle:visible, #theme:visible, .topbar > .anchor > .btn');
      const rows = new Set(buttons.map((box) => Math.round((box.top + box.bottom) / 2)));
      assert.equal(rows.size, 1, `one row: ${JSON.stringify(buttons)}`);
      // The numbers of the vitals stand in a line, and so do their names.
      const numbers = await boxes(page, '.vital > b[data-vital]');
      assert.ok(Math.max(...numbers.map((box) => box.bottom)) - Math.min(...numbers.map((box) => box.bottom)) < 2, JSON.stringify(numbers));
      await page.locator('[data-press=network]').click();
      const controls = [...await boxes(page, '.stagebar .btn'), ...await boxes(page, '.stagewrap > .switch .btn')];
      // A narrow stage shows only the views that it can switch to.
      assert.equal(controls.length, (await page.locator('.stage').boundingBox()).width < 520 ? 4 : 5);
      const members = await boxes(page, '.member .disc');
      const cards = await boxes(page, '.client rect');
      for (const [i, one] of controls.entries()) {
        assert.ok(one.left >= 0 && one.right <= size.width, `${one.name} is in sight`);
        for (const other of [...controls.slice(i + 1), ...members, ...cards]) {
          assert.ok(!overlap(one, other), `${one.name} lies over ${other.name}: ${JSON.stringify([one, other])}`);
        }
      }
    });
  }
}

pageTest('at 1024 all five logs are in sight', { width: 1024, height: 768 }, async (page) => {
  await setSpeed(page, speeds.fastest);
  await untilLeader(page);
  await pause(page);
  const edge = await page.locator('.logs .scroller').evaluate((one) => one.getBoundingClientRect().bottom);
  const rows = await boxes(page, '.logrow[data-member] .cell');
  assert.ok(rows.length > 0 && rows.every((row) => row.bottom <= edge + 1), `${edge}: ${JSON.stringify(rows.at(-1))}`);
});

pageTest('a wide and low window shows the log and the form, and has buttons for the other panels', { width: 1320, height: 588, parts: [] }, async (page) => {
  for (const name of ['Scenarios', 'Inspector']) await page.locator('.parts').getByRole('button', { name }).click();
  for (const panel of ['#sheet-log', '#sheet-write', '#left', '#sheet-member']) await page.locator(panel).waitFor();
  assert.deepEqual(await cutOff(page), []);
});

pageTest('on a phone the sheets are whole: their heads, the first log, the newest entry, the form', { width: 390, height: 844, hasTouch: true, isMobile: true }, async (page) => {
  await setSpeed(page, speeds.fastest);
  const leader = await untilLeader(page);
  await pause(page);
  const top = await page.locator('main').evaluate((one) => one.getBoundingClientRect().top);
  const sheets = [['Scenarios', '#left'], ['Member', '#sheet-member'], ['Client', '#sheet-write'], ['Log', '#sheet-log']];
  for (const [name, sheet] of sheets) {
    await page.locator('.sheets').getByRole('button', { name }).click();
    const [box] = await boxes(page, sheet);
    assert.ok(box.top >= top, `${name}: ${box.top} is above ${top}`);
    if (name === 'Client') assert.deepEqual(await cutOff(page), []);
    if (name !== 'Log') await page.keyboard.press('Escape');
  }
  const [head] = await boxes(page, '.logrow.head .index');
  const [edge] = await boxes(page, `.logrow[data-member="${leader}"] .rowname`);
  const [first] = await boxes(page, '.logrow[data-member="1"] .cell');
  assert.ok(first.top >= head.bottom - 1 && first.left >= edge.right - 1, JSON.stringify([head, edge, first]));
});

pageTest('the labels of the sides lie over no member and no control', { soak: true }, async (page) => {
  await setSpeed(page, speeds.fastest);
  const leader = await untilLeader(page);
  await pause(page);
  for (const side of [[1], [2, 3], [1, 2], [4, 5], [leader]]) {
    await cut(page, side);
    await member(page, side[0]).click();
    const labels = await boxes(page, '.side-label');
    assert.equal(labels.length, 2);
    const others = [...await boxes(page, '.member .disc'), ...await boxes(page, '.stagebar .btn'), ...await boxes(page, '.switch .btn')];
    for (const other of others) assert.ok(!labels.some((label) => overlap(label, other)), `${side}: a label lies over ${other.name}`);
    await page.getByRole('button', { name: 'Heal the network', exact: true }).first().click();
    await page.keyboard.press('Escape');
  }
});

for (const size of [[1440, 900], [1024, 768], [390, 844]].map(([width, height]) => ({ width, height }))) {
  pageTest(`what opens in the bars lies over all that is between them, ${size.width}×${size.height}`, { soak: size.width !== 390, ...size }, async (page) => {
    await setSpeed(page, speeds.fastest);
    await untilLeader(page);
    await pause(page);
    // Panels beside the stage that may cover it, when the window is small.
    if (size.width < 1200) await page.locator('.sheets .drawer-button').click();
    const covered = (selector) => page.locator(selector).evaluate((panel) => {
      const { left, right, top, bottom } = panel.getBoundingClientRect();
      const points = [0.1, 0.5, 0.9].flatMap((x) => [0.1, 0.5, 0.9].map((y) => [left + (right - left) * x, top + (bottom - top) * y]));
      const inSight = points.filter(([x, y]) => x >= 0 && y >= 0 && x < innerWidth && y < innerHeight);
      return inSight.filter(([x, y]) => !panel.contains(document.elementFromPoint(x, y))).map(String);
    });
    await page.locator('#new-cluster').click();
    assert.deepEqual(await covered('.anchor > .panel'), [], 'nothing lies over the panel of the top bar');
    await page.keyboard.press('Escape');
    // On a phone, the timeline and its buttons give way to the inspector.
    if (size.width < 600) await page.locator('.sheets').getByRole('button', { name: 'Log' }).click();
    await page.locator('#branches').click();
    assert.deepEqual(await covered('.branches'), [], 'nor over the panel of the branches');
  });
}

pageTest('no rule has the browser look through the whole page whenever something in it changes', {}, async (page) => {
  const rules = await page.evaluate(() => {
    const within = (rule) => [rule.selectorText ?? '', ...[...(rule.cssRules ?? [])].flatMap(within)];
    return [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules].flatMap(within));
  });
  assert.ok(rules.length > 500);
  assert.deepEqual(rules.filter((rule) => /(\.page|main|\.stage|\.stagecol|\.lesson-world)\b[^\s>]*:has\(/.test(rule)), []);
});

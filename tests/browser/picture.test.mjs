// Pictures for slides, strips, and handouts.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';

import { isThere } from '../../scripts/browser.mjs';
import { root } from '../../scripts/tools.mjs';
import { saved } from './consumer.mjs';
import { cut, member, send, step, stepUntil, until } from './quorum.mjs';
import { openImage, openShare } from './share-dialog.mjs';
import { accessible, pageTest } from './support.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
/** The first cluster, which has its leader by then: infra3. */
const address = '?workbench&at=3&play=no';
const arrived = (page) => page.getByTestId('clock').getByText('3.000 s').waitFor();

const asAddress = (bytes, type) => `data:image/${type};base64,${bytes.toString('base64')}`;

/** The share of the marks on a screenshot that a saved SVG does not have at the same place, or has in addition. */
async function unlike(page, stage, svg) {
  return page.evaluate(async ([stage, file]) => {
    const load = async (src) => {
      const image = Object.assign(new Image(), { src });
      await image.decode();
      return image;
    };
    const [seen, copy] = [await load(stage), await load(file)];
    const pixels = (image) => {
      const pen = Object.assign(document.createElement('canvas'), { width: seen.width, height: seen.height }).getContext('2d');
      pen.drawImage(image, 0, 0, seen.width, seen.height);
      return pen.getImageData(0, 0, seen.width, seen.height).data;
    };
    const [one, other] = [pixels(seen), pixels(copy)];
    const differs = (a, at, b, there) => [0, 1, 2].some((colour) => Math.abs(a[at + colour] - b[there + colour]) > 70);
    // Edges are smoothed in another way, so a pixel may be that beside it.
    const near = [-1, 0, 1].flatMap((row) => [-1, 0, 1].map((column) => 4 * (row * seen.width + column)));
    const lacks = (a, at, b) => near.every((by) => differs(a, at, b, at + by));
    let [marks, wrong] = [0, 0];
    for (let at = 0; at < one.length; at += 4) {
      if (differs(one, at, one, 0)) marks++;
      if (lacks(one, at, other) || lacks(other, at, one)) wrong++;
    }
    return wrong / marks;
  }, [asAddress(stage, 'png'), asAddress(svg, 'svg+xml')]);
}

for (const [width, height, theme, soak] of [[1280, 720, 'light', false], [2400, 1500, 'dark', true]]) {
  pageTest(`a saved picture is the drawing that the page has rendered, without buttons, at ${width}`, { address, width, height, theme, soak }, async (page) => {
    await arrived(page);
    await cut(page, [1]);
    await member(page, 5).click();
    await page.locator('.detail-card').getByRole('button', { name: 'Pause' }).click();
    await page.keyboard.press('Escape');
    await send(page, 'put', 'name', 'joe', 3);
    await stepUntil(page, async () => await page.getByTestId('loss').count() > 0 && await page.locator('.flight').count() > 0);
    await openShare(page, 'Image');
    // The app removes a drawing once it has copied it.
    await button(page, 'Still').waitFor();
    await page.evaluate(() => new MutationObserver((changes) => {
      for (const { addedNodes } of changes) for (const node of addedNodes) window.drawing = node.closest?.('.image-drawing') ?? node.querySelector?.('.image-drawing') ?? window.drawing;
    }).observe(document.querySelector('.share'), { childList: true, subtree: true }));
    await openImage(page, 'Still');
    await accessible(page);
    const [svg, png] = [await saved(page, 'Save SVG'), await saved(page, 'Save PNG')];
    assert.doesNotMatch(svg.toString().replace(/<style>.*<\/style>/, ''), /var\(|class=|style|foreignObject|paint-order|drag to move/);
    assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [2560, 1440]);
    await page.keyboard.press('Escape');
    await page.evaluate(() => document.body.prepend(window.drawing));
    const share = await unlike(page, await page.locator('.image-frame').screenshot(), svg);
    await page.evaluate(() => window.drawing.remove());
    assert.ok(share < 0.005, `${share} of the picture differs`);
  });
}

pageTest('messages over time are saved as they are seen, too', { soak: true, address }, async (page) => {
  await arrived(page);
  await button(page, 'Sequence').click();
  await openImage(page, 'Still');
  assert.match((await saved(page, 'Save SVG')).toString(), />infra5<[^]*>leader T1<|>leader T1<[^]*>infra5</);
  assert.ok((await saved(page, 'Save PNG')).readUInt32BE(16) >= 1920);
});

pageTest('a storyboard shows the range between the handles, with the captions that the user gives it', { address }, async (page) => {
  await arrived(page);
  await member(page, 3).click();
  await page.locator('.detail-card').getByRole('button', { name: 'Crash' }).click();
  await stepUntil(page, async () => await page.locator('.member[data-role=leader]').count() > 0);
  await step(page, 0.2);
  await openImage(page, 'Storyboard');
  const sentences = () => page.locator('.storyboard-captions textarea').evaluateAll((all) => all.map((one) => one.value));
  const told = await sentences();
  [/^infra3 is the leader/, /^infra3 crash/, /votes/, /^infra2 won .* the leader of term 2/].forEach((says, place) => assert.match(told[place], says));
  const previewed = async () => decodeURIComponent(await page.locator('.image-preview img').getAttribute('src'));
  const panels = (await previewed()).split(/font-weight="700">\d<\/text><text [^>]*text-anchor="end"/).slice(0, 4);
  assert.deepEqual(panels.map((panel) => panel.split('d="M-11 0l4 -11').length - 1), [1, 0, 0, 1], 'crowns');
  await accessible(page);

  const track = await page.locator('.range-track > i').boundingBox();
  const from = Number(await page.locator('#range-from').inputValue()) / 200;
  // The handle stands to the left of its moment.
  await page.mouse.move(track.x + from * track.width - 6, track.y);
  await page.mouse.down();
  await page.mouse.move(track.x - 40, track.y, { steps: 3 });
  await page.mouse.up();
  assert.match(await previewed(), />0\.000 s</);
  await page.mouse.click(track.x + 60, track.y);
  assert.doesNotMatch(await previewed(), />0\.000 s</);
  await page.getByLabel('Start of the time range').press('Home');
  await page.getByLabel('Caption for panel 4').fill('A new <leader> & peace.');
  const firstDrawing = async () => (await previewed()).split('</title>')[1].split('font-weight="700">1<')[0];
  const before = await firstDrawing();
  await page.getByLabel('Start of the time range').press('ArrowRight');
  assert.notEqual(await firstDrawing(), before, 'the picture is of the new moment');
  assert.doesNotMatch(await previewed(), />0\.000 s</);

  const svg = (await saved(page, 'Save SVG')).toString();
  // The page's policy applies to the parsed document, and refuses the style sheet with the fonts.
  const texts = await page.evaluate((svg) => [...new DOMParser().parseFromString(svg, 'image/svg+xml').querySelectorAll('text:not([stroke])')]
    .map((text) => text.textContent), svg.replace(/<style>.*<\/style>/, ''));
  assert.equal(texts.filter((text) => text === 'infra1').length, 4);
  assert.ok(texts.includes('A new <leader> & peace.') && texts.some((text) => text.startsWith('infra3 crash')), texts.join('|'));
  await page.setViewportSize({ width: 320, height: 633 });
  assert.equal(await page.locator('.share-body').evaluate((strip) => strip.scrollWidth - strip.clientWidth), 0);
  await page.keyboard.press('Escape');
  await page.locator('.stagewrap .stage').waitFor();
});

/** What the browser would put on paper: its text, and what sticks out or is cut off. */
async function printed(page) {
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await page.locator('.printout').waitFor();
  const paper = await page.evaluate(() => {
    const within = (one, around) => {
      const [inner, outer] = [one, around].map((it) => it.getBoundingClientRect());
      return inner.left >= outer.left - 1 && inner.right <= outer.right + 1 && inner.bottom <= outer.bottom + 1;
    };
    const sheet = document.querySelector('.printout');
    const discs = [...sheet.querySelectorAll('.still .disc')];
    const blocks = [...sheet.querySelectorAll('.step > :not(.scaled, .knows) :is(p, li, pre, table)')];
    const cutOff = [...discs.filter((disc) => !within(disc, disc.closest('.scaled, figure'))),
      ...blocks.filter((block) => !within(block, block.closest('.step > *')) || block.scrollWidth > block.clientWidth + 1)];
    return {
      text: document.body.innerText, discs: discs.length, ink: getComputedStyle(sheet).color, cutOff: cutOff.map((one) => one.outerHTML.slice(0, 99)),
    };
  });
  await page.emulateMedia({ media: null });
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
  await page.locator('.printout').waitFor({ state: 'detached' });
  return paper;
}

pageTest('a lesson is printed whole and light, from a dark phone too', { address: '?lesson=leader-crashes', width: 390, height: 664, theme: 'dark' }, async (page) => {
  await page.locator('.member[data-member]').first().waitFor();
  const { text, discs, ink, cutOff } = await printed(page);
  assert.match(text, /1\. One member is the leader[^]*2\. What if it crashes\?[^]*The others elect a new leader[^]*3\. Your turn[^]*Summary/);
  assert.doesNotMatch(text, /Next|Step 1/);
  assert.deepEqual([discs, ink, cutOff], [15, 'rgb(29, 33, 40)', []]);
  // The browser waits for nobody when it prints.
  await page.goto(new URL('?lesson=pods', page.url()).href);
  await isThere(page);
  assert.ok((await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g).length > 1, 'seven steps need several sheets');
});

pageTest('the workbench is printed with what has happened, and the button waits for that', { soak: true, address }, async (page) => {
  await arrived(page);
  await cut(page, [3]);
  await page.evaluate(() => { window.print = () => { window.had = document.querySelectorAll('.printout .disc').length; }; });
  await openImage(page, 'Still');
  await button(page, 'Print…').click();
  await until(page, () => window.had === 5);
  const { text, cutOff } = await printed(page);
  assert.match(text, /at 3\.000 s[^]*What happened[^]*infra3 won 3 of 5 votes[^]*3\.000 s/);
  assert.deepEqual(cutOff, []);
});

for (const shard of [0, 1, 2]) {
  pageTest(`every lesson fits on paper, shard ${shard}`, { address: '?lesson=keys', soak: true }, async (page) => {
    const cutOff = {};
    for (const lesson of readdirSync(`${root}/lessons`).filter((name) => !name.includes('.')).filter((_, i) => i % 3 === shard)) {
      await page.goto(new URL(`?lesson=${lesson}&lang=pt`, page.url()).href);
      await isThere(page);
      const paper = await printed(page);
      if (paper.cutOff.length > 0) cutOff[lesson] = paper.cutOff;
    }
    assert.deepEqual(cutOff, {});
  });
}

// The Share dialog, and the GIF that it saves.

import { copyFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { isThere } from '../../scripts/browser.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { advance, installClock } from './clock.mjs';
import { pasted, saved, viewed } from './consumer.mjs';
import { decodeGif, previewedStatusWidth, statusWidth } from './gif.mjs';
import { openImage, openShare } from './share-dialog.mjs';
import { accessibleInBothThemes, pageTest, test } from './support.mjs';

const { expect } = tools('@playwright/test');

const laptop = { address: '?poster', width: 1280, height: 720 };
const phone = { address: '?poster', width: 390, height: 664, hasTouch: true, isMobile: true };
const button = (page, name) => page.getByRole('button', { name, exact: true });

/** Opens a page on the fake clock, and presses buttons of the playground. */
async function visit(page, url, ...buttons) {
  await installClock(page);
  await page.goto(new URL(url, page.url()).href);
  await isThere(page);
  for (const name of buttons) await page.locator(`#app [data-press=${name}]`).click();
}

async function openAnimation(page) {
  await openShare(page, 'Image');
  await expect(page.locator('#save-gif')).toBeEnabled({ timeout: 60_000 });
}

function singleFileUrl() {
  const file = test.info().outputPath('quorum.html');
  copyFileSync(`${root}dist/quorum.html`, file);
  return pathToFileURL(file).href;
}

for (const [name, options, url] of [['a laptop', { ...laptop, main: true }, () => './'], ['a phone', phone, () => './'], ['the single file', { ...laptop, soak: true }, singleFileUrl]]) {
  pageTest(`three clicks save a GIF of six members split 3 | 3: ${name}`, options, async (page) => {
    await visit(page, url(), 'more', 'network');
    await page.locator('#share').click();
    await page.getByRole('tab', { name: 'Image' }).click();
    await expect(button(page, 'Save GIF')).toBeEnabled({ timeout: 60_000 });
    await expect(button(page, 'Save GIF')).toBeInViewport({ ratio: 1 });
    const previewed = await page.evaluate(previewedStatusWidth);
    const seconds = Number(/\d+/.exec(await page.locator('.image-note').innerText())[0]);
    const gif = decodeGif(await saved(page, 'Save GIF'));

    expect([gif.width, gif.height, gif.loops]).toEqual([1280, 720, 0]);
    expect(Math.round(gif.durations.reduce((sum, ms) => sum + ms) / 1_000)).toBe(seconds);
    expect([Math.min(...gif.durations), gif.durations.at(-1)]).toEqual([60, 3_000]);
    expect(gif.areas.filter((area) => area < 1280 * 720 * 0.6).length).toBeGreaterThan(gif.areas.length / 2);
    const widths = Array.from(gif.pictures(), statusWidth);
    // Another font, or another state, would give another width.
    expect(Math.abs(widths[0] - previewed)).toBeLessThan(8);
    expect(Math.min(...widths)).toBeGreaterThan(200);
    expect(new Set(widths).size).toBeGreaterThan(2);
    await expect(page.locator('.image-progress')).toContainText(/^Saved quorum-.*\.gif/);
  });
}

pageTest('a still is the same file in every window, and is what the preview shows', laptop, async (page) => {
  const files = [];
  for (const [width, height] of [[1280, 720], [360, 600], [2600, 1500]]) {
    await page.setViewportSize({ width, height });
    await page.evaluate(() => { for (const area of [localStorage, sessionStorage]) area.clear(); });
    await visit(page, `?playground&play=no&utm_source=${width}`, 'network', 'write-b', 'step-forward', 'step-forward');
    await openImage(page, 'Still');
    files.push((await saved(page, 'Save SVG')).toString());
    expect(await page.locator('.image-preview img').getAttribute('src')).toBe(`data:image/svg+xml,${encodeURIComponent(files.at(-1))}`);
  }
  expect(new Set(files).size).toBe(1);
  const { texts, clipped } = await viewed(page, Buffer.from(files[0]));
  expect(texts).toEqual(expect.arrayContaining(['2 of 5', 'joe', 'no-op', 'Client B']));
  expect(clipped).toEqual([]);
});

pageTest('no label is cut off at the edge of a frame', laptop, async (page) => {
  await visit(page, './?lang=pt', 'more', 'network');
  await page.locator('#share').click();
  await page.locator('#share-tab-image').click();
  await expect(page.locator('#save-gif')).toBeEnabled({ timeout: 60_000 });
  await page.locator('#range-from').press('End');
  const notes = page.locator('.image-frame .member-label .note');
  await expect(notes.filter({ hasText: 'candidato' })).toHaveCount(6);
  const overflow = await notes.evaluateAll((all) => all.map((note) => {
    const [inner, outer] = [note, note.closest('.stage')].map((one) => one.getBoundingClientRect());
    return Math.max(outer.left - inner.left, inner.right - outer.right);
  }));
  expect(Math.max(...overflow)).toBeLessThanOrEqual(0);
});

pageTest('the preview plays and pauses, and the handles change the range', laptop, async (page) => {
  await visit(page, './', 'write-a');
  await openAnimation(page);
  await accessibleInBothThemes(page);
  const status = page.locator('.frame-status');
  await expect(status).toContainText('is the leader');
  await advance(page, 1_600);
  await expect(status).toContainText('Client A sends ann');
  const message = page.locator('.image-frame .flight.request > svg').first();
  const before = await message.getAttribute('style');
  await advance(page, 120);
  await expect(message).not.toHaveAttribute('style', before);
  await button(page, 'Pause the preview').click();
  await advance(page, 3_000);
  await expect(status).not.toContainText('forwards');

  const note = await page.locator('.image-note').innerText();
  const { x, y, width, height } = await page.locator('.range-track > i').boundingBox();
  await page.mouse.move(x + width + 6, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + 0.3 * width, y + height / 2, { steps: 3 });
  await expect(status).toContainText('appends and sends');
  await page.mouse.up();
  await expect(page.locator('#save-gif')).toBeEnabled();
  await expect(page.locator('.image-note')).not.toHaveText(note);
  await expect(status).toContainText('appends and sends');
});

pageTest('in an image, the labels of the sides stay clear of a pre-candidate\'s role', laptop, async (page) => {
  const script = 'start 3 members\nput a 1\nisolate follower:1\nwait 1s\n# Write\nput a 2';
  await visit(page, `./?playground#s=${encodeURIComponent(script)}`);
  await openAnimation(page);
  await expect(page.locator('.image-frame .member-label .note', { hasText: 'pre-candidate' })).toHaveCount(1);
  await expect(page.locator('.image-frame .side-label')).toHaveCount(2);
  const covered = await page.locator('.image-frame').evaluate((frame) => {
    const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const roles = [...frame.querySelectorAll('.member-label .note')].map((role) => role.getBoundingClientRect());
    const texts = [...frame.querySelectorAll('.side-label text')];
    return texts.filter((text) => roles.some((role) => overlap(role, text.getBoundingClientRect()))).map((text) => text.textContent);
  });
  expect(covered).toEqual([]);
});

pageTest('Cancel stops the export, saves nothing and leaves the run as it was', laptop, async (page) => {
  await visit(page, './', 'crash');
  const downloads = [];
  page.on('download', (download) => downloads.push(download));
  await page.locator('#share').click();
  const link = await page.locator('#share-link').inputValue();
  await openAnimation(page);
  await button(page, 'Save GIF').press('Enter');
  await expect.poll(() => page.locator('.image-progress progress').getAttribute('value').then(Number)).toBeGreaterThan(2);
  await expect(button(page, 'Cancel')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('.image-progress progress')).toHaveCount(0);
  await expect(button(page, 'Save GIF')).toBeFocused();
  await advance(page, 1_000);
  await page.keyboard.press('Escape');
  await page.locator('#share').click();
  await expect(page.locator('#share-link')).toHaveValue(link);
  expect(downloads).toEqual([]);
});

pageTest('a browser that blocks reading a canvas gets an error instead of a file', laptop, async (page) => {
  await visit(page, './', 'write-a');
  await openAnimation(page);
  await page.evaluate(() => { CanvasRenderingContext2D.prototype.getImageData = () => { throw new Error('blocked'); }; });
  await button(page, 'Save GIF').click();
  await expect(page.getByRole('alertdialog')).toContainText('could not create the image');
  await page.getByRole('alertdialog').getByRole('button', { name: 'Close' }).click();
  await expect(button(page, 'Save GIF')).toBeEnabled();
});

pageTest('markup in a value stays text in the image, and local Markdown has no link', laptop, async (page) => {
  await visit(page, './');
  await page.locator('#app .pg-client').first().getByLabel('value').fill('</text>');
  for (const name of ['write-a', 'step-forward']) await page.locator(`#app [data-press=${name}]`).click();
  await openImage(page, 'Still');
  const { texts } = await viewed(page, await saved(page, 'Save SVG'));
  expect(texts.join('\n')).toContain('Client A sends </text> to');
  await button(page, 'Copy Markdown').click();
  await expect(page.locator('.image-markdown')).toContainText('has no link, because this copy of Quorum is only reachable from your computer');
  expect(await pasted(page)).toMatch(/^!\[An etcd cluster with 5 members\. .*\\<\/text\\> to .*\]\(quorum-[\d.]+\.svg\)$/);
});

for (const size of [laptop, phone, { ...laptop, width: 640, height: 360 }]) {
  pageTest(`the main button of each tab is in view at ${size.width}×${size.height}`, size, async (page) => {
    await visit(page, './', 'write-a');
    for (const [tab, name] of [['Link', 'Copy'], ['Image', 'Save GIF'], ['Embed', 'Copy'], ['File', 'Save as a file']]) {
      await openShare(page, tab);
      await expect(button(page, name)).toBeInViewport({ ratio: 0.99 });
      await expect(page.locator('#close-share')).toBeInViewport({ ratio: 0.99 });
      expect(await page.locator('.share-body').evaluate((body) => body.scrollWidth - body.clientWidth)).toBe(0);
      await accessibleInBothThemes(page);
    }
  });
}

for (const lang of ['en', 'pt']) {
  pageTest(`a narrow phone has the tabs in one row, and no choice is cut off (${lang})`, { ...phone, width: 333, height: 771 }, async (page) => {
    await visit(page, `./?lang=${lang}`);
    await page.locator('#share').click();
    await page.locator('#share-tab-embed').click();
    await expect(page.locator('#embed-code')).toBeVisible();
    const tops = () => page.locator('.share [role=tab]').evaluateAll((tabs) => new Set(tabs.map((tab) => tab.offsetTop)).size);
    const cutOff = () => page.locator('.share .segments button').evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length);
    await expect.poll(tops).toBe(1);
    await expect.poll(cutOff).toBe(0);
  });
}

pageTest('hiding the answers copies the link to the logs again', laptop, async (page) => {
  await visit(page, '?logs=1,2/1/1,3');
  await page.locator('#share').click();
  await expect(page.getByRole('dialog')).toContainText('Copied.');
  await page.getByRole('dialog').getByLabel('Hide the answers').check();
  expect(await pasted(page)).toMatch(/\?logs=1,2\/1\/1,3&answers=hidden$/);
});

pageTest('the exam question prints on one sheet, and its image has no clipped text', { ...laptop, theme: 'dark' }, async (page) => {
  await visit(page, '?logs=1,2,4/1,2/1,2/1/1,3&answers=hidden');
  await openShare(page, 'Image');
  for (const isHidden of [true, false]) {
    await page.getByRole('dialog').getByLabel('Hide the answers').setChecked(isHidden);
    const { texts, clipped } = await viewed(page, await saved(page, 'Save SVG'));
    expect([texts.includes('Yes: 5 of 5'), clipped]).toEqual([!isHidden, []]);
  }
  await page.getByRole('dialog').getByLabel('Hide the answers').check();
  await page.evaluate(() => { window.print = () => {}; });
  await button(page, 'Print…').click();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.printout .sheet-question')).toHaveCount(3);
  await expect(page.locator('.printout .sheet-name').first()).toHaveCSS('fill', 'rgb(29, 33, 40)');
  await expect(page.locator('dialog.share')).toBeHidden();
  expect(await page.locator('body').innerText()).not.toContain('Show answer');
  expect((await page.pdf({ format: 'A4' })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
  await page.emulateMedia({ media: null });
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));
});

// Copied texts and saved images, read back as their consumers do. The tests of sharing, homework, comparisons, incidents and
// "For real" do the same for their own exports.

import assert from 'node:assert/strict';

import { pasted, saved, viewed } from './consumer.mjs';
import { crashUnderLoad, until } from './quorum.mjs';
import { openImage, openShare } from './share-dialog.mjs';
import { pageTest } from './support.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });

/**
 * Returns the share of a PNG's drawn pixels that differ from an SVG at the same size.
 * @param {import('@playwright/test').Page} page
 * @param {Buffer} png
 * @param {Buffer} svg
 * @returns {Promise<number>}
 */
function difference(page, png, svg) {
  return page.evaluate(async (files) => {
    const images = files.map((src) => Object.assign(new Image(), { src }));
    await Promise.all(images.map((image) => image.decode()));
    const { width, height } = images[0];
    const [one, other] = images.map((image) => {
      const pen = new OffscreenCanvas(width, height).getContext('2d');
      pen.drawImage(image, 0, 0, width, height);
      return pen.getImageData(0, 0, width, height).data;
    });
    let [drawn, wrong] = [0, 0];
    for (let at = 0; at < one.length; at += 4) {
      if (Math.abs(one[at] - one[0]) > 70) drawn++;
      if (Math.abs(one[at] - other[at]) > 70) wrong++;
    }
    return wrong / drawn;
  }, [`data:image/png;base64,${png.toString('base64')}`, `data:image/svg+xml;base64,${svg.toString('base64')}`]);
}

/**
 * Saves an image in both formats, checks that they agree and that no text is clipped, and returns its texts.
 * @param {import('@playwright/test').Page} page
 * @returns {Promise<string>}
 */
async function savedTexts(page) {
  const [svg, png] = [await saved(page, 'Save SVG'), await saved(page, 'Save PNG')];
  const { texts, clipped } = await viewed(page, svg);
  assert.deepEqual(clipped, []);
  const share = await difference(page, png, svg);
  assert.ok(share < 0.02, `${share} of the PNG differs from the SVG`);
  return texts.join('\n');
}

pageTest('a saved picture and a saved strip contain no tooltip', { address: `?workbench&at=8.1&play=no${crashUnderLoad}` }, async (page) => {
  await until(page, () => document.querySelector('.stagewrap text title'));
  const tooltip = /A numbered period/;
  assert.match(await page.locator('.stagewrap text title').first().textContent(), tooltip);
  await openImage(page, 'Still');
  const picture = await savedTexts(page);
  assert.match(picture, /^\d+ per second$/m);
  assert.doesNotMatch(picture, tooltip);

  await page.keyboard.press('Escape');
  await page.keyboard.press('End');
  await openImage(page, 'Storyboard');
  const strip = await savedTexts(page);
  assert.doesNotMatch(strip, tooltip);
  assert.match(strip, /^infra3 crashes/m);
});

pageTest('a saved sequence diagram has the members and their messages', { address: '?workbench&at=3&play=no' }, async (page) => {
  await page.getByTestId('clock').getByText('3.000 s').waitFor();
  await button(page, 'Sequence').click();
  const { texts, clipped } = await viewed(page, await saved(page, 'Save as SVG'));
  assert.ok(texts.includes('infra1') && texts.includes('infra5'), texts.join('|'));
  assert.deepEqual(clipped, []);
  await openShare(page, 'Image');
  assert.match(await savedTexts(page), /^infra5$/m);
});

pageTest('each form of the embed code is pasted as it is shown', { paused: true }, async (page) => {
  await openShare(page, 'Embed');
  for (const form of ['HTML', '<quorum-cluster>']) {
    await button(page, form).click();
    await button(page, 'Copy').click();
    assert.equal(await pasted(page), await page.locator('#embed-code').inputValue(), form);
  }
});

pageTest('a command of a lesson is pasted with its spaces, tabs and line breaks', { address: '?lesson=' }, async (page) => {
  const command = 'etcdctl put  name\tjoe \\\n  --endpoints=127.0.0.1:2379';
  const lesson = ['---', 'title: Copy', 'minutes: 1', 'learn: Commands.', '---', '```quorum', 'start 3 members', '```', '## Type', 'Type this.', '', '```', command, '```', ''];
  await page.getByRole('textbox', { name: 'Your own lesson' }).fill(lesson.join('\n'));
  await button(page, 'Preview').click();
  await button(page.locator('.command-text'), 'Copy').click();
  assert.equal(await pasted(page), command);
});

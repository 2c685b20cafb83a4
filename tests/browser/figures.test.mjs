// The States view, the quorum table, and the views that a code block chooses.

import { tools } from '../../scripts/tools.mjs';
import { advanceUntil, installClock } from './clock.mjs';
import { saved, viewed } from './consumer.mjs';
import { decodeGif } from './gif.mjs';
import { appIn, fence, NOTES, openNotes } from './notes-site.mjs';
import { openImage, openShare } from './share-dialog.mjs';
import { accessible, accessibleInBothThemes, pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });
const find = (page, selector) => page.locator(`#app ${selector}`);
const button = (page, name) => page.getByRole('button', { name, exact: true });

const VIEWS = { ring: '.stage:not(.sequence)', logs: '.logs-view', states: '.states', sequence: '.sequence', quorum: '.quorum-table' };
const EVERY_VIEW = `start 3 members
elect infra1
${Object.keys(VIEWS).map((view, index) => `# Step in ${view}\nview ${view}\nput a ${index}`).join('\n')}`;
const blockAddress = (script) => `?playground#s=${encodeURIComponent(script)}`;

/** Plays the block's next step to its end. */
async function playStep(app, caption) {
  await find(app, '#scenario-next').click();
  await expect(find(app, '.pg-captions p')).toHaveText(caption);
  await expect(find(app, '#scenario-next')).toHaveText(/Next|Replay/);
}

for (const size of [{ width: 1280, height: 720 }, { width: 390, height: 664 }]) {
  pageTest(`States follows a failover, opens cards and seeks at ${size.width} px`, { address: '?poster', look: accessibleInBothThemes, ...size }, async (page) => {
    await installClock(page);
    await page.goto(new URL('./', page.url()).href);
    await advanceUntil(page, '.stage .member');
    await button(page, 'States').click();
    await advanceUntil(page, '.states .member');
    await button(page, 'Crash the leader').click();
    await advanceUntil(page, '.term-bar:nth-child(2) [data-kind=led]');
    await find(page, '[data-press=play]').click();
    await expect(page.getByRole('img', { name: 'Crashed: infra3' })).toBeVisible();
    await expect(find(page, '.transition[data-taken]')).toHaveAttribute('aria-label', /^From Candidate to Leader/);

    const leader = find(page, '.states .member[data-role=leader]');
    await leader.press('Enter');
    await expect(find(page, '.detail-card')).toContainText('leader');
    await page.keyboard.press('Escape');
    await expect(leader).toBeFocused();

    await page.getByRole('button', { name: /^Term 1.*infra3 leads/ }).click();
    await expect(leader).toHaveAttribute('aria-label', 'infra3, leader, term 1');
    await page.getByRole('button', { name: /^Term 2.*election/ }).press('Enter');
    await expect(find(page, '.states .member[data-role=candidate]')).toHaveCount(1);
    await expect.poll(() => find(page, '.figure-view > .scroller').evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
  });

  pageTest(`a row of the footer's quorum table starts that cluster at ${size.width} px`, { address: '', ...size }, async (page) => {
    const opener = find(page, '[data-press=quorum-table]');
    await opener.click();
    const row = page.getByRole('button', { name: /^Members: 7\. Quorum: 4\. Fault tolerance: 3/ });
    await expect(row).toBeInViewport({ ratio: 1 });
    await accessible(page);
    await row.click();
    await expect(find(page, '.stage .member')).toHaveCount(7);
    await expect(row).toHaveAttribute('aria-current', 'true');
    await page.getByRole('button', { name: /^Members: 2/ }).press('Space');
    await expect(find(page, '.stage .member')).toHaveCount(2);
    await page.keyboard.press('Escape');
    await expect(opener).toBeFocused();
    await expect(row).toHaveCount(0);
  });
}

for (const [name, lines] of [['with its controls', ''], ['without them', '\nhide controls']]) {
  pageTest(`a block shows each step in its view and keeps its height, ${name}`, { ...NOTES, height: 900, alone: true }, async (page) => {
    await openNotes(page, fence(EVERY_VIEW + lines), { hasApp: true });
    const [app, heights] = [appIn(page), new Set()];
    for (const [view, selector] of Object.entries(VIEWS)) {
      await playStep(app, `Step in ${view}`);
      await expect(find(app, selector)).toBeInViewport({ ratio: 0.99 });
      await expect(find(app, '.playback-bar')).toHaveCount(lines ? 0 : 1);
      heights.add((await page.locator('quorum-cluster iframe').boundingBox()).height);
    }
    expect([...heights]).toHaveLength(1);
    if (lines) {
      await button(app, 'Back').click();
      await expect(find(app, VIEWS.sequence)).toBeVisible();
    }
  });
}

pageTest('a card and an answer have room in a block without clients, whose height stays', { ...NOTES, height: 900, alone: true }, async (page) => {
  await openNotes(page, fence('start 3 members\n# Election\nview states\nelect infra1'), { hasApp: true });
  const [app, frame] = [appIn(page), page.locator('quorum-cluster iframe')];
  await playStep(app, 'Election');
  const { height } = await frame.boundingBox();
  await find(app, '.states .member[data-role=leader]').click();
  await expect(button(app, 'Crash')).toBeInViewport({ ratio: 1 });
  await find(app, '.pg-why').click();
  await expect(find(app, '#lesson-why-close')).toBeInViewport({ ratio: 1 });
  expect((await frame.boundingBox()).height).toBe(height);
});

pageTest('a still of each new view has its texts, and none is cut off', { address: blockAddress(EVERY_VIEW), width: 1000, height: 700 }, async (page) => {
  await playStep(page, 'Step in ring');
  await page.locator('.share-button').click();
  for (const isBare of [false, true]) {
    await openImage(page, 'Still', { isBare });
    for (const [view, text] of [['States', 'infra1 leads'], ['Sequence', '2 committed'], ['Quorum table', 'Quorum = members / 2 + 1, rounded down']]) {
      await button(page.locator('.share'), view).click();
      await expect.poll(async () => decodeURIComponent(await page.locator('.image-preview img').getAttribute('src'))).toContain(text);
      const { texts, clipped } = await viewed(page, await saved(page, 'Save SVG'));
      expect([texts.includes(text), clipped]).toEqual([true, []]);
    }
    await expect(page.locator('.image-preview img')).toHaveAttribute('alt', /^Step in ring\. Quorum table/);
  }
});

pageTest("a block's GIF follows its views", { address: blockAddress(EVERY_VIEW), width: 1000, height: 700, soak: true }, async (page) => {
  await page.locator('.share-button').click();
  await openShare(page, 'Image');
  await expect(button(page, 'As in the script')).toHaveAttribute('aria-pressed', 'true');
  await expect(button(page, 'Save GIF')).toBeEnabled();
  await page.evaluate((selectors) => {
    window.drawn = [];
    new MutationObserver(() => {
      const view = Object.keys(selectors).find((it) => document.querySelector(`.share:has(progress) .image-frame ${selectors[it]}`));
      if (view && view !== window.drawn.at(-1)) window.drawn.push(view);
    }).observe(document.querySelector('.share'), { childList: true, subtree: true });
  }, VIEWS);
  const gif = decodeGif(await saved(page, 'Save GIF'));
  expect(await page.evaluate(() => window.drawn)).toEqual(Object.keys(VIEWS));
  // Each change of view repaints most of the picture.
  expect(gif.areas.filter((area) => area > 1280 * 720 * 0.6).length).toBeGreaterThanOrEqual(5);
});

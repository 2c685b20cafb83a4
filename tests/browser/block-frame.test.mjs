// A code block's frame: it has its final size before the app loads, and the app fits it.

import { tools } from '../../scripts/tools.mjs';
import { appIn, BLOCKS_TAG, fence, NOTES, openNotes, saveData, SCRIPT, shownEmbeds } from './notes-site.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

const TWO_CLIENTS = 'put x 1\n# Two clients write.\nput x 2 via leader\nput x 3 via follower:1 as B';
const SCRIPTS = [
  SCRIPT,
  `# Title\nstart 3 members\n${TWO_CLIENTS}`,
  `start 6 members\n${TWO_CLIENTS}\n# ${'A long conclusion. '.repeat(8)}`,
  `start 9 members\n${TWO_CLIENTS}`,
  `start 5 members\nview states\n${TWO_CLIENTS}`,
  `start 5 members\nview logs\n${TWO_CLIENTS}`,
];

const boxes = (page) => page.locator('pre').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

for (const width of [374, 624, 1_000]) {
  pageTest(`blocks of ${width} px have their captions and sizes before the app, which fits them`, { ...NOTES, width: width + 16, height: 6_000, alone: true }, async (page) => {
    const { promise: released, resolve: release } = Promise.withResolvers();
    await saveData(page);
    await page.route('**/quorum-cluster.js', async (route) => {
      await released;
      await route.continue();
    }, { times: 1 });
    await openNotes(page, SCRIPTS.map(fence).join(''), { hasApp: true, head: `${BLOCKS_TAG}<style>main { max-width: none }</style>` });
    await expect(page.locator('.frame').first()).toHaveText(/^S1 crashes\./, { useInnerText: true });
    await expect(page.locator('.frame').nth(1)).toHaveText('Title Two clients write.', { useInnerText: true });
    await expect(page.locator('main')).not.toContainText('start 3', { useInnerText: true });
    const before = await boxes(page);
    release();
    await expect(shownEmbeds(page)).toHaveCount(SCRIPTS.length, { timeout: 90_000 });
    expect(await boxes(page)).toEqual(before);
    await expect(page.locator('.frame .caption').first()).toBeHidden();
    for (const [i, script] of SCRIPTS.entries()) {
      const app = appIn(page, i);
      const forms = script.includes('view states') && width < 896 ? [] : ['.pg-client .btn'];
      for (const selector of ['#scenario-next', '.member', '.pg-status', '.playback-bar', ...forms]) {
        await expect(app.locator(`#app ${selector}:visible`).last(), `${selector} of ${script}`).toBeInViewport({ ratio: 0.99 });
      }
      await expect.poll(() => app.locator('#app .page').evaluate((one) => one.scrollHeight - one.clientHeight), script).toBe(0);
    }
  });
}

pageTest("in a narrow column, the log's heading and the view switch are whole", { ...NOTES, width: 600, height: 900 }, async (page) => {
  await saveData(page);
  await openNotes(page, fence('start 3 members\nput x 1'), { hasApp: true });
  await expect(shownEmbeds(page)).toHaveCount(1, { timeout: 90_000 });
  for (const selector of ['h2', '.view-switch']) {
    await expect.poll(() => appIn(page).locator(`#app .value-log > ${selector}`).evaluate((one) => {
      const content = new Range();
      content.selectNodeContents(one);
      const { left, bottom } = content.getBoundingClientRect();
      return one.scrollWidth <= one.clientWidth && one.contains(document.elementFromPoint(left + 10, bottom - 1));
    }), selector).toBe(true);
  }
});

pageTest('a block has the width of its column in a theme whose code blocks are flex containers', NOTES, async (page) => {
  const body = `<div class="highlight-quorum"><div class="highlight"><pre>a</pre></div></div>${fence('b')}`;
  await openNotes(page, body, { head: `${BLOCKS_TAG}<style>.highlight-quorum, pre { display: flex }</style>` });
  await expect(shownEmbeds(page)).toHaveCount(2);
  for (const embed of await shownEmbeds(page).all()) expect((await embed.boundingBox()).width).toBe(624);
});

for (const css of ['scroll-behavior: smooth', 'overflow-anchor: none']) {
  pageTest(`a link to a heading below several blocks lands on it, with ${css}`, NOTES, async (page) => {
    const sections = Array.from({ length: 8 }, (_, i) => `<h2 id="h${i}">${i}</h2>${fence(SCRIPT)}`);
    const { origin } = await openNotes(page, sections.join(''), { head: `${BLOCKS_TAG}<style>html { ${css} }</style>` });
    await page.goto(`${origin}/course/other/#h6`);
    await expect(page.locator('#h6 + pre quorum-cluster:not([inert])')).toBeVisible();
    await expect.poll(async () => Math.abs((await page.locator('#h6').boundingBox()).y)).toBeLessThan(2);
  });
}

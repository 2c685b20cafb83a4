// On paper, a code block is one picture per step.

import { tools } from '../../scripts/tools.mjs';
import { appIn, fence, NOTES, openNotes, saveData, SCRIPT, shownEmbeds } from './notes-site.mjs';
import { openImage } from './share-dialog.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 60_000 });

const FAR = `# &lt;b&gt;Far&lt;/b&gt; away
start 3 members named A B C
elect A
# C fails, and &lt;img src=x&gt; commits.
crash C
put x 1
# The logs.
view logs
restart C
wait 300ms
# So it catches up.`;
const BODY = `${fence(SCRIPT)}${'<br>'.repeat(200)}<div class="language-quorum"><pre><code>${FAR}</code></pre></div>${fence('start 3 members\n# Broken.\ncrush 1')}`;

const idle = (page) => page.evaluate(() => new Promise((resolve) => requestIdleCallback(() => requestIdleCallback(resolve))));
const textsOf = (picture) => picture.locator('text').allTextContents().then((texts) => texts.join(' '));

pageTest('blocks print a picture for each step, also those that never loaded', { ...NOTES, alone: true, main: true }, async (page) => {
  const headers = { 'content-security-policy': "default-src 'self'; style-src 'nonce-page'; img-src data:" };
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
  await openNotes(page, BODY, { hasApp: true, headers });
  await expect(page.locator('iframe')).toBeAttached();
  await idle(page);
  expect(page.frames(), 'the first block starts first').toHaveLength(2);
  release();
  const [near, far, broken] = [0, 1, 2].map((i) => page.locator('.handout').nth(i));
  await expect(far.locator('svg')).toHaveCount(2);
  await expect.poll(() => page.frames().length, 'the temporary iframe is gone').toBe(2);
  await expect(near).toBeHidden();

  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('code:visible, iframe:visible')).toHaveCount(0);
  await expect(near.locator('svg:visible')).toHaveCount(2);
  await expect(far.locator('.heading, .conclusion')).toHaveText(['<b>Far</b> away', 'So it catches up.']);
  const [ring, logs] = await Promise.all([0, 1].map((i) => textsOf(far.locator('svg').nth(i))));
  for (const text of ['1. C fails, and <img src=x> commits.', 'crashed', 'Committed at 2 of 3', 'C crashed. x = 1 is committed']) expect(ring).toContain(text);
  for (const text of ['2. The logs.', 'committed up to 2', 'C caught up.']) expect(logs).toContain(text);
  expect(logs).not.toContain('Committed at');
  await expect(broken).toHaveText('Broken.', { useInnerText: true });
  await expect(far.locator('.panel').first()).toHaveCSS('break-inside', 'avoid');
  await expect(far.locator('text').last()).toHaveCSS('font-family', /^"Quorum Inter"/);
  expect(await page.evaluate(() => [...document.fonts].map(({ status }) => status))).toEqual(['loaded', 'loaded']);

  await page.locator('code').first().evaluate((code) => { code.textContent = 'start 1 member\n# Edited.\nput x 1'; });
  await expect(near.locator('svg')).toHaveText([/Edited\./]);
});

pageTest('a browser that saves data prints the title and the captions', { ...NOTES, alone: true }, async (page) => {
  await saveData(page);
  const { sent } = await openNotes(page, BODY, { hasApp: true });
  await expect(shownEmbeds(page)).toHaveCount(1);
  await idle(page);
  expect(page.frames()).toHaveLength(2);
  expect(sent.join()).not.toContain('export-');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.handout').nth(1)).toHaveText('<b>Far</b> away C fails, and <img src=x> commits. The logs. So it catches up.', { useInnerText: true });
  await expect(page.locator('code:visible, iframe:visible')).toHaveCount(0);
});

pageTest("a scenario's storyboard has the panels that its block prints", { ...NOTES, height: 900, alone: true }, async (page) => {
  await openNotes(page, fence(FAR), { hasApp: true });
  await expect(page.locator('.handout svg')).toHaveCount(2);
  const printed = await textsOf(page.locator('.handout'));
  const app = appIn(page);
  await openImage(app, 'Storyboard');
  const preview = async () => page.evaluate((src) => {
    const svg = new DOMParser().parseFromString(decodeURIComponent(src.slice(src.indexOf(',') + 1)), 'image/svg+xml');
    return { texts: [...svg.querySelectorAll('text')].map(({ textContent }) => textContent).join(' '), ground: svg.querySelector('rect').getAttribute('fill') };
  }, await app.locator('.image-preview img').getAttribute('src'));
  await expect.poll(preview).toEqual({ texts: `<b>Far</b> away ${printed} So it catches up.`, ground: 'rgb(255, 255, 255)' });
  await app.getByRole('button', { name: 'Dark' }).click();
  await expect.poll(preview).toMatchObject({ ground: 'rgb(22, 26, 33)' });
  await expect(app.locator('.storyboard-captions, #range-from')).toHaveCount(0);
});

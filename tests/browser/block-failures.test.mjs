// A code block that can't load says why, in its place and in the console, and shows its script.

import { cp, writeFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';

import { root, tools } from '../../scripts/tools.mjs';
import { BLOCKS_TAG, fence, NOTES, openNotes, SCRIPT, shownEmbeds } from './notes-site.mjs';
import { pageTest, test } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

const CLASSIC_TAG = BLOCKS_TAG.replace('type="module"', 'defer');
const BODY = `${fence(SCRIPT)}<div class="language-quorum"><pre><code>${SCRIPT}</code></pre></div>`;

async function expectFailure(page, reason) {
  await expect(page.getByRole('alert')).toHaveText([reason, reason]);
  for (const code of await page.locator('code').all()) await expect(code).toBeVisible();
  await expect(page.locator('.frame:visible')).toHaveCount(0);
  expect(page.problems.filter((problem) => problem.includes("This Quorum block can't load"))).toEqual([expect.stringMatching(reason)]);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.handout').first()).toContainText('S1 crashes.', { useInnerText: true });
  await expect(page.locator('code:visible, [role=alert]:visible')).toHaveCount(0);
}

const policy = (value) => ({ 'content-security-policy': value });

for (const [name, options, reason] of [
  ['its script was moved', { missing: /quorum-cluster\.js$/ }, /quorum-cluster\.js could not be loaded\. Link to quorum-blocks\.js in Quorum's folder/],
  ['the host has no page for the folder', { missing: /quorum\/$/ }, /course\/quorum\/ doesn't serve the app\. It answers with status 404/],
  ['a Wasm file is missing', { missing: /\.wasm$/ }, /Could not load Quorum: /],
  ["the page's policy blocks iframes", { headers: policy("frame-src 'none'") }, /Content Security Policy blocks http.* frame-src/],
  ["the page's policy blocks the element", { head: CLASSIC_TAG, headers: policy('script-src *:*/course/quorum/quorum-blocks.js') }, /Content Security Policy blocks http.* script-src/],
  ["the server's policy blocks the app's scripts", { appHeaders: policy("script-src 'self'") }, /sends a Content-Security-Policy header/],
  ['the server forbids iframes', { appHeaders: { 'x-frame-options': 'DENY' } }, /sends a X-Frame-Options header/],
]) {
  pageTest(`a block says that ${name}`, { ...NOTES, height: 1_200, alone: true }, async (page) => {
    page.expectedProblems = /./;
    await openNotes(page, BODY, { hasApp: true, ...options });
    await expectFailure(page, reason);
  });
}

pageTest('a block says that its host sends the app as plain text', { ...NOTES, height: 1_200 }, async (page) => {
  page.expectedProblems = /can't load/;
  await page.route((url) => url.pathname.endsWith('/quorum/'), (route) => route.fulfill({ contentType: 'text/plain', body: '<!doctype html>' }));
  await openNotes(page, BODY);
  await expectFailure(page, /doesn't serve the app\. It answers with text\/plain/);
});

/** Opens a page from disk, with the scripts of Quorum's folder beside it. */
async function openFile(page, head, body) {
  const folder = test.info().outputPath('site');
  for (const name of ['quorum-blocks.js', 'quorum-cluster.js']) await cp(`${root}dist/${name}`, `${folder}/quorum/${name}`);
  await writeFile(`${folder}/notes.html`, `<!doctype html><meta charset="utf-8">${head}${body}`);
  await page.goto(pathToFileURL(`${folder}/notes.html`).href);
}

pageTest('a block says that its page was opened from disk', { ...NOTES, height: 1_200, alone: true }, async (page) => {
  page.expectedProblems = /./;
  await openFile(page, '<script defer src="quorum/quorum-blocks.js"></script>', BODY);
  await expectFailure(page, /opened from disk.*python3 -m http\.server/);
});

pageTest('a page on disk can use a hosted Quorum', { ...NOTES, height: 1_200, alone: true }, async (page) => {
  const { origin } = await openNotes(page, '', { hasApp: true });
  await openFile(page, `${CLASSIC_TAG.replace('src="', `src="${origin}`)}<style>body { background: #000 }</style>`, fence(SCRIPT));
  await expect(shownEmbeds(page)).toHaveCount(1);
  await expect(page.frameLocator('iframe').locator('html[data-theme=dark] .as-block')).toBeVisible();
});

// quorum-blocks.js: code blocks become embeds. Tests without `hasApp` use a stub instead of the app.

import { tools } from '../../scripts/tools.mjs';
import { MARKUP, OTHER_MARKUP, TEXT } from './block-markup.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { afterLayout, appIn, BLOCKS_TAG, fence, NOTES, openNotes, SCRIPT, shownEmbeds } from './notes-site.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

const embeds = (page) => page.locator('quorum-cluster');
const scripts = (page) => expect.poll(() => embeds(page).evaluateAll((all) => all.map((one) => one.getAttribute('script'))));
const setContent = (page, html) => page.locator('main').evaluate((main, content) => { main.innerHTML = content; }, html);
const expectTheme = (page, theme) => expect(embeds(page)).toHaveCSS('color-scheme', theme);

pageTest('a code block becomes a cluster that plays its steps, and a bad block shows its error', { ...NOTES, main: true }, async (page) => {
  await installClock(page);
  await openNotes(page, fence('start 3 members\n\ncrush leader') + fence(SCRIPT), { hasApp: true });
  await expect(appIn(page, 0).locator('.pg-script-error')).toContainText(/3.*crush/s);
  await expect(page.locator('code').first()).toBeHidden();
  await appIn(page, 1).locator('#app #scenario-next').click();
  await advanceUntil(page.frames()[2], '#scenario-next', 'Next');
  await expect(appIn(page, 1).locator('#app [data-testid=status]')).toContainText(/S3 won 2 of 3 votes/);
  await expect(appIn(page, 1).locator('.pg-scenario p')).toContainText('S1 crashes.');
});

pageTest('the markup of each generator gives the same script, and only the embed is visible', { ...NOTES, height: 18_000 }, async (page) => {
  const sections = Object.entries(MARKUP).map(([name, html]) => `<section title="${name}">${html}</section>`);
  await openNotes(page, sections.join(''), { head: `${BLOCKS_TAG}<style>pre, div { padding: 9px; border: 1px solid } pre::before { content: 'x' }</style>` });
  for (const name of Object.keys(MARKUP)) {
    const section = page.locator(`section[title="${name}"]`);
    await expect(section.locator('quorum-cluster'), name).toHaveAttribute('script', TEXT);
    await expect.poll(() => section.boundingBox(), name).toMatchObject({ width: 624, height: 491 });
    expect(await section.locator('quorum-cluster').boundingBox(), name).toEqual(await section.boundingBox());
  }
});

pageTest('other blocks, and prose around a block, are left alone', { ...NOTES, height: 2_000 }, async (page) => {
  await openNotes(page, `${OTHER_MARKUP.join('')}<div class="highlight"><p>Try it:</p>${fence('last')}</div>`);
  await expect(page.getByText('last', { exact: true })).toBeHidden();
  await scripts(page).toEqual(['last']);
  await expect(page.getByText('Try it:')).toBeVisible();
});

pageTest('a block in a <div> keeps its DOM, so that a framework can hydrate it', NOTES, async (page) => {
  await openNotes(page, MARKUP.Docusaurus);
  await expect(page.locator('code')).toBeHidden();
  expect(await page.locator('main').innerHTML()).toBe(MARKUP.Docusaurus);
});

pageTest('embeds follow client-side navigation, edits and copies of the HTML', NOTES, async (page) => {
  await openNotes(page, fence('first'));
  await scripts(page).toEqual(['first']);
  await page.evaluate(() => history.pushState(null, '', '/course/a/deeper/page/'));
  await setContent(page, `${fence('second')}<pre class="quorum">third</pre>`);
  await scripts(page).toEqual(['second', 'third']);
  await expect(page.locator('code')).toBeHidden();

  await page.locator('code').evaluate((code) => { code.firstChild.data = 'edited'; });
  await scripts(page).toEqual(['edited', 'third']);
  await page.locator('pre.quorum').evaluate((pre) => { pre.textContent = 'rewritten'; });
  await scripts(page).toEqual(['edited', 'rewritten']);

  await setContent(page, await page.locator('main').innerHTML());
  await scripts(page).toEqual(['edited', 'rewritten']);
  await expect(page.locator('quorum-block')).toHaveCount(2);
});

pageTest('a block that changes its language is text again', NOTES, async (page) => {
  await openNotes(page, `<div class="language-quorum"><pre><code>a</code></pre></div>${fence('b')}`);
  for (const code of await page.locator('code').all()) await expect(code).toBeHidden();
  await page.locator('.language-quorum').evaluateAll((all) => all.forEach((one) => {
    one.className = 'language-sh';
    one.append('\n');
  }));
  await scripts(page).toEqual([]);
  for (const code of await page.locator('code').all()) await expect(code).toBeVisible();
});

pageTest('highlighting a block again keeps its run', NOTES, async (page) => {
  await openNotes(page, fence('put a 1'));
  await expect(shownEmbeds(page)).toHaveCount(1);
  const frame = await page.locator('iframe').elementHandle();
  await page.locator('code').evaluate((code) => { code.innerHTML = '<span>put</span> a 1\n'; });
  await afterLayout(page);
  expect(await frame.evaluate((one) => one.isConnected)).toBe(true);
});

pageTest('the tag works as a classic script, from another origin, and twice', NOTES, async (page) => {
  const classic = BLOCKS_TAG.replace('type="module" ', '');
  const { origin } = await openNotes(page, fence('a'), { head: classic + classic + BLOCKS_TAG });
  await expect(page.locator('code')).toBeHidden();
  await scripts(page).toEqual(['a']);
  await openNotes(page, fence('b'), { head: classic.replace('src="', `src="${origin}`) });
  await expect(shownEmbeds(page)).toHaveCount(1);
  expect(await page.locator('iframe').getAttribute('src')).toContain(`${origin}/course/quorum/?`);
});

pageTest("under Vite's development server, a block names index.html", NOTES, async (page) => {
  await openNotes(page, fence('a'), { head: `<script type="text/plain" src="/course/@vite/client"></script>${BLOCKS_TAG}` });
  await expect(page.locator('iframe')).toHaveAttribute('src', /quorum\/index\.html\?/);
});

pageTest('blocks work under a Content Security Policy without inline styles', NOTES, async (page) => {
  await openNotes(page, fence('a'), { headers: { 'content-security-policy': "default-src 'self'; style-src 'nonce-page'; img-src data:" } });
  await expect(shownEmbeds(page)).toHaveCount(1);
  await expect(page.locator('code')).toBeHidden();
});

for (const [name, css, toggle] of [
  ['a class', '.dark body { background: #1b1b1f }', () => document.documentElement.classList.toggle('dark')],
  ['colours that fade', 'body { background: #fff; transition: 0.1s } [data-dark] { background: oklch(0.2 0.1 270) }', () => document.body.toggleAttribute('data-dark')],
  ['only color-scheme', '.dark { color-scheme: dark }', () => document.documentElement.classList.toggle('dark')],
  ['a background image', 'body { background: #fff } .dark main { background: linear-gradient(#000, #222); color: #eee }', () => document.body.classList.toggle('dark')],
  ["a slide's background", 'body { background: #fff } .has-dark-background { color: #fff }', () => document.querySelector('main').classList.toggle('has-dark-background')],
  ['another style sheet', '', () => {
    const link = document.querySelector('[rel=stylesheet]') ?? document.head.appendChild(Object.assign(document.createElement('link'), { rel: 'stylesheet' }));
    link.href = `data:text/css,body{background:${link.href ? 'white' : 'black'}}`;
  }],
]) {
  pageTest(`a block follows a theme switch that uses ${name}`, NOTES, async (page) => {
    await openNotes(page, fence('a'), { head: `${BLOCKS_TAG}<style>pre { background: #000; color: #fff } ${css}</style>` });
    await expectTheme(page, 'light');
    await page.evaluate(toggle);
    await expectTheme(page, 'dark');
    await page.evaluate(toggle);
    await expectTheme(page, 'light');
  });
}

pageTest("the app follows the system's dark mode only if the site does", { ...NOTES, theme: 'dark' }, async (page) => {
  await openNotes(page, fence(SCRIPT), { hasApp: true });
  const html = appIn(page).locator('html');
  await expect(html).toHaveAttribute('data-theme', 'light');
  await page.addStyleTag({ content: '@media (prefers-color-scheme: dark) { body { background: #111 } }' });
  await expect(html).toHaveAttribute('data-theme', 'dark');
  await page.emulateMedia({ colorScheme: 'light' });
  await expect(html).toHaveAttribute('data-theme', 'light');
});

pageTest('a block loads when it nears the viewport or its tab opens', NOTES, async (page) => {
  const gap = (height) => `<div style="height: ${height}px"></div>`;
  await openNotes(page, `<div id="tab" hidden>${fence('tab')}</div>${gap(900)}${fence('near')}${gap(3_000)}${fence('far')}`);
  await expect(shownEmbeds(page)).toHaveCount(1);
  await afterLayout(page);
  await scripts(page).toEqual(['near']);
  await page.locator('#tab').evaluate((tab) => { tab.hidden = false; });
  await scripts(page).toEqual(['tab', 'near']);
  await page.locator('pre').last().scrollIntoViewIfNeeded();
  await scripts(page).toEqual(['tab', 'near', 'far']);
});

pageTest('the first block loads alone, until it times out or is removed', { ...NOTES, height: 3_000 }, async (page) => {
  page.expectedProblems = /hasn't started within 20 s/;
  await installClock(page);
  await openNotes(page, ['hang', 'hang', 'a', 'hang', 'b'].map(fence).join(''));
  await scripts(page).toEqual(['hang']);
  await advance(page, 20_000);
  await scripts(page).toEqual(['hang', 'hang']);
  expect(page.problems).toEqual([expect.stringMatching(page.expectedProblems)]);
  await page.locator('pre').nth(1).evaluate((pre) => pre.remove());
  await scripts(page).toEqual(['hang', 'a', 'hang', 'b']);
});

// The module of `scripts/build --dev` is too large for the in-memory cache of a test's profile.
pageTest('ten blocks download each Wasm file once', { ...NOTES, height: 5_000, alone: true }, async (page) => {
  const { sent } = await openNotes(page, fence(SCRIPT).repeat(10), { hasApp: true });
  for (let i = 0; i < 10; i++) await expect(appIn(page, i).locator('html[data-settled] #app #scenario-next')).toBeVisible({ timeout: 90_000 });
  const wasm = sent.filter((file) => file.endsWith('.wasm'));
  expect(wasm.join()).toContain('program-');
  expect(wasm).toEqual([...new Set(wasm)]);
});

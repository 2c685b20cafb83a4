// The program comes in chunks: a lesson loads the first one, and the others come while people read, or when they ask.

import assert from 'node:assert/strict';
import { readdir, stat } from 'node:fs/promises';

import { isThere } from '../../scripts/browser.mjs';
import { root } from '../../scripts/tools.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

const phone = { width: 390, height: 664 };
/** A page that loads no program. The test goes on from there. */
const address = '?poster';
const visit = (page, query) => page.goto(new URL(query, page.url()).href, { waitUntil: 'commit' });
const cluster = (page) => page.locator('body:not(:has(> #loading)) .stage .member').first().waitFor();
const later = /\/(workbench|console|shared|incident|translations)-\w+\.wasm$/;

/** Holds back the files with such names until the function that it returns is called. */
async function withhold(page, names) {
  let go;
  const held = new Promise((done) => { go = done; });
  await page.route(names, (route) => held.then(() => route.continue()));
  return go;
}

/** The chunks that the page asks for from now on, without what two of them share. */
function asked(page) {
  const names = [];
  page.context().on('request', (request) => names.push(...request.url().match(/(?<=\/)(?!shared)[a-z]+(?=-\w+\.wasm$)/) ?? []));
  return names;
}

pageTest('a lesson can be used with 0.9 MB, and what needs more says so and follows', { address, ...phone }, async (page) => {
  const go = await withhold(page, later);
  const chunks = asked(page);
  await visit(page, '?lesson=leader-crashes');
  await cluster(page);
  const loaded = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name.split('/').pop()));
  const packed = (await readdir(`${root}/dist`)).filter((name) => name.endsWith('.br'));
  // Chromium also starts a worker, except in these tests.
  const files = packed.filter((name) => /^(index|worker)/.test(name) || loaded.includes(name.slice(0, -3)));
  const sizes = await Promise.all([...files, 'lessons/leader-crashes/en.txt'].map(async (name) => (await stat(`${root}/dist/${name}`)).size));
  const bytes = sizes.reduce((sum, size) => sum + size);
  assert.ok(files.some((name) => name.startsWith('program')), `${files}`);
  assert.ok(bytes <= 900_000, `A lesson loads ${bytes} bytes. Move code into another chunk: see src/ui/pages/chunks.rs.`);

  await page.locator('#lesson-next').click();
  await page.locator('#app button.choice').nth(1).click();
  await page.getByTestId('reply').waitFor();
  await page.locator('.topbar .more').click();
  await page.locator('#share').click();
  await page.getByRole('status').filter({ hasText: 'is loading' }).waitFor();
  await accessibleInBothThemes(page);
  go();
  await page.locator('#share-link').waitFor();
  await page.keyboard.press('Escape');
  await isThere(page);
  assert.equal(await page.locator('.chunk-note').count(), 0);
  assert.deepEqual(chunks, ['program', 'workbench', 'console'], 'each once, and neither logs nor translations');

  await page.locator('.topbar .more').click();
  await page.locator('#language').click();
  await page.getByRole('heading', { name: 'E se ele cair?', includeHidden: true }).waitFor({ state: 'attached' });
  assert.deepEqual(chunks.slice(3), ['translations']);
});

pageTest('a chunk that could not be loaded is tried again', { address }, async (page) => {
  await page.route(later, (route) => route.abort());
  await visit(page, '?lesson=leader-crashes');
  await isThere(page);
  assert.equal(await page.locator('.chunk-note').count(), 0, 'nobody has missed it yet');
  await page.locator('#share').click();
  await page.getByRole('status').filter({ hasText: 'could not be loaded' }).waitFor();
  await page.unroute(later);
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator('#share-link').waitFor();
  page.problems.length = 0; // The requests that failed are what is tested.
});

const tools = ['console', 'program', 'workbench'];
for (const [query, expected, soak = true] of [
  ['?workbench', tools, false],
  ['?incident&lang=pt', [...tools, 'incident', 'translations'], false],
  ['?proofs', ['program', 'workbench']],
  ['?show=log,write', ['program']],
  ['?show=console', ['console', 'program']],
  ['?show=timeline', ['program', 'workbench']],
  ['?lesson=keys&lang=pt', ['program', 'translations']],
  ['?lesson=keys#r=A', tools],
  ['#l=A', ['program']],
]) {
  pageTest(`what ${query} begins with is loaded side by side`, { address, soak, look: () => {} }, async (page) => {
    const go = await withhold(page, /\.wasm$/);
    const chunks = asked(page);
    await page.goto(new URL(`./${query}`, page.url()).href, { waitUntil: 'commit' });
    await page.waitForFunction(() => document.querySelector('.loading progress')?.max > 1);
    const announced = await page.locator('link[rel=preload][as=fetch]').evaluateAll((all) => all.map(({ href }) => /([a-z]+)-\w+\.wasm/.exec(href)[1]));
    assert.deepEqual(announced.filter((name) => name !== 'shared').sort(), expected.toSorted());
    go();
    await page.locator('#app > .page > *').first().waitFor();
    await isThere(page);
    assert.equal(new Set(chunks).size, chunks.length, `${chunks}`);
  });
}

pageTest('from a far server the program is asked for right after the first words', { address }, async (page) => {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Network.enable');
  await cdp.send('Network.emulateNetworkConditions', { offline: false, latency: 150, downloadThroughput: -1, uploadThroughput: -1 });
  const go = await withhold(page, /\.css$/);
  const program = page.waitForRequest(/\/program-/, { timeout: 20_000 });
  const chunks = asked(page);
  await visit(page, '?lesson=leader-crashes&poster');
  await page.locator('#poster').waitFor();
  assert.deepEqual(chunks, [], 'a poster loads none');
  const order = [];
  page.on('request', (request) => order.push(...request.url().match(/(?<=\/)(style|script|program)(?=-)|en\.txt/g) ?? []));
  await visit(page, '?lesson=leader-crashes');
  await program;
  assert.deepEqual(order, ['style', 'en.txt', 'script', 'program']);
  go();
  await isThere(page);
  assert.deepEqual(chunks, ['program', 'workbench', 'console']);
});

pageTest('from a near server the words are drawn before the program is asked for', { address }, async (page) => {
  // A busy machine makes any server seem far.
  await page.addInitScript(() => { performance.getEntriesByType = () => [{ requestStart: 5, responseEnd: 15 }]; });
  const go = await withhold(page, /\.css$/);
  const words = page.waitForResponse(/en\.txt$/);
  await visit(page, '?lesson=leader-crashes');
  await words;
  assert.equal(await page.locator('link[rel=preload]').count(), 0);
  go();
  await isThere(page);
});

for (const [name, expected] of [['', ['program']], ['pt.html', ['program', 'translations']]]) {
  const fresh = { address, alone: true, soak: name !== '' };
  pageTest(`lessons/keys/${name} loads the program while it is read, and the lesson does not load it again`, fresh, async (page) => {
    const chunks = asked(page);
    await visit(page, `lessons/keys/${name}`);
    await page.waitForLoadState('networkidle');
    assert.deepEqual(chunks, [], 'only for those who read');
    const loaded = [...expected, 'script', 'style'].map((file) => (
      page.waitForEvent('requestfinished', (request) => request.url().includes(`/${file}-`))
    ));
    await page.mouse.wheel(0, 200);
    await Promise.all(loaded);
    assert.deepEqual(chunks.toSorted(), expected);
    await page.locator('.intro .try .btn').click();
    await isThere(page);
    const again = await page.evaluate(() => performance.getEntriesByType('resource').filter(({ transferSize }) => transferSize > 0).map(({ name }) => name));
    assert.deepEqual(again.filter((file) => /\/(program|translations|script|style)-/.test(file)), []);
  });
}

pageTest('the welcome page loads ahead what a lesson needs, and then the workbench', { address, soak: true }, async (page) => {
  await visit(page, './');
  await page.locator('link[rel=prefetch][href*=console]').waitFor({ state: 'attached' });
  const names = await page.locator('link[rel=prefetch]').evaluateAll((all) => all.map(({ href }) => /([a-z]+)-\w+\.\w+$/.exec(href)[1]));
  assert.deepEqual(names.filter((name) => name !== 'shared'), ['script', 'program', 'style', 'workbench', 'console']);
});

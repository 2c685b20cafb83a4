// The static parts of index.html: the course below the playground, and what is shown until the module has loaded.
// The playground has its own file: playground.test.mjs.

import assert from 'node:assert/strict';

import { isThere } from '../../scripts/browser.mjs';
import { lessonNames } from './content.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

/** The address of the welcome page. */
const address = '?';

pageTest('without the program there are the first words, a cluster and the course', { address }, async (page) => {
  const visitor = await page.context().newPage();
  await visitor.route('**/*.wasm', (route) => route.abort());
  await visitor.goto(page.url());
  await visitor.getByRole('heading', { name: 'Learn it step by step' }).waitFor();
  assert.equal(await visitor.locator('.disc:visible').count(), 5);
  await visitor.getByRole('link', { name: 'Start etcd in high availability' }).waitFor();
  assert.equal(await visitor.locator('[data-lesson]').count(), lessonNames.length);
});

for (const [width, height] of [[1440, 900], [1024, 768], [390, 844]]) {
  pageTest(`the welcome page fits and can be read at ${width}x${height}`, { soak: width !== 390, address, width, height, look: accessibleInBothThemes }, async (page) => {
    const excess = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    assert.ok(excess <= 0, `${excess} px too wide`);
  });
}

pageTest('the button starts the first lesson, and Back leads to the welcome page', { address }, async (page) => {
  await page.getByRole('link', { name: 'Start etcd in high availability' }).click();
  await page.getByRole('heading', { name: 'Where Kubernetes keeps its state' }).waitFor();
  assert.match(page.url(), /\?lesson=keys$/);
  await page.goBack();
  await page.getByRole('link', { name: 'Start etcd in high availability' }).waitFor();
  await isThere(page);
});

pageTest('a click opens a lesson at once, and in a new tab its page opens, in the language of the reader', { address: '', locale: 'pt-BR' }, async (page) => {
  const home = page.url();
  const lesson = page.locator('[data-lesson=one-member]');
  const [tab] = await Promise.all([page.context().waitForEvent('page'), lesson.click({ modifiers: ['ControlOrMeta'] })]);
  await tab.waitForURL(`${home}lessons/one-member/pt.html`);
  await tab.close();
  await page.locator('#language').click();
  const hrefs = await page.locator('[data-lesson=one-member], .part[data-current] .btn').evaluateAll((all) => all.map((one) => one.getAttribute('href')));
  assert.deepEqual(hrefs, ['lessons/one-member/', 'lessons/keys/']);
  await lesson.click();
  await isThere(page);
  assert.equal(page.url(), `${home}?lesson=one-member`);
});

for (const [address, title] of [
  ['?lesson=leader-crashes', 'The leader crashes, 1 of 3'],
  ['?lesson=leader-crashes&step=2&lang=pt', 'O líder cai, 2 de 3'],
  ['?workbench', 'Workbench · Quorum'],
  ['?incident', 'What happened to your cluster? · Quorum'],
]) {
  pageTest(`the tab has a title before the program has come: ${address}`, { address: '?poster', previews: true }, async (page) => {
    const go = await withhold(page);
    await page.goto(new URL(address, page.url()).href);
    await page.locator('#preview > *').first().waitFor();
    assert.equal(await page.title(), title);
    go();
    await isThere(page);
    await page.waitForFunction((title) => document.title === title, title);
  });
}

pageTest('a question opens like a lesson, and its words are there before the program', { address: '?poster', previews: true }, async (page) => {
  const [home, go] = [new URL('./', page.url()).href, await withhold(page)];
  await page.goto(`${home}?lesson=questions/two-of-three-down&step=5`);
  await page.locator('#preview').getByRole('heading', { name: 'What to do now' }).waitFor();
  assert.equal(await page.title(), 'Two of three servers are down. Why does kubectl not answer? 5 of 5');
  go();
  await isThere(page);
  const next = page.getByRole('link', { name: 'Create a new cluster from it' });
  assert.equal(await next.evaluate((link) => link.href), `${home}?lesson=questions/gone-for-good`);
  assert.equal(await page.title(), 'Two of three servers are down. Why does kubectl not answer? 5 of 5');
  await page.locator('#share').click();
  assert.equal(await page.locator('#share-link').inputValue(), `${home}questions/two-of-three-down/`);
});

pageTest('theme and language are those of the program, too', { address }, async (page) => {
  await page.locator('#theme').click();
  await page.locator('#language').click();
  await page.locator('#welcome-bar a[href="?workbench"]:visible').click();
  await page.getByTestId('clock').waitFor();
  await isThere(page);
  const root = await page.evaluate(() => [document.documentElement.dataset.theme, document.documentElement.lang]);
  assert.deepEqual(root, ['dark', 'pt-BR']);
});

pageTest('without JavaScript the home page lists the course and shows no playground', { address: 'questions/', javaScriptEnabled: false, alone: true, look: () => {} }, async (page) => {
  await page.goto(new URL('../', page.url()).href);
  assert.equal(await page.getByRole('link', { name: 'Start etcd in high availability' }).getAttribute('href'), 'lessons/keys/');
  assert.equal(await page.locator('.pg:visible').count(), 0);
});

pageTest('in a frame of another page the program is there at once', { address }, async (page) => {
  await page.evaluate(() => {
    const frame = Object.assign(document.createElement('iframe'), { src: location.href, title: 'Quorum' });
    frame.style = 'width: 800px; height: 500px';
    document.body.append(frame);
  });
  await page.frameLocator('iframe').locator('#app .member').first().waitFor();
});

/** Makes all marks known: on a phone, the explanation of new ones would take room once the program is loaded. */
const knowsMarks = (page) => page.addInitScript(() => {
  localStorage.setItem('quorum.marks', 'Leader Follower Candidate Crashed Timer Term Request Answer Committed Stored');
});

for (const [address, width, height] of [['?workbench', 1440, 900], ['?workbench', 1024, 768], ['?workbench', 390, 844], ['?lesson=leader-crashes', 1440, 900], ['?lesson=leader-crashes', 390, 844]]) {
  pageTest(`while the program comes the members stand where they will be: ${address} at ${width}x${height}`, { soak: width === 1024 || (width === 390) !== address.includes('lesson'), address: '?poster', previews: true, width, height, }, async (page) => {
    const centres = (selector) => page.locator(selector).evaluateAll((all) => all.map((one) => {
      const { x, y, width: side } = one.getBoundingClientRect();
      return [x + side / 2, y + side / 2];
    }));
    let go;
    const held = new Promise((done) => { go = done; });
    await page.route('**/program-*.wasm', async (route) => {
      await held;
      await route.continue();
    });
    await knowsMarks(page);
    await page.goto(new URL(address, page.url()).href);
    await page.locator('#preview .ring-placeholder circle').first().waitFor();
    const before = await centres('#preview .ring-placeholder circle');
    go();
    await page.locator('.stage .member').first().waitFor();
    const after = await centres('.stage .member .disc');
    assert.equal(before.length, after.length);
    before.forEach(([x, y], i) => assert.ok(Math.hypot(x - after[i][0], y - after[i][1]) < 5, `${before[i]} became ${after[i]}`));
  });
}

/** Withholds the program from a page until the function that it returns is called. */
async function withhold(page) {
  let go;
  const held = new Promise((done) => { go = done; });
  await page.route('**/program-*.wasm', async (route) => {
    await held;
    await route.continue();
  });
  return go;
}

pageTest('the words of a lesson stay when the program cannot be loaded', { address: '?', previews: true }, async (page) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto(new URL('?lesson=leader-crashes', page.url()).href);
  await page.getByRole('alert').filter({ hasText: 'Could not load' }).waitFor();
  await page.getByRole('heading', { name: 'One member is the leader' }).waitFor();
  page.problems.length = 0; // The request that failed is what is tested.
});

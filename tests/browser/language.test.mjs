// The languages of the page: which one it speaks, that another click changes it at once, and that nothing is left in the other
// language.

import assert from 'node:assert/strict';

import { clock, frames, leftOpen, pause, steps, until, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('left', 'log', 'inspector');

/** Clicks until the page has this language. */
async function speak(page, tag) {
  while ((await spoken(page)) !== tag) await change(page);
}

/** Another click, which loads the texts; the stage of the new page is measured before it is filled, and both happen before it is seen. */
async function change(page) {
  const before = await spoken(page);
  await page.locator('#language').click();
  await page.waitForFunction((old) => document.documentElement.lang !== old, before);
  await frames(page, 1);
}

const spoken = (page) => page.evaluate(() => document.documentElement.lang);

pageTest('the first visit speaks the language of the browser', { locale: 'pt-PT' }, async (page) => {
  assert.equal(await spoken(page), 'pt-BR');
  await page.getByRole('button', { name: 'Novo cluster', exact: true }).waitFor();
  await page.waitForFunction(() => /mandato|timeout|voto/.test(document.querySelector('[data-testid=sentence]').textContent));
  await page.locator('footer').getByRole('button', { name: 'Pausar' }).click();
});

pageTest('a browser of another language gets English', { locale: 'de-DE' }, async (page) => {
  assert.equal(await page.title(), 'Workbench · Quorum');
  await page.getByRole('heading', { name: 'Quorum' }).waitFor();
  assert.equal(await spoken(page), 'en');
  await page.getByRole('button', { name: 'New cluster', exact: true }).waitFor();
});

pageTest('a click changes the language at once, the run goes on where it was, and the next visit remembers', {}, async (page) => {
  await untilLeader(page);
  await pause(page);
  const before = [await steps(page), await page.getByTestId('clock').textContent(), await page.locator('.member').count()];
  await change(page);
  assert.equal(await spoken(page), 'pt-BR');
  await until(page, (id) => document.activeElement.id === id, 'language');
  assert.deepEqual([await steps(page), await page.getByTestId('clock').textContent(), await page.locator('.member').count()], before);
  assert.match(await page.getByTestId('sentence').textContent(), /é o líder|mandato/);
  assert.match(await page.locator('.member').first().getAttribute('aria-label'), /seguidor|líder/);
  await page.reload();
  await page.locator('.member').first().waitFor();
  assert.equal(await spoken(page), 'pt-BR');
  await page.goto(`${page.url()}&lang=en`);
  assert.equal(await spoken(page), 'en', 'the address knows better');
  await page.goBack();
  await page.locator('.member').first().waitFor();
  assert.equal(await spoken(page), 'pt-BR', 'for that visit only');
  await speak(page, 'en');
  assert.equal(await spoken(page), 'en');
  await page.getByRole('button', { name: 'New cluster', exact: true }).waitFor();
});

pageTest('the timeline and the inspector work on in the other language', { width: 1024, height: 768 }, async (page) => {
  await untilLeader(page);
  await pause(page);
  await speak(page, 'pt-BR');
  const area = await page.locator('.tl-area').boundingBox();
  await until(page, (width) => {
    const drawn = document.querySelector('[data-testid=timeline]').viewBox.baseVal.width;
    return Math.abs(drawn - width) < 2;
  }, area.width);
  const before = await clock(page);
  await page.mouse.click(area.x + area.width * 0.3, area.y + area.height / 2);
  assert.ok(await clock(page) < before, 'a click goes to its moment');
  await page.locator('footer .drawer-button').click();
  await page.locator('#tab-checks').click();
  await page.getByTestId('checks').waitFor();
});

/** Every text of the page that a person reads or hears, with more than one word of letters in it. */
function texts(page) {
  return page.evaluate(() => {
    const found = new Set();
    const walker = document.createTreeWalker(document.querySelector('.page'), NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      if (!walker.currentNode.parentElement.closest('[lang]:not(html)')) found.add(walker.currentNode.textContent.trim());
    }
    for (const element of document.querySelectorAll('.page [aria-label], .page [title]')) {
      if (element.closest('[lang]:not(html)')) continue;
      for (const name of ['aria-label', 'title']) if (element.hasAttribute(name)) found.add(element.getAttribute(name).trim());
    }
    return [...found].filter((text) => text.replace(/infra\d+|[a-z]\w*=\S*/g, '').match(/\p{L}{2,}/gu)?.length);
  });
}

/** What is the same in both languages: names, terms that the field uses in English everywhere, commands, numbers. */
const same = new RegExp(`^(${[
  'Playground', 'FAQ', 'Menu', // Portuguese has the same words.
  'Quorum', 'OK', '\\? Error: .*', 'error reading from server: EOF', // What etcd says.
  'main', 'evento?', 'log', 'Log', 'Logs', 'cluster', 'heartbeat', 'Heartbeat', 'snapshot', 'etcdctl', 'match · next',
  'T\\d+', '[\\d.,]+ (s|ms)', '[\\d/]+×', 'link', 'put .*', 'get .*', 'del .*', '127\\.0.*', 'Ctrl-C', 'ctrl [ZYK]', 'esc', 'space',
  'home', 'end', 'page (up|down)', 'shift.*', 'infra.*↔.*', 'sync.*', 'Snapshots', 'name', 'joe', 'ann', 'abc', 'append.*', 'commit \\d+', 'I am .*',
  '[a-z]+(-[a-z]+)+', // The names of rules.
  'Ongaro, raft-dev 2015', 'commit', '(A )?via( (infra|S)\\d)?', 'Script',
].join('|')})$`);

const states = {
  'a leader': async (page) => untilLeader(page),
  'a new cluster with all options': async (page) => {
    await page.locator('#new-cluster').click();
    await page.evaluate(() => document.querySelectorAll('.settings details').forEach((one) => { one.open = true; }));
  },
  'the help': async (page) => page.locator('#help').click(),
  'the cut': async (page) => page.locator('[data-press=network]').press('x'),
  'a member with all faults': async (page) => {
    await page.locator('.member').first().click();
    await page.evaluate(() => document.querySelectorAll('.fault-form details').forEach((one) => { one.open = true; }));
  },
  'the branches': async (page) => page.locator('#branches').click(),
  'sharing': async (page) => page.locator('#share').click(),
  'why there is a leader': async (page) => page.locator('.say-why').click(),
};

/** States that change what the others look at. */
const views = {
  'a scenario': async (page) => {
    if (!(await page.locator('#left').count())) await page.locator('#open-left').click();
    if (await page.locator('.scenario-all').count()) await page.locator('.scenario-all').click();
    await page.locator('.scenario[data-scenario=figure-7]').click();
    await page.locator('.logs-view').waitFor();
    if (!(await page.locator('#left').count())) await page.locator('#open-left').click();
    await page.getByTestId('scenario').waitFor();
  },
  'the sequence': async (page) => page.keyboard.press('s'),
};

/** The texts that are the same in both languages, in each of these states of one page. */
async function left(page, states) {
  await untilLeader(page);
  await pause(page);
  const all = async () => {
    const found = [];
    for (const [name, go] of Object.entries(states)) {
      await go(page);
      found.push(...(await texts(page)).filter((text) => !same.test(text)).map((text) => `${name}: ${text}`));
      await page.keyboard.press('Escape');
    }
    return found;
  };
  const english = new Set(await all());
  await change(page);
  return (await all()).filter((found) => english.has(found));
}

pageTest('nothing is left in English', {}, async (page) => assert.deepEqual(await left(page, states), []));
for (const [name, go] of Object.entries(views)) {
  pageTest(`nothing is left in English: ${name}`, { soak: name === 'a scenario' }, async (page) => assert.deepEqual(await left(page, { [name]: go }), []));
}

// The site search in a browser: its button, its dialog, its links and its downloads. site-search-ranking.test.mjs tests the ranking.

import { copyFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import { isThere } from '../../scripts/browser.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { accessible, accessibleInBothThemes, pageTest, test } from './support.mjs';
import { console_ as openConsole } from './tabs.mjs';

const { expect: baseExpect } = tools('@playwright/test');
// Some assertions wait for the app to load.
const expect = baseExpect.configure({ timeout: 60_000 });

const SEARCH_FILES = /\/search-[\w-]+\.js$/;
const button = (page) => page.getByRole('button', { name: /^(Search|Buscar)$/ });
const dialog = (page) => page.locator('dialog.site-search');
const field = (page) => dialog(page).getByRole('combobox');
const options = (page) => dialog(page).getByRole('option');
const ofKind = (page, kind) => dialog(page).locator(`[data-kind=${kind}]`).first();

async function search(page, query) {
  await page.keyboard.press('Control+k');
  await field(page).fill(query);
  await expect(options(page).first()).toBeVisible();
}

pageTest('the keyboard opens the search, selects a result and follows it', { address: '', main: true }, async (page) => {
  const requests = [];
  page.on('request', (request) => SEARCH_FILES.test(request.url()) && requests.push(request.url()));
  await page.reload();
  await isThere(page);
  expect(requests, 'nothing loads before the first use').toEqual([]);

  await button(page).press('Enter');
  await expect(field(page)).toBeFocused();
  await expect(field(page)).toHaveAttribute('aria-expanded', 'false');
  await page.keyboard.type('what is a stale read');
  await expect(options(page).first()).toHaveText('Glossary Stale read A read that misses a write that had already completed.');
  await expect(options(page).first().locator('mark')).toHaveText(['read']);
  await expect(dialog(page).getByRole('status')).toHaveText(/^Results: \d$/);
  await accessibleInBothThemes(page);
  for (const [key, option] of [['ArrowUp', options(page).last()], ['ArrowDown', options(page).first()], ['ArrowDown', options(page).nth(1)]]) {
    await page.keyboard.press(key);
    await expect(option).toHaveAttribute('aria-selected', 'true');
    await expect(field(page)).toHaveAttribute('aria-activedescendant', await option.getAttribute('id'));
  }
  await page.keyboard.press('Escape');
  await expect(dialog(page)).toHaveCount(0);
  await expect(button(page)).toBeFocused();

  await page.keyboard.press('Meta+k');
  await expect(field(page)).toHaveValue('what is a stale read');
  await page.keyboard.type('quorum formula');
  await expect(options(page).first()).toContainText('What is the quorum of three?');
  expect(requests).toHaveLength(2);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('What is the quorum of three?');
});

for (const address of ['?lesson=keys', '?workbench', '?workbench&member=2', '?logs', '?incident', '?notes', '?proofs', 'glossary/', 'questions/ports/', 'lessons/keys/']) {
  pageTest(`/${address} has the search in its top bar`, { address }, async (page) => {
    await button(page).click();
    await field(page).fill('what is a term');
    await expect(options(page).first()).toContainText('A numbered period');
    await accessible(page);
    await page.mouse.click(5, 500);
    await expect(dialog(page)).toHaveCount(0);
    await expect(button(page)).toBeFocused();
  });
}

for (const address of ['', '?lesson=you-are-infra3', '?workbench', '?workbench&member=2', 'glossary/pt.html']) {
  pageTest(`/${address} offers the search once at every width, and its top bar fits`, { address, locale: 'pt-BR' }, async (page) => {
    // The home page then has a link to the next lesson.
    await page.evaluate(() => localStorage.setItem('quorum.lessons', 'keys:done'));
    await page.reload();
    if (!address.endsWith('.html')) await isThere(page);
    for (const width of [1600, 1440, 1280, 1200, 1088, 992, 800, 640, 480, 390, 320]) {
      await page.setViewportSize({ width, height: 720 });
      if (width < 992) await page.getByRole('button', { name: 'Menu' }).click();
      await expect(button(page)).toBeInViewport({ ratio: 1 });
      await expect.poll(() => page.locator('.topbar').evaluate((bar) => bar.scrollWidth - bar.clientWidth), `at ${width}`).toBe(0);
      if (!address.includes('workbench')) expect((await page.locator('.topbar').boundingBox()).height).toBe(44);
      await page.keyboard.press('Escape');
    }
  });
}

for (const locale of ['en', 'pt-BR']) {
  pageTest(`the search field leaves room for the whole tagline in ${locale}`, { address: '', locale }, async (page) => {
    const overflow = () => page.locator('.tagline').evaluate((tagline) => tagline.scrollWidth - tagline.clientWidth);
    for (const progress of ['', 'keys:done']) {
      await page.evaluate((value) => localStorage.setItem('quorum.lessons', value), progress);
      await page.reload();
      await isThere(page);
      for (const width of [1504, 1440, 1280, 1264, 1232, 1200, 800, 768]) {
        await page.setViewportSize({ width, height: 720 });
        expect(await overflow(), `at ${width}`).toBe(0);
        if (!progress && width >= 1280) await expect(page.locator('.tagline')).toBeVisible();
      }
    }
  });
}

pageTest('on a phone, the menu opens the search, and the first result stays above the keyboard', { address: '', width: 390, height: 664, hasTouch: true }, async (page) => {
  const menu = page.getByRole('button', { name: 'Menu' });
  await menu.tap();
  await button(page).tap();
  await page.keyboard.type('space exceeded');
  await expect(options(page).first()).toContainText('What does "database space exceeded" mean?');
  const { y, height } = await options(page).first().boundingBox();
  expect(y + height).toBeLessThan(664 / 2);
  await accessible(page);
  await dialog(page).getByRole('button', { name: 'Close' }).tap();
  await expect(menu).toBeFocused();
});

pageTest('results open their step, term, experiment and scenario, in the language and theme of the visit', { address: '?lang=pt&theme=dark' }, async (page) => {
  for (const [query, kind, expected] of [
    ['resourceVersion', 'lesson', page.locator('#app').getByText('Passo 3 de 3')],
    ['a minoria ainda consegue ler', 'experiment', page.locator('#app .pg').getByText(/minoria .*ler\?/).first()],
    ['kubeadm', 'scenario', page.locator('#app #left').getByRole('heading', { name: /kubeadm/ })],
    ['quórum', 'glossary', page.locator('#quorum:target')],
    ['watch', 'glossary', page.locator('#watch:target')],
    ['dois líderes', 'puzzle', page.locator('#app .lesson-text h1', { hasText: 'Dois líderes' })],
    ['2379', 'faq', page.getByRole('heading', { level: 1, name: /portas 2379/ })],
  ]) {
    await search(page, query);
    await ofKind(page, kind).click();
    await expect(expected).toBeInViewport();
    await expect(dialog(page)).toHaveCount(0);
    await expect(page.locator('html')).toHaveAttribute('lang', 'pt-BR');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  }
});

for (const isSingleFile of [false, true]) {
  pageTest(`results open the app's tools in ${isSingleFile ? 'the single file' : 'the site'}`, { address: 'glossary/' }, async (page) => {
    if (isSingleFile) {
      const file = test.info().outputPath('quorum.html');
      copyFileSync(`${root}dist/quorum.html`, file);
      await page.goto(pathToFileURL(file).href);
    }
    for (const [query, title, heading = title] of [
      ['save as GIF', 'Put a cluster in your notes'], ['given logs', 'Edit logs'], ['homework', 'Check submissions'],
      ['journalctl', 'Analyse etcd logs', 'What happened to your cluster?'],
    ]) {
      await search(page, query);
      await expect(options(page).first()).toContainText(`Tool ${title}`);
      await page.keyboard.press('Enter');
      await expect(page.locator('#app').getByRole('heading', { name: heading })).toBeVisible();
    }
  });
}

pageTest('an experiment opens although the playground has a run already', { address: '' }, async (page) => {
  await page.locator('#app [data-press=write-a]').click();
  await search(page, 'are four members safer');
  await ofKind(page, 'experiment').click();
  await expect(page.locator('#app .pg').getByText('Are four members safer than three?').first()).toBeVisible();
  await expect(page.locator('#app .member')).toHaveCount(4);
});

pageTest('a scenario opens in the workbench, and a reload resumes it', { address: 'glossary/' }, async (page) => {
  await search(page, 'figure 7');
  await ofKind(page, 'scenario').click();
  await expect(page).toHaveTitle(/^Divergent logs/);
  await expect(page).not.toHaveURL(/scenario=/);
  await page.reload();
  await expect(page).toHaveTitle(/^Divergent logs/);
});

pageTest('the search follows a change of language without a reload', { address: '?lesson=keys' }, async (page) => {
  await search(page, 'quorum');
  await expect(options(page).first()).toContainText('A majority of all voting members');
  await page.keyboard.press('Escape');
  await page.locator('#language').click();
  await page.getByRole('button', { name: 'Buscar' }).click();
  await expect(options(page).first()).toContainText('Glossário Quórum');
});

pageTest('keys in the search trigger no shortcut, and the console keeps Ctrl+K', { paused: true }, async (page) => {
  await page.keyboard.press('1');
  await search(page, 'crash');
  await page.keyboard.type(' x?/');
  await dialog(page).getByRole('button', { name: 'Close' }).focus();
  for (const key of ['c', 'x', '?', 'Control+k']) await page.keyboard.press(key);
  await expect(field(page)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.locator('dialog[open], .member[data-role=crashed]')).toHaveCount(0);
  await page.keyboard.press('?');
  await expect(page.locator('dialog.help')).toContainText('search the site');
  await page.keyboard.press('Escape');

  await openConsole(page);
  const line = page.locator('#console-line');
  await line.fill('etcdctl get');
  for (const key of ['Home', 'Control+k']) await line.press(key);
  await expect(line).toHaveValue('');
  await expect(dialog(page)).toHaveCount(0);
});

pageTest('Ctrl+K goes by the letter in a Latin layout, and by the key in another', { address: 'glossary/' }, async (page) => {
  const press = (key) => page.locator('body').dispatchEvent('keydown', { key, code: 'KeyK', ctrlKey: true });
  // Dvorak has T there.
  await press('t');
  await expect(dialog(page)).toHaveCount(0);
  await press('л');
  await expect(field(page)).toBeFocused();
});

pageTest('a query stays text, and an unrelated one says that nothing was found', { address: 'glossary/' }, async (page) => {
  await search(page, '<b>quorum</b> <i>');
  await expect(dialog(page).locator('i, b b')).toHaveCount(0);
  for (const query of ['banana bread recipe', '<img src=x onerror=alert(1)>', '([\\*+?$&', 'lorem ipsum '.repeat(50_000)]) {
    await field(page).fill(query);
    await expect(dialog(page).getByRole('status')).toHaveText(/^Nothing was found/);
    await expect(dialog(page).locator('img, [role=option]')).toHaveCount(0);
  }
  await page.keyboard.press('Enter');
  await expect(field(page)).toBeFocused();
});

pageTest('a failed download is reported, and can be retried', { address: 'glossary/' }, async (page) => {
  page.expectedProblems = /search-|ERR_FAILED/;
  await page.route(/search-en-/, (route) => route.abort(), { times: 1 });
  await button(page).click();
  await field(page).fill('quorum');
  await expect(dialog(page).getByRole('status')).toHaveText(/could not be loaded/);
  await accessibleInBothThemes(page);
  await dialog(page).getByRole('button', { name: 'Try again' }).click();
  await expect(options(page).first()).toContainText('A majority');
  await expect(field(page)).toBeFocused();
});

pageTest('Enter waits for the index', { address: 'glossary/' }, async (page) => {
  const request = new Promise((done) => { void page.route(/search-en-/, done); });
  await button(page).click();
  await field(page).fill('2379');
  await page.keyboard.press('Enter');
  await expect(dialog(page).getByRole('status')).toHaveText(/^Loading/);
  await (await request).continue();
  await expect(page).toHaveURL(/questions\/ports\/$/);
});

for (const query of ['', '?lesson=keys']) {
  pageTest(`the search on /${query} works without Wasm`, { address: 'glossary/', previews: true, look: () => {} }, async (page) => {
    await page.route(/\.wasm$/, () => {});
    await page.goto(new URL(`../${query}`, page.url()).href, { waitUntil: 'domcontentloaded' });
    await button(page).click();
    await field(page).fill('what is a term');
    await expect(options(page).first()).toContainText('A numbered period');
    await expect(page.locator('#app')).toBeEmpty();
  });
}

pageTest('the search works offline, although it was never used before', { address: 'glossary/', alone: true, look: () => {} }, async (page) => {
  const site = await serve();
  site.server.unref();
  await page.goto(`${site.url}glossary/`);
  await page.evaluate(async () => {
    await navigator.serviceWorker.register('../offline.js');
    await navigator.serviceWorker.ready;
  });
  site.server.close();
  site.server.closeAllConnections();
  await page.goto(`${site.url}?lesson=keys&lang=pt`);
  await search(page, 'quórum');
  await expect(options(page).first()).toContainText('Glossário Quórum');
});

pageTest('the search works on a static page that is opened from a disk', { address: 'glossary/' }, async (page) => {
  // Browsers don't preload fonts from a disk.
  page.expectedProblems = /woff2|ERR_FAILED/;
  await page.goto(pathToFileURL(`${root}dist/glossary/index.html`).href);
  await search(page, '2379');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('What are ports 2379 and 2380 for?');
});

pageTest('the single file has the search, and no link to a missing page', { address: 'glossary/' }, async (page) => {
  const file = test.info().outputPath('quorum.html');
  copyFileSync(`${root}dist/quorum.html`, file);
  const { href } = pathToFileURL(file);
  await page.goto(`${href}?lang=pt`);
  await search(page, 'leitura defasada');
  await expect(ofKind(page, 'glossary')).toContainText('Glossário Leitura defasada Uma leitura');
  await expect(ofKind(page, 'glossary')).not.toHaveAttribute('href');
  for (const url of await dialog(page).locator('[href]').evaluateAll((links) => links.map((link) => link.href))) expect(url).toContain(`${href}?`);
  await field(page).fill('2379');
  await expect(ofKind(page, 'faq')).toContainText('2380');
  await ofKind(page, 'faq').click();
  await expect(page.locator('#app .lesson-text h1')).toHaveText('Porta 2379');
});

pageTest('an embed has no search', { address: 'glossary/', look: () => {} }, async (page) => {
  await page.evaluate(() => document.body.replaceChildren(Object.assign(document.createElement('iframe'), { src: '../?workbench', width: 1300, height: 800 })));
  const frame = page.frameLocator('iframe');
  await frame.locator('#app #help').press('Control+k');
  await frame.locator('#app #help').click();
  await expect(frame.locator('dialog.help')).toBeVisible();
  await expect(frame.locator('dialog.site-search, .topbar-search:visible, .search-key:visible')).toHaveCount(0);
});

// A seeded random walk over links, Back, Forward, reloads and writes. QUORUM_HISTORY_SEED sets the first seed.

import { createHash } from 'node:crypto';

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { routeOf } from '../../start/route.js';
import { advance, installClock } from './clock.mjs';
import { newCluster } from './quorum.mjs';
import { openShare } from './share-dialog.mjs';
import { pageTest, test } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

const STEPS = 70;
const SCREENS = {
  home: 'body:has(#welcome-bar) #app .page.playground',
  playground: 'body:not(:has(#welcome-bar)) #app .page.playground',
  workbench: '#app .page.workbench .stagewrap',
  member: '#app .page.as-member main',
  lesson: '#app .page.lesson .member',
  'log-editor': '#app .page.log-editor main',
  incident: '#app .page.incident-page main',
};
const URLS = ['', '?utm_source=x', '?workbench', '?playground', '?lesson=keys&step=4', '?logs', '?incident', '?workbench&member=2'];

async function expectScreenOfUrl(page) {
  await expect(async () => {
    await isThere(page);
    const url = new URL(await page.evaluate(() => location.href));
    const route = routeOf(url, false);
    expect(await page.locator(SCREENS[route]).first().isVisible(), `${route} at ${url}`).toBe(true);
    expect(await page.locator('.chunk-note, :modal, :active-view-transition').count()).toBe(0);
    expect(await page.locator('#app .logs-view').count() > 0).toBe(url.searchParams.get('view') === 'logs');
    expect(await page.locator('#app .words').count() > 0).toBe(url.searchParams.has('lesson'));
  }).toPass({ timeout: 30_000 });
}

/** Returns the values that the walk has written in the run on screen. */
const ownValues = async (page) => (await page.locator('#app .request-command').allTextContents()).flatMap((text) => /v\d+x/.exec(text) ?? []);

/** The expected content of Recent runs. Each run is the list of its values. */
class Model {
  runs = [];

  /** Puts a run first, in the place of its earlier versions. */
  touch(values) {
    this.runs = [values, ...this.runs.filter((run) => !run.every((value) => values.includes(value)))];
  }
}

const firstSeed = Number(process.env.QUORUM_HISTORY_SEED ?? 1);
for (let seed = firstSeed; seed < firstSeed + 4; seed++) {
  const options = { address: '?poster', width: 1280, height: 720, release: seed > firstSeed };
  pageTest(`the screen matches the URL and recent runs reopen, seed ${seed}`, options, async (page) => {
    test.setTimeout(600_000);
    let draws = 0;
    const pick = (list) => list[createHash('sha1').update(`${seed} ${draws++}`).digest().readUInt32LE() % list.length];
    const site = new URL('./', page.url()).href;
    const model = new Model();
    /** The values of the run that each route showed last. */
    const lastShown = {};
    const clickAny = async (names) => {
      const controls = page.locator(':is(#app, #welcome-bar) :is(a[href], button)').filter({ hasText: names, visible: true });
      await pick(await controls.all())?.click();
    };
    const moves = {
      link: () => clickAny(/^(Playground|Workbench|Course|States|Logs|Ring|Edit logs|Run from here)/),
      visit: () => page.goto(site + pick(URLS)),
      // The first entry is the poster.
      back: async () => await page.evaluate(() => window.navigation.currentEntry.index > 1) && page.goBack({ waitUntil: 'commit' }),
      forward: () => page.goForward({ waitUntil: 'commit' }),
      async reload() {
        const before = [page.url(), await ownValues(page)];
        await page.reload();
        await expectScreenOfUrl(page);
        expect([page.url(), await ownValues(page)]).toEqual(before);
      },
      replace: async () => (await page.locator('#new-cluster').isVisible() ? newCluster(page, pick([3, 5]), draws) : clickAny(/^Reset$/)),
      async write() {
        const field = page.locator('#app [name=value]').filter({ visible: true }).first();
        if (await field.count() === 0) return;
        const value = `v${draws}x`;
        await field.fill(value);
        await field.press('Enter');
        await expect.poll(() => ownValues(page)).toContain(value);
        model.touch(await ownValues(page));
        await advance(page, 100);
      },
    };

    await installClock(page);
    await page.goto(site);
    await expectScreenOfUrl(page);
    for (let step = 0; step < STEPS || model.runs.length < 6; step++) {
      const move = pick(['link', 'link', 'link', 'visit', 'back', 'back', 'forward', 'reload', 'replace', 'write', 'write', 'write']);
      await test.step(`${step}: ${move} at ${page.url()}`, async () => {
        await moves[move]();
        await expectScreenOfUrl(page);
        if (await page.locator('#app .requests').count() === 0) return;
        const url = new URL(page.url());
        const place = url.searchParams.has('lesson') ? 'lesson' : routeOf(url, false);
        const values = await ownValues(page);
        if (lastShown[place]?.some((value) => !values.includes(value))) {
          await expect(page.locator('.run-notice').getByRole('button', { name: 'Reopen' })).toBeVisible();
        }
        lastShown[place] = values;
      });
    }

    // Each new tab gets the same list, without the runs that the routes would resume.
    const list = await page.evaluate(() => localStorage.getItem('quorum.recent'));
    for (const index of [0, 1, 2, 3, model.runs.length - 1]) {
      await page.evaluate((text) => {
        localStorage.clear();
        localStorage.setItem('quorum.recent', text);
      }, list);
      const tab = await page.context().newPage();
      await tab.goto(`${site}?workbench`);
      await isThere(tab);
      await openShare(tab, 'File');
      const rows = tab.getByRole('region', { name: 'Recent runs' }).getByRole('button');
      await expect(rows).toHaveCount(model.runs.length);
      await rows.nth(index).click();
      await expect.poll(() => ownValues(tab)).toEqual(model.runs[index]);
      await tab.close();
    }
  });
}

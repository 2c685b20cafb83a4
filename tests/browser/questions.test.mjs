// The pages that need no program: questions, their list, and the words of lessons.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { holdPlayer, pass } from './player.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const groups = JSON.parse(await readFile('questions/questions.json', 'utf8'));
const names = groups.flatMap(({ questions }) => questions.map(({ name }) => name));

/** For tests that move the clock of the picture: messages don't fly, since their animations have another clock. */
const calm = { reducedMotion: 'reduce' };

/** Who leads in the picture, and who is down. */
const picture = (page) => page.locator('.stage .member').evaluateAll((all) => all.map((one) => one.dataset.role));

pageTest('a question shows its decisive moment, plays its scenes, and stands still when asked', { main: true, address: 'questions/two-of-three-down/', ...calm }, async (page) => {
  await holdPlayer(page);
  assert.deepEqual(await picture(page), ['candidate', 'crashed', 'crashed']);
  await page.getByText('context deadline exceeded').waitFor();
  const outcomes = await page.locator('.scenes a span:not(.said)').allTextContents();
  assert.deepEqual(outcomes, ['✓ web', '✓ web', 'no response', '✓ web']);
  await page.getByRole('button', { name: 'Watch' }).click();
  await pass(page, 4_000);
  assert.deepEqual(await picture(page), ['leader', 'follower', 'follower']);
  await page.locator('.client').getByText('✓ web').waitFor();
  await page.getByRole('button', { name: 'Pause' }).click();
  await pass(page, 10_000);
  assert.deepEqual(await picture(page), ['leader', 'follower', 'follower']);
  await page.getByRole('button', { name: 'Continue' }).click();
  await pass(page, 30_000);
  assert.deepEqual(await picture(page), ['leader', 'follower', 'crashed']);
  assert.match(await page.locator('#says').textContent(), /infra2 comes back/);
  await page.getByRole('button', { name: 'Watch again' }).waitFor();
  // A scene can be chosen, too.
  await page.getByRole('link', { name: /Two down/ }).click();
  assert.deepEqual(await picture(page), ['leader', 'follower', 'crashed'], 'it begins where the scene before it ends');
  await page.getByRole('link', { name: /One down/ }).click();
  await pass(page, 1_000);
  assert.deepEqual(await picture(page), ['leader', 'follower', 'crashed']);
});

pageTest('messages fly, and a cross stands where one is lost', { address: 'questions/two-of-three-down/' }, async (page) => {
  // Each is there for less than a second, so the page itself looks.
  await page.locator('.stage svg').evaluate((picture) => {
    window.seen = {};
    new MutationObserver(() => {
      window.seen.heartbeat ||= [...picture.querySelectorAll('.flight')].some((one) => one.textContent === 'heartbeat' && one.checkVisibility());
      window.seen.loss ||= picture.querySelector('.loss') !== null;
    }).observe(picture, { childList: true });
  });
  await page.getByRole('link', { name: /Two down/ }).click();
  await page.waitForFunction(() => window.seen.heartbeat && window.seen.loss);
});

pageTest('on a phone, a scene brings its picture onto the screen', { address: 'questions/two-of-three-down/', width: 390, height: 664 }, async (page) => {
  await page.locator('.scenes').evaluate((scenes) => scenes.scrollIntoView());
  await page.getByRole('link', { name: /One down/ }).click();
  const { y } = await page.locator('.stage svg').boundingBox();
  assert.ok(y > -1, `it begins at ${y}`);
});

/** The number of the scene that plays. */
const scene = (page) => page.locator('.scenes a').evaluateAll((all) => all.findIndex((one) => one.ariaCurrent));

pageTest('each question fits on the smallest phones', { address: 'questions/', width: 320, height: 568 }, async (page) => {
  const list = page.url();
  for (const name of names) {
    await page.goto(`${list}${name}/pt.html`);
    const excess = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    assert.ok(excess <= 0, `${name}: ${excess} px too wide`);
  }
});

pageTest('each question plays what it shows at first', { address: `questions/${names[0]}/`, soak: true, ...calm }, async (page) => {
  const list = new URL('../', page.url()).href;
  await holdPlayer(page);
  for (const { name } of groups.flatMap(({ questions }) => questions).filter(({ shop }) => !shop)) {
    await page.goto(`${list}${name}/`);
    const [moment, place] = [await picture(page), await scene(page)];
    await page.locator('.scenes a').nth(place).click();
    let last;
    while (await scene(page) === place && await page.locator('[data-offers=pause]').count()) {
      last = await picture(page);
      await pass(page, 400);
    }
    assert.deepEqual(last, moment, name);
  }
});

pageTest('each question is a handout on one sheet of paper', { address: 'questions/', soak: true }, async (page) => {
  const list = page.url();
  for (const name of names) {
    for (const file of ['', 'pt.html']) {
      await page.goto(`${list}${name}/${file}`);
      const sheets = (await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type \/Page\b/g);
      assert.equal(sheets.length, 1, `${name}/${file}`);
    }
  }
});

pageTest('without a script each scene says what happens', { address: 'questions/two-of-three-down/', javaScriptEnabled: false, alone: true, look: () => {} }, async (page) => {
  await page.getByText('infra3 goes down. Two of three are a majority, or quorum, so etcd still responds.').waitFor();
  assert.equal(await page.getByRole('button', { name: 'Watch' }).count(), 0);
});

pageTest('a question can be read in both themes and on a phone', { address: 'questions/remove-or-add-first/', width: 390, height: 664, look: accessibleInBothThemes }, async () => {});

pageTest('the real cluster opens at the moment of the question, in its language', { address: 'questions/two-of-three-down/pt.html' }, async (page) => {
  const shown = await picture(page);
  await page.getByRole('link', { name: 'Experimente você mesmo' }).click();
  await isThere(page);
  const roles = await page.locator('.member').evaluateAll((all) => all.map((one) => one.dataset.role.replace('pre-', '')));
  assert.deepEqual(roles, shown);
  assert.equal(await page.evaluate(() => document.documentElement.lang), 'pt-BR');
});

pageTest('the question about pods shows the shop, and leads to its lesson', { address: 'questions/do-pods-keep-running/pt.html' }, async (page) => {
  assert.deepEqual(await picture(page), ['candidate', 'crashed', 'crashed']);
  await page.locator('.stage').getByText('Servidor de API: o etcd não responde').waitFor();
  const widths = await page.locator('.shop :is(.pod-wall, .pod-dark, .customer)').evaluateAll((all) => all.map((one) => one.getBBox().width));
  assert.equal(widths.filter((wide) => wide > 0).length, 6 * 4, 'each pod has its shapes');
  await page.getByRole('link', { name: 'Experimente você mesmo' }).click();
  await page.getByRole('heading', { name: 'Uma loja em três nós' }).waitFor();
});

pageTest('a scene opens as a lesson', { address: 'questions/two-of-three-down/' }, async (page) => {
  const [lesson] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name: /Two down/ }).click({ modifiers: ['Control'] })]);
  await lesson.getByRole('heading', { name: 'Two down' }).waitFor();
  await lesson.close();
});

pageTest('the list opens the site search, which finds a pasted error, or starts with an example', { address: 'questions/' }, async (page) => {
  const [field, results] = [page.getByRole('combobox'), page.getByRole('option')];
  await page.getByRole('button', { name: 'paste an error' }).click();
  await field.fill('Error from server: etcdserver: mvcc: database space exceeded');
  await results.first().getByText('What does "database space exceeded" mean?').waitFor();
  await field.fill('etcdserver: request timed out');
  await results.filter({ hasText: 'change its leader all the time' }).getByText('Matches: etcdserver: request timed out').waitFor();
  await field.fill('pizza');
  await page.getByText('Nothing was found.').waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'unhealthy cluster' }).click();
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { level: 1, name: /Do I remove it first/ }).waitFor();
});

pageTest('on a phone, the first result is right below the field, and is there again after Back', { address: 'questions/', width: 390, height: 664 }, async (page) => {
  const open = page.getByRole('button', { name: 'paste an error' });
  await open.click();
  await page.keyboard.type('space exceeded');
  const first = page.getByRole('option').first();
  await first.getByText('What does "database space exceeded" mean?').waitFor();
  // The keyboard covers the lower half.
  const { y, height } = await first.boundingBox();
  assert.ok(y + height < 332, `it ends at ${y + height}`);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Watch' }).waitFor();
  await page.goBack();
  await open.click();
  await first.getByText('What does "database space exceeded" mean?').waitFor();
});

pageTest('the first page speaks the language that was chosen for a question', { address: 'questions/two-of-three-down/' }, async (page) => {
  await page.getByRole('link', { name: 'PT', exact: true }).click();
  await page.getByRole('link', { name: 'Curso' }).click();
  await page.getByRole('link', { name: 'Todas as 32 perguntas' }).waitFor();
  await isThere(page);
});

pageTest('a lesson has its words, and starts', { address: 'lessons/leader-crashes/', width: 390, height: 664 }, async (page) => {
  await page.getByRole('listitem').filter({ hasText: 'The others elect a new leader.' }).waitFor();
  await page.getByRole('link', { name: 'Start the cluster' }).click();
  await isThere(page);
  assert.match(page.url(), /\?lesson=leader-crashes&lang=en$/);
});

pageTest('a member in an FAQ diagram is styled like one in the playground', { address: '' }, async (page) => {
  const styles = () => Promise.all(['leader', 'follower'].flatMap((role) => ['.disc', '.applied', '.applied-key', '.name', '.note'].map((part) => (
    page.locator(`.stage [data-role=${role}] ${part}`).first().evaluate((one) => {
      const { fill, stroke, strokeWidth, fontFamily, fontWeight } = getComputedStyle(one);
      return [fill, stroke, strokeWidth, fontFamily, fontWeight];
    })
  ))));
  const live = await styles();
  await page.goto(`${page.url()}questions/write-to-leader/`);
  await expect.poll(styles).toEqual(live);
});

pageTest('on a phone, every question shows Watch on the first screen', { address: 'questions/', width: 390, height: 664, soak: true }, async (page) => {
  const list = page.url();
  for (const name of names) {
    await page.goto(new URL(`${name}/`, list).href);
    for (const button of await page.locator('.play').all()) await expect(button, name).toBeInViewport({ ratio: 0.9 });
  }
});

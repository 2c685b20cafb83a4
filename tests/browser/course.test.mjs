// The course on the home page, quiz scores, and the file for Export and Import.

import { readFile } from 'node:fs/promises';

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { installClock } from './clock.mjs';
import { courseParts } from './content.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const HOME = { address: '?' };
const PHONE = { width: 390, height: 664, hasTouch: true, isMobile: true };
const [BASICS, RAFT] = courseParts;
/** The answers to the statements of *True or false?*. */
const TRUTH = [false, false, true, false, true, true, false, false, true, false, true, false];
const SHOWN = { useInnerText: true };

const part = (page, index) => page.locator('.part').nth(index);
const status = (page, index) => part(page, index).locator('.part-status:visible');
const result = (page, lesson) => page.locator(`[data-lesson=${lesson}] + small`);
const ticks = (page) => page.locator('[data-lesson][data-done]').evaluateAll((all) => all.map((one) => one.dataset.lesson));
const allDone = (names) => names.map((name) => `${name}:done`).join(' ');
const stored = (page) => page.evaluate(() => ['lessons', 'scores'].map((key) => localStorage.getItem(`quorum.${key}`)));
const importFile = (page, text) => page.locator('#welcome-open').setInputFiles({ name: 'progress.txt', mimeType: 'text/plain', buffer: Buffer.from(text) });

async function visit(page, query) {
  await page.goto(new URL(query, page.url()).href);
  await isThere(page);
}

async function returnWith(page, progress, scores) {
  const items = { 'quorum.lessons': progress, ...scores && { 'quorum.scores': scores } };
  await page.evaluate((all) => Object.entries(all).forEach(([key, value]) => localStorage.setItem(key, value)), items);
  await page.reload();
  await isThere(page);
}

/** Answers the open statement, skips to its result, and continues. `press` activates a button. */
async function judge(page, answer, press) {
  await press(page.locator('button.choice').nth(answer ? 0 : 1));
  await press(page.getByRole('button', { name: 'Skip to the result' }));
  await expect(page.getByTestId('reply')).toBeInViewport();
  await press(page.locator('#lesson-next'));
}

pageTest('a new student sees three open parts, and the first takes 54 minutes', { ...HOME, main: true, look: accessibleInBothThemes }, async (page) => {
  await expect(page.locator('.part h3')).toHaveText(['etcd in high availability', 'Raft in depth', 'Operating etcd'], SHOWN);
  await expect(page.locator('.part-status:visible')).toHaveText(['54 min', '52 min', '47 min']);
  await expect(page.locator('.part li:visible')).toHaveCount(28);
  await expect(page.locator('.part .primary')).toHaveAccessibleName('Start etcd in high availability');
  await expect(page.locator('.tile:visible')).toHaveCount(4);
  await expect(page.locator('.faq li:visible')).toHaveCount(6);
  await part(page, 2).getByRole('link', { name: 'Start' }).click();
  await expect(page).toHaveURL(/\?lesson=pods$/);
  await isThere(page);
});

pageTest('progress of 551ebc13 keeps its ticks, and has no scores', HOME, async (page) => {
  // That release stored this after its lessons 1, 2, 5 and 7, half of lesson 3 and one puzzle.
  await returnWith(page, 'keys:done one-member:done choosing-a-leader:3 when-certain:done talk-to-etcd:done stop-four:done own-0475cb29:2');
  await expect.poll(() => ticks(page)).toEqual(['keys', 'one-member', 'talk-to-etcd', 'when-certain', 'stop-four']);
  await expect(result(page, 'keys')).toHaveText('done', SHOWN);
  await expect(page.locator('.part-status:visible')).toHaveText(['3 of 12 done · 41 min left', '1 of 8 done · 46 min left', '47 min'], SHOWN);
  await expect(page.locator('#puzzles-toggle')).toContainText('1 done.', SHOWN);
  await part(page, 0).getByRole('link', { name: 'Continue' }).click();
  await expect(page.getByTestId('lesson-step')).toHaveText('Step 3 of 4');
});

pageTest('a finished lesson shows its right first answers in both languages', { ...HOME, look: accessibleInBothThemes }, async (page) => {
  await returnWith(page, 'keys:done one-member:done any-member:2', 'keys-draft:00 keys:.1c0-1 one-member:.1? any-member:11');
  await expect(result(page, 'keys')).toHaveText('2 of 5 right', SHOWN);
  // The student has reopened a lesson that has no score, and stopped halfway.
  await expect(result(page, 'one-member')).toHaveText('done', SHOWN);
  await expect(result(page, 'any-member')).toHaveText('3 min');
  await page.locator('#language').click();
  await expect(result(page, 'keys')).toHaveText('acertou 2 de 5', SHOWN);
  await expect(part(page, 0).locator('.btn')).toHaveAttribute('href', 'lessons/choosing-a-leader/pt.html');
});

pageTest('the home page shows the progress and the score that another tab stores', HOME, async (page) => {
  await expect(result(page, 'keys')).toHaveText('4 min');
  const other = await page.context().newPage();
  await other.goto(new URL('glossary/', page.url()).href);
  await other.evaluate(() => localStorage.setItem('quorum.lessons', 'keys:done'));
  await expect(result(page, 'keys')).toHaveText('done', SHOWN);
  await other.evaluate(() => localStorage.setItem('quorum.scores', 'keys:.10.'));
  await expect(result(page, 'keys')).toHaveText('1 of 2 right', SHOWN);
});

pageTest('on a phone, only the part of the latest finished lesson is open', { ...HOME, ...PHONE }, async (page) => {
  const openParts = page.locator('.part[open] h3');
  await expect(openParts).toHaveText(['etcd in high availability'], SHOWN);
  await returnWith(page, 'keys:done pods:done catching-up:2');
  await expect(openParts).toHaveText(['Operating etcd'], SHOWN);
  await expect(status(page, 0)).toHaveText('1 of 12 done · 50 min left', SHOWN);
  await expect(page.locator('#welcome-continue')).toHaveAttribute('href', 'lessons/backup-and-restore/');
  await part(page, 1).locator('summary').tap();
  await expect(page.getByRole('link', { name: 'Split votes' })).toBeVisible();
  await returnWith(page, allDone([...RAFT, ...BASICS]));
  await expect(openParts).toHaveText(['Operating etcd'], SHOWN);
  await page.setViewportSize({ width: 1280, height: 720 });
  await expect(openParts).toHaveCount(3);
  await expect(status(page, 0)).toHaveText('12 of 12 done', SHOWN);
  await expect(part(page, 0).locator('.btn')).toBeHidden();
});

pageTest('after the first part, the home page prefers neither of the others', HOME, async (page) => {
  await returnWith(page, allDone(BASICS));
  await expect(page.locator('.part .btn:visible')).toHaveCount(2);
  await expect(page.locator('.part .primary')).toHaveCount(0);
  await expect(page.locator('#welcome-continue')).toHaveAttribute('href', '#course');
});

pageTest('the tiles open the puzzles, the paper and its figures', HOME, async (page) => {
  const puzzle = page.getByRole('link', { name: 'Get a stale read' });
  await expect(page.locator('.course')).toBeVisible();
  await expect(puzzle).toBeHidden();
  await page.getByRole('button', { name: '13 puzzles' }).click();
  await puzzle.click();
  await expect(page).toHaveURL(/\?lesson=old-answer$/);
  for (const [name, url] of [['The Raft paper, live', /paper$/], ['Figure 7', /figure-7$/], ['Figure 8', /figure-8$/], ['Analyse etcd logs', /incident$/]]) {
    await visit(page, '?');
    await page.getByRole('link', { name }).click();
    await expect(page).toHaveURL(url);
    await isThere(page);
  }
});

pageTest('Export and Import carry progress and scores, and Import merges, also an old file', HOME, async (page) => {
  const saved = ['keys:done ação.md:2', 'keys:.10c-?'];
  await returnWith(page, ...saved);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Export' }).press('Enter')]);
  const file = await readFile(await download.path(), 'utf8');
  const foreign = 'Choose a file that you saved with Export.';
  for (const [text, reason] of [['', foreign], ['A shopping list', foreign], ['keys:done\nkeys:yes', 'damaged'], [`${file}keys:1`, 'damaged'], [file.slice(0, -9), 'damaged']]) {
    await importFile(page, text);
    await expect(page.locator('#welcome-said')).toContainText(reason);
    expect(await stored(page)).toEqual(saved);
  }
  await importFile(page, 'keys:2 true-or-false:done');
  await expect.poll(() => ticks(page)).toEqual(['keys', 'true-or-false']);
  await page.evaluate(() => localStorage.clear());
  await importFile(page, file.replaceAll('\n', '\r\n'));
  await expect.poll(() => stored(page)).toEqual(saved);
  await expect(page.locator('#welcome-bar').getByRole('link', { name: 'Continue the course' })).toHaveAttribute('href', 'lessons/one-member/');
});

pageTest('True or false? on a phone: the score survives Try again and a review in another tab', { address: '?poster', ...PHONE, look: accessibleInBothThemes }, async (page) => {
  const tap = (button) => button.tap();
  await installClock(page);
  await visit(page, '?lesson=true-or-false');
  for (const [index, truth] of TRUTH.entries()) await judge(page, [0, 8].includes(index) ? !truth : truth, tap);
  const score = page.getByRole('heading', { name: '10 of 12 right on the first try' });
  await expect(score).toBeInViewport();
  await expect(page.locator('.quiz-result li')).toHaveText([/clients must send.*Followers forward writes, step 1/, /Four members tolerate.*Quorum and fault tolerance, step 3/]);
  await accessibleInBothThemes(page);

  const [tab] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name: 'Review: Quorum and' }).tap()]);
  await isThere(tab);
  await expect(tab.getByTestId('lesson-step')).toHaveText('Step 3 of 6');
  await tab.locator('button.choice').first().tap();
  await expect.poll(async () => (await stored(page))[1]).toContain('how-many-may-fail:');
  await tab.close();

  await page.getByRole('button', { name: 'Try again' }).tap();
  for (const index of [0, 8]) await judge(page, TRUTH[index], tap);
  await expect(score).toBeVisible();
  await expect(page.getByText('Right on a later try.')).toHaveCount(2);
  expect(await stored(page)).toEqual(['true-or-false:done', expect.stringMatching(/^how-many-may-fail:\S+ true-or-false:c1111111c111$/)]);
  await page.getByRole('link', { name: 'All lessons' }).tap();
  await expect(result(page, 'true-or-false')).toHaveText('10 of 12 right', SHOWN);
  await isThere(page);
});

pageTest('the twelve steps of True or false? do not overlap in a narrow window', { address: '?lesson=true-or-false&step=6', width: 887, height: 613 }, async (page) => {
  const steps = page.locator('.lesson-line .step');
  await expect(steps).toHaveCount(12);
  const boxes = await steps.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  expect(Math.min(...boxes.slice(1).map((box, i) => box.left - boxes[i].right))).toBeGreaterThan(-1);
});

pageTest('a lesson that another tab has worked on keeps its step and its first answers', { address: '?lesson=keys' }, async (page) => {
  await page.evaluate(() => {
    localStorage.setItem('quorum.lessons', 'true-or-false:2');
    localStorage.setItem('quorum.scores', 'true-or-false:00??????????');
  });
  await page.locator('#lesson').selectOption('True or false?');
  await expect(page.getByTestId('lesson-step')).toHaveText('Step 2 of 12');
  await page.locator('button.choice').nth(1).click();
  await expect.poll(async () => (await stored(page))[1]).toBe('true-or-false:0c??????????');
});

pageTest('True or false? works by keyboard, and a reload keeps a wrong first answer', { address: '?poster' }, async (page) => {
  const press = async (button) => {
    await expect(button).toBeVisible();
    for (let tabs = 0; tabs < 8 && !await button.evaluate((one) => one === document.activeElement); tabs++) await page.keyboard.press('Tab');
    await expect(button).toBeFocused();
    await page.keyboard.press('Enter');
  };
  await installClock(page);
  await visit(page, '?lesson=true-or-false');
  await page.locator('button.choice').first().click();
  await expect.poll(async () => (await stored(page))[1]).toBe('true-or-false:0???????????');
  await page.reload();
  await isThere(page);
  await page.locator('#lesson-question').focus();
  for (const truth of TRUTH) await judge(page, truth, press);
  await expect(page.getByRole('heading', { name: '11 of 12 right on the first try' })).toBeVisible();
});

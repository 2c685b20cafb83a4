// A lesson's picture, status line and controls agree with its text, and are shown in full.

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { outOfView } from './look.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const BLANK = { address: '?poster' };

async function openLesson(page, query) {
  await installClock(page);
  await page.goto(new URL(`?lesson=${query}`, page.url()).href);
  await isThere(page);
}

for (const [width, height] of [[1440, 900], [390, 664]]) {
  pageTest(`the backup command is visible in full, and solves one task of four, at ${width} px`, { ...BLANK, width, height }, async (page) => {
    await openLesson(page, 'backup-and-restore&alone');
    const field = page.locator('#console-line');
    await field.fill(await page.locator('.command-text pre').textContent());
    await expect.poll(() => field.evaluate((one) => Math.max(one.scrollWidth - one.clientWidth, one.scrollHeight - one.clientHeight))).toBeLessThan(2);
    await field.press('Enter');
    await advanceUntil(page, '.my-proof', 'Tasks solved: 1 of 4.');
    await expect(field).toHaveValue('');
  });
}

pageTest('the answer about the lost write shows its key, and the directory that has it', BLANK, async (page) => {
  await openLesson(page, 'backup-and-restore&step=8');
  const files = page.locator('.files tbody tr');
  await expect(page.getByTestId('stored')).toBeVisible();
  await expect(files.first()).toBeHidden();
  await page.locator('.choice', { hasText: 'In the log' }).click();
  await advanceUntil(page, '.choice-reply');
  await expect(files).toHaveText([/backup.db backup file\s*name$/, /etcd not in use\s*city$/, /restored in use\s*name$/]);
  await expect(page.locator('.stored [data-spoken=true]')).toContainText('/var/lib/etcd');
  await expect(page.locator('.stage')).toContainText('city');
  await expect(page.locator('.stage')).not.toContainText(/joe/);
});

pageTest('a backup from the console is listed with the files', BLANK, async (page) => {
  await openLesson(page, 'backup-and-restore');
  const command = await page.locator('.command-text pre').textContent();
  await page.goto(`${page.url().split('&')[0]}&step=3`);
  await isThere(page);
  await page.locator('#console-line').fill(command.replace('backup.db', 'second.db'));
  await page.keyboard.press('Enter');
  await advanceUntil(page, '.files tr', 'backup filecity');
});

pageTest('an open goal does not look like a radio button', { address: '?lesson=choosing-a-leader&step=4' }, async (page) => {
  await expect(page.locator('.goal i').first()).toHaveCSS('clip-path', /polygon/);
});

pageTest('the first election lesson says why the home page has pre-vote', { address: '?lesson=choosing-a-leader&step=5' }, async (page) => {
  await expect(page.locator('.lesson-hint')).toContainText(/home page.*trial round.*Raft in depth/);
  await expect(page.locator('optgroup[label="Raft in depth"]')).toContainText('pre-vote');
});

for (const language of ['en', 'pt']) {
  pageTest(`no status line about an earlier term is clipped at 700 px, in ${language}`, { ...BLANK, width: 700, height: 500 }, async (page) => {
    await openLesson(page, `stored-is-not-committed&lang=${language}`);
    const clipped = await page.evaluate(async () => {
      const found = new Set();
      const hasEnded = await window.advanceClock(300_000, () => {
        const line = document.querySelector('#app .say');
        if (line.scrollHeight > line.clientHeight + 2) found.add(line.querySelector('p:not(.modified)').textContent);
        if (document.querySelector('#app .known')) return true;
        if (document.querySelector('.lesson-say[data-plays=false]')) document.querySelector('button.choice, #lesson-next')?.click();
        return false;
      });
      return hasEnded && [...found];
    });
    expect(clipped).toEqual([]);
  });
}

for (const [query, width, height] of [['leader-crashes&step=3', 1355, 555], ['leader-crashes&step=3', 390, 664], ['majority-lost&step=3', 390, 664]]) {
  pageTest(`an open card leaves the form in view beside a hint: ${query} at ${width}×${height}`, { ...BLANK, width, height, hasTouch: width < 600 }, async (page) => {
    await openLesson(page, query);
    await page.locator('.stage .member').first().press('Enter');
    await advanceUntil(page, '[data-testid=hint]');
    await expect(page.locator('#close-card')).toBeInViewport();
    await expect(page.locator('.client-form .primary')).toBeInViewport({ ratio: 1 });
    await expect.poll(() => page.evaluate(outOfView)).toEqual([]);
    await page.getByRole('button', { name: /^Read .* client A/ }).click();
    await expect(page.locator('.request-row').first()).toBeInViewport();
    await expect(page.getByRole('button', { name: /^Read .* client A/ })).toBeFocused();
    await expect(page.locator('.goals')).toBeVisible();
  });
}

const PHONE = { width: 390, height: 664, hasTouch: true, isMobile: true };

for (const size of [{ width: 1280, height: 720 }, PHONE]) {
  pageTest(`leaving the student's run rewinds the picture and says so, at ${size.width} px`, { ...BLANK, ...size, look: accessibleInBothThemes }, async (page) => {
    await openLesson(page, 'majority-commit&step=2');
    await page.getByRole('button', { name: 'Crash infra2' }).click({ force: true });
    const crashed = page.locator('.stage .member[data-role=crashed]');
    await page.locator('#lesson-back').click();
    await expect(page.locator('.rewind-label')).toHaveText('Rewinding your run');
    await expect(crashed).toHaveCount(1);
    await advance(page, 3000);
    await expect(crashed).toHaveCount(0);
    await expect(page.locator('.rewind-label')).toBeHidden();
    await expect(page.getByTestId('rewind-notice')).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: 'Show my run' }).click();
    await expect(crashed).toHaveCount(1);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.getByRole('button', { name: 'Back to the lesson' }).click();
    await expect(crashed).toHaveCount(0);
    await expect(page.getByTestId('rewind-notice')).toBeVisible();
  });

  pageTest(`only the right answer is filled, and it is in view with the feedback, at ${size.width} px`, { ...BLANK, ...size, look: accessibleInBothThemes }, async (page) => {
    await openLesson(page, 'split-network&step=5');
    await page.locator('button.choice').first().click();
    await advanceUntil(page, '.choice-reply');
    const [right, wrong] = [page.locator('.choice[data-right=true]'), page.locator('.choice.wrong')];
    await expect(wrong).toContainText('✕Not quite');
    const background = await page.locator('.words').evaluate((one) => getComputedStyle(one).backgroundColor);
    await expect(wrong).toHaveCSS('background-color', background);
    await expect(right).not.toHaveCSS('background-color', background);
    for (const one of [right, wrong]) await expect(one).toBeInViewport({ ratio: 0.99 });
  });

  pageTest(`the end of the first part offers both other parts, at ${size.width} px`, { ...BLANK, ...size }, async (page) => {
    await openLesson(page, 'true-or-false&step=13');
    const parts = page.getByRole('navigation', { name: 'Choose your next part' }).getByRole('button');
    await expect(parts).toHaveText([/Raft in depth.*distributed systems/, /Operating etcd.*CKA/]);
    for (const one of await parts.all()) await expect(one).toBeInViewport({ ratio: 1 });
    await parts.last().click();
    await expect(page).toHaveURL(/lesson=pods/);
  });
}

pageTest('on a phone, a task shows its whole command, and its instruction in the editor', { ...BLANK, ...PHONE }, async (page) => {
  for (const step of [1, 3, 6]) {
    await openLesson(page, `backup-and-restore&step=${step}`);
    await expect(page.locator('.command-text')).toBeInViewport({ ratio: 1 });
  }
  await page.locator('#console-line').fill(await page.locator('.command-text pre').textContent());
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog').getByText('/var/lib/restored')).toBeInViewport({ ratio: 1 });
});

pageTest('on a phone, a task has neither a console nor a partition button that it does not need', { ...BLANK, ...PHONE }, async (page) => {
  await openLesson(page, 'pods&step=5');
  await expect(page.locator('.lesson-text > p')).toBeInViewport({ ratio: 1 });
  const unused = [page.locator('#console-line'), page.locator('[data-press=network]')];
  for (const one of unused) await expect(one).toBeHidden();
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const one of unused) await expect(one).toBeVisible();
});

pageTest('on a low phone, the picture gets the room of the unused console, and keeps its size', { ...BLANK, ...PHONE, width: 460, height: 560 }, async (page) => {
  await openLesson(page, 'pods&step=5');
  const height = () => page.locator('.stagewrap').evaluate((one) => one.clientHeight);
  const before = await height();
  expect(before).toBeGreaterThan(0.4 * 560);
  await page.getByRole('button', { name: 'Restart infra2' }).click({ force: true });
  await advanceUntil(page, '.seen');
  await expect(page.locator('#console-line')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.lesson-say')).toBeHidden();
  await expect.poll(height).toBe(before);
});

pageTest('on a phone, the keys and the files of the backup lesson fit without scrolling', { ...BLANK, ...PHONE }, async (page) => {
  await openLesson(page, 'backup-and-restore&step=2');
  await page.locator('#lesson-next').click();
  await advanceUntil(page, '.stored', 'Lima');
  await expect(page.locator('.files tr').last()).toBeInViewport({ ratio: 0.99 });
});

pageTest('on a phone, the task about a stalled disk is solved without leaving the lesson', { ...BLANK, ...PHONE }, async (page) => {
  await openLesson(page, 'slow-disks&step=4');
  await page.locator('.stage .member[data-role=leader]').press('Enter');
  await page.getByRole('button', { name: 'Stall disk' }).click();
  await page.locator('.client-form .primary').click();
  await advanceUntil(page, '.seen', 'sends no heartbeats');
});

pageTest('the chosen answer stays in view during playback, and so does its feedback on a slow device', { ...BLANK, ...PHONE }, async (page) => {
  await openLesson(page, 'slow-disks&step=3');
  await page.locator('button.choice').last().click();
  await expect(page.locator('.choice.chosen')).toBeInViewport({ ratio: 0.99 });
  // Yew interrupts a render after 16 ms of `Date.now`. Each rate interrupts it at other points.
  for (let round = 0; round < 16; round += 1) {
    await page.evaluate((rate) => {
      let now = Date.now();
      Date.now = () => now += rate;
    }, 2 + (round % 4));
    await advanceUntil(page, '.choice-reply');
    await expect(page.locator('.choice-reply')).toBeInViewport({ ratio: 0.99 });
    await page.locator('#lesson-back').click();
    await page.locator('button.choice').last().click();
  }
});

pageTest('feedback that names entry 2 does not highlight the lost entry at that index', BLANK, async (page) => {
  for (const choice of [0, 1, 2]) {
    await openLesson(page, 'stored-is-not-committed&step=3');
    await page.locator('button.choice').nth(choice).click();
    await advanceUntil(page, '.choice-reply');
    await expect(page.locator('.logs-view .cell.asked')).toHaveCount(4);
  }
});

pageTest('the caption of a small meter has a margin', { ...BLANK, ...PHONE }, async (page) => {
  await openLesson(page, 'leases-and-watches');
  await expect(page.locator('.meter-caption')).toHaveText('Committed at 2 of 3');
  const [caption, card] = await Promise.all(['.meter-caption', '.meter-card'].map((it) => page.locator(it).evaluate((one) => one.getBBox().width)));
  expect(card - caption).toBeGreaterThan(5);
});

pageTest('text that names the console highlights its input', { address: '?lesson=talk-to-etcd&step=2' }, async (page) => {
  const colour = await page.locator('.spoken[data-of=part]').evaluate((one) => getComputedStyle(one).backgroundColor);
  await expect(page.locator('#console-line')).toHaveCSS('box-shadow', `${colour} 0px 0px 0px 4px`);
});

pageTest('the legend tells a lost message from a rejection', { address: '?lesson=split-network' }, async (page) => {
  await page.getByRole('button', { name: 'Legend' }).click();
  await expect(page.locator('.marks-sheet li', { hasText: 'Lost message' }).locator('.loss path')).not.toHaveCSS('stroke', 'none');
});

pageTest('the Logs view highlights the entry that the text names', BLANK, async (page) => {
  await openLesson(page, 'stored-is-not-committed');
  const colour = await page.locator('.spoken[data-of=entry]').evaluate((one) => getComputedStyle(one).backgroundColor);
  await expect(page.locator('.logs-view .cell.asked').first()).toHaveCSS('outline', `${colour} solid 4px`);
  await expect(page.locator('.spoken[data-of=part]')).toHaveCount(0);
});

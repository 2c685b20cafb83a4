// Lessons, as a learner takes them.

import assert from 'node:assert/strict';
import { mkdtemp, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { isThere } from '../../scripts/browser.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { root } from '../../scripts/tools.mjs';
import { outOfView } from './look.mjs';
import { openShare } from './share-dialog.mjs';
import { accessible, pageTest } from './support.mjs';

const address = '?lesson=leader-crashes';
const forward = (page) => page.locator('#lesson-next');
const heading = (page, name) => page.getByRole('heading', { level: 1, name });

for (const size of [{ width: 1440, height: 900 }, { width: 390, height: 844, hasTouch: true, isMobile: true }]) {
  pageTest(`a lesson asks, the run answers, and then the learner does it, ${size.width} px wide`, { main: true, soak: size.width !== 390, address, ...size }, async (page) => {
    await heading(page, 'One member is the leader').waitFor();
    await page.locator('.member[data-spoken=true][data-role=leader]').waitFor();
    await forward(page).click();
    await page.getByRole('button', { name: 'Writes fail until the leader is repaired.' }).click();
    const reply = page.getByTestId('reply');
    await reply.getByText('Here, four members remain').waitFor();
    // On a phone there is no room for this.
    await page.getByText('Paused here').waitFor({ state: 'attached' });
    await accessible(page);
    await forward(page).click();
    await heading(page, 'Your turn').waitFor();
    await page.getByRole('button', { name: /^Write .* client A/ }).click();
    await page.locator('.goal[data-reached=true]').first().waitFor();
    await page.locator('.member[data-member="3"]').click();
    await page.getByRole('button', { name: 'Restart', exact: true }).click();
    await page.locator('.goal[data-reached=true]').nth(1).waitFor();
    await forward(page).click();
    await page.getByText('Failover is automatic').first().waitFor();
    await page.getByRole('button', { name: 'Quorum and fault tolerance' }).click();
    await page.waitForURL(/\?lesson=how-many-may-fail$/);
    await page.getByTestId('lesson-step').getByText('Step 1').waitFor();
    await page.goBack();
    await heading(page, 'Summary').waitFor();
  });
}

pageTest('Enter alone leads through a lesson, and skips no question', { soak: true, address }, async (page) => {
  await heading(page, 'One member is the leader').waitFor();
  await forward(page).focus();
  await page.keyboard.press('Enter');
  await page.locator('#lesson-question:focus').waitFor();
  await page.keyboard.press('Enter');
  assert.equal(await page.getByTestId('lesson-step').textContent(), 'Step 2 of 3');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.getByTestId('reply').waitFor();
  await page.locator('#lesson-next:focus').waitFor();
  await page.keyboard.press('Enter');
  await heading(page, 'Your turn').waitFor();
  // Whoever does the task with the keys keeps their place when it is done.
  await page.getByRole('button', { name: /^Write .* client A/ }).press('Enter');
  await page.locator('.goal[data-reached=true]').first().waitFor();
  await page.locator('.member[data-member="3"]').press('Enter');
  await page.getByRole('button', { name: 'Restart', exact: true }).press('Enter');
  await page.locator('.seen').waitFor();
  await page.locator('.member[data-member="3"]:focus').waitFor();
});

pageTest('whoever acts on their own is told, and led back', { address }, async (page) => {
  await heading(page, 'One member is the leader').waitFor();
  await page.locator('.member[data-member="1"]').click();
  await page.getByRole('button', { name: 'Crash', exact: true }).click();
  await page.getByText('You are exploring on your own.').waitFor();
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await page.locator('.member[data-member="1"][data-role=follower]').waitFor();
  assert.equal(await page.getByText('You are exploring on your own.').count(), 0);
});

pageTest('the workbench shows the same run, with the words at its side', { address }, async (page) => {
  await heading(page, 'One member is the leader').waitFor();
  await page.getByRole('button', { name: 'Workbench' }).click();
  await page.locator('#open-inspector').waitFor();
  await page.locator('.docked .lesson-text').getByText('Every write goes through the').waitFor();
  await accessible(page);
  await page.getByRole('button', { name: 'Course', exact: true }).click();
  await page.locator('.lesson .lesson-text').getByText('Every write goes through the').waitFor();
});

pageTest('after a reload, and in another language, a lesson goes on at the same step', { address }, async (page) => {
  await heading(page, 'One member is the leader').waitFor();
  await page.getByRole('button', { name: /^Step 3/ }).click();
  await heading(page, 'Your turn').waitFor();
  await page.getByRole('button', { name: /^Write .* client A/ }).click();
  await page.locator('.goal[data-reached=true]').first().waitFor();
  await page.reload();
  await heading(page, 'Your turn').waitFor();
  await page.locator('.goal[data-reached=true]').first().waitFor();
  await page.locator('#language').click();
  await page.getByText('Passo 3 de 3').waitFor();
});

pageTest('a lesson that is not there says so, and where the others are', { address: '?lesson=no-such-lesson' }, async (page) => {
  await page.getByRole('alert').getByText('lessons/no-such-lesson/en.md').waitFor();
  page.problems.splice(0, Infinity);
});

pageTest('in a frame that may not store anything a lesson works, too', { address: '?' }, async (page) => {
  await page.evaluate(() => {
    const frame = Object.assign(document.createElement('iframe'), { src: '?lesson=keys', title: 'A lesson' });
    frame.sandbox = 'allow-scripts';
    frame.style = 'width: 800px; height: 500px';
    document.body.append(frame);
  });
  await page.frameLocator('iframe').locator('.lesson-text').getByText('When you create a web server Pod').waitFor();
  // Axe cannot look into the frame.
  await page.evaluate(() => document.querySelector('iframe').remove());
});

/** Which of these elements a person would have to search for: those outside of their area, or below something fixed. */
const outOfSight = (page, selectors) => page.evaluate((selectors) => {
  const hidden = [];
  for (const one of document.querySelectorAll(selectors)) {
    const { left, right, top, bottom, height } = one.getBoundingClientRect();
    if (!height) continue;
    const isSeen = [top + 2, (top + bottom) / 2, bottom - 2].every((y) => {
      const there = document.elementFromPoint((left + right) / 2, y);
      return there && (one.contains(there) || there.contains(one));
    });
    if (!isSeen) hidden.push(`${one.className || one.id}: ${one.textContent.slice(0, 40)}`);
  }
  return hidden;
}, selectors);

/** Goes to a step, from 1, as its button on the timeline does. On a phone that is not shown. */
async function goTo(page, step) {
  await page.locator('.lesson-line .step').nth(step - 1).evaluate((button) => button.click());
  await page.getByTestId('lesson-step').getByText(new RegExp(`^\\D*${step}\\b`)).waitFor();
}

pageTest('the form has what the task asks for, and who presses the wrong button gets a hint at once', { address: '?lesson=choosing-a-leader&step=4' }, async (page) => {
  await heading(page, 'Your turn').waitFor();
  // This stops time, and not infra5.
  await page.locator('.play-button').click();
  await page.getByTestId('hint').getByText('Select infra5').waitFor();
  await page.goto(new URL('?lesson=majority-commit&step=4', page.url()).href);
  await isThere(page);
  await heading(page, 'Your turn').waitFor();
  assert.deepEqual(await page.locator('[name=key], [name=value]').evaluateAll((fields) => fields.map((field) => field.value)), ['colour', 'red']);
});

pageTest('on a phone a cut and a write are made below the picture', { address: '?lesson=split-network', width: 390, height: 664, hasTouch: true, isMobile: true }, async (page) => {
  await page.getByTestId('lesson-step').waitFor();
  await goTo(page, 4);
  assert.deepEqual(await outOfSight(page, '[data-press=network], .member .disc, #lesson-next'), []);
  const { width, height } = await page.locator('.member').first().boundingBox();
  assert.ok(Math.min(width, height) >= 30, `a finger hits a member of ${width} x ${height}`);
  await page.locator('[data-press=network]').tap();
  await page.locator('.goal[data-reached=true]').first().waitFor();
  await page.getByRole('button', { name: /^Write .* client A/ }).tap();
  assert.deepEqual(await outOfSight(page, '.member .disc'), []);
});

for (const size of [{ width: 1366, height: 680 }, { width: 390, height: 664, hasTouch: true, isMobile: true }]) {
  pageTest(`a puzzle shows why an attempt fails without scrolling, ${size.width} px wide`, { address: '?lesson=one-rule-less', ...size }, async (page) => {
    const put = page.getByRole('button', { name: /^Write .* client A/ });
    const place = await put.boundingBox();
    await page.locator('[data-press=menu-a]').click();
    assert.deepEqual(await put.boundingBox(), place, 'the menu moves no button');
    assert.equal(await page.getByRole('button', { name: 'Delete' }).count(), 0, 'deleting the key is no solution');
    await put.click();
    await page.locator('.goal[data-reached=true]').waitFor();
    await page.locator('.member[data-member="1"]').click();
    await page.getByRole('button', { name: 'Crash', exact: true }).click();
    await page.getByTestId('almost').waitFor();
    assert.deepEqual(await page.evaluate(outOfView), []);
    assert.deepEqual(await put.boundingBox(), place, 'the form stays where it is');
  });
}

pageTest('on a phone the menu of a lesson turns the theme', { address, width: 390, height: 664, hasTouch: true, isMobile: true }, async (page) => {
  await heading(page, 'One member is the leader').waitFor();
  assert.equal(await page.locator('#theme').isVisible(), false);
  await page.getByRole('button', { name: 'Menu' }).tap();
  await page.locator('#theme').tap();
  await page.locator('html[data-theme=dark]').waitFor();
  await page.locator('#theme').waitFor({ state: 'hidden' });
  await accessible(page);
});

pageTest('in a narrow window a long title leaves the top bar whole', { address: '?lesson=you-are-infra3', locale: 'pt-BR', width: 611, height: 651 }, async (page) => {
  assert.equal(await page.locator('.topbar').evaluate((one) => one.scrollWidth - one.clientWidth), 0);
});

pageTest('Why? answers beside the lesson, which goes on when the answer is closed', { address }, async (page) => {
  await heading(page, 'One member is the leader').waitFor();
  await page.getByRole('button', { name: 'Why?' }).click();
  const answer = page.locator('#lesson-why');
  await answer.getByTestId('why-question').waitFor();
  await heading(page, 'One member is the leader').waitFor();
  await accessible(page);
  await answer.getByRole('button', { name: 'Close' }).click();
  await answer.waitFor({ state: 'detached' });
});

pageTest('what everybody waits for is not told while a question is open', { address }, async (page) => {
  await heading(page, 'One member is the leader').waitFor();
  await page.getByTestId('sentence').waitFor();
  await forward(page).click();
  await page.locator('button.choice').first().waitFor();
  assert.equal(await page.getByTestId('sentence').count(), 0);
  await page.locator('button.choice').first().click();
  await page.getByTestId('sentence').waitFor();
});

pageTest('a lesson of one\'s own is played as it is written, with its mistakes named', { address: '?lesson=' }, async (page) => {
  const field = page.getByRole('textbox', { name: 'Your own lesson' });
  await page.locator('.member').nth(2).waitFor();
  const text = await field.inputValue();
  await field.fill(text.replace('start 3 members', 'start 5 members'));
  await page.locator('.member').nth(4).waitFor();
  await field.fill(text.replace('wait until leader', 'wait unti leader'));
  await page.getByText('did you mean `until`?').waitFor();
  await field.fill(text);
  await page.reload();
  await page.getByRole('button', { name: 'Preview' }).click();
  await heading(page, 'One member leads').waitFor();
});

pageTest('whoever has done a task has a proof of it, and a teacher sees that it is one', { address }, async (page) => {
  await page.getByRole('button', { name: /^Step 3/ }).click();
  await page.getByRole('button', { name: /^Write .* client A/ }).click();
  await page.locator('.goal[data-reached=true]').first().waitFor();
  await page.locator('.member[data-member="3"]').click();
  await page.getByRole('button', { name: 'Restart', exact: true }).click();
  await page.locator('.goal[data-reached=true]').nth(1).waitFor();
  await page.getByText('rejoined as a follower and caught up').waitFor();
  await forward(page).click();
  await page.getByRole('button', { name: 'Copy submission link…' }).click();
  await page.getByLabel('Your name').fill('Ana');
  await page.getByLabel('Your explanation').fill('The leader sent what it had missed.');
  await page.getByRole('button', { name: 'Copy submission link', exact: true }).click();
  const link = await page.getByRole('textbox', { name: 'Submission link' }).inputValue();
  await page.goto(`${new URL('/', page.url())}?proofs`);
  await page.locator('.paste textarea').fill(`Hello, here it is: ${link}\nBruno Lima\t${link}\n${link.replace('by=Ana', 'by=Eva').slice(0, 90)}`);
  await page.getByText('2 of 3 students finished').waitFor();
  await page.getByText('The leader sent what it had missed.').first().waitFor();
  await page.getByText('Same run as Ana.').waitFor();
  await page.getByText("can't be graded").waitFor();
});

/** Drops a file or a folder on the page through the browser, since a drop that a script makes has no folders. */
async function drop(page, file) {
  const cdp = await page.context().newCDPSession(page);
  const data = { items: [], files: [file], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop']) await cdp.send('Input.dispatchDragEvent', { type, x: 300, y: 300, data });
}

pageTest('a folder with a lesson in two languages is dropped on the page, and read in each', { address: '?lesson=keys' }, async (page) => {
  await page.locator('.lesson-text h1').waitFor();
  await drop(page, fileURLToPath(new URL('../../lessons/leader-crashes', import.meta.url)));
  await page.getByRole('heading', { name: 'One member is the leader' }).waitFor();
  await page.locator('#language').click();
  await page.getByRole('heading', { name: 'Um membro é o líder' }).waitFor();
});

/** What a teacher writes in a few minutes. */
const written = `---
title: Who leads?
minutes: 1
learn: Another member leads when the leader is gone.
---
\`\`\`quorum
start 3 members
wait until leader
\`\`\`
## One member leads
The [leader](#leader) tells the others that it is there.
## Now it crashes
\`\`\`do
goal 1 are crashed
hint Click the [leader](#leader): *Crash* is in the bar that opens.
\`\`\`
\`\`\`quorum
crash leader
\`\`\`
`;

/** Does the lesson to its end, wherever it is shown. */
async function takes(place) {
  await place.getByRole('heading', { level: 1, name: 'One member leads' }).waitFor();
  assert.equal(await place.getByRole('textbox', { name: 'Your own lesson' }).count(), 0, 'it is there to be read');
  await place.locator('#lesson-next').click();
  await place.getByRole('heading', { level: 1, name: 'Now it crashes' }).waitFor();
  await place.locator('.member[data-member][data-role=leader]').click();
  await place.getByRole('button', { name: 'Crash', exact: true }).click();
  await place.locator('.goal[data-reached=true]').waitFor();
  await place.locator('#lesson-next').click();
  await place.locator('.known').waitFor();
}

/** Opens the dialog that shares a lesson, and returns the link. */
async function shares(page) {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  return page.getByLabel('Link to this lesson').inputValue();
}

/** A browser that has never seen the page. */
const stranger = async (page) => (await page.context().browser().newContext({ locale: 'en' })).newPage();

pageTest('a lesson is written, given away as a link, and taken by somebody who has nothing else', { address: '?lesson=' }, async (page) => {
  const field = page.getByRole('textbox', { name: 'Your own lesson' });
  await field.fill(written.replace('crash leader', 'crush leader'));
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('alert').getByText('Fix the error shown below the editor').waitFor();
  await page.keyboard.press('Escape');
  await field.fill(written);
  const link = await shares(page);
  await accessible(page);

  const student = await stranger(page);
  await student.goto(link);
  await student.locator('#lesson-next').click();
  await student.getByRole('heading', { level: 1, name: 'Now it crashes' }).waitFor();
  await student.reload();
  await student.getByRole('heading', { level: 1, name: 'Now it crashes' }).waitFor();
  assert.equal(await student.locator('#lesson option:checked').textContent(), 'Who leads?');
  await student.locator('#lesson-back').click();
  await takes(student);
  await student.goto('about:blank');
  await student.goto(link.slice(0, -9));
  await student.getByRole('alert').getByText('copy the whole link again').waitFor();
  await student.context().close();
});

pageTest('a link to a lesson opens in the page that is one file', { soak: true, address: '?lesson=' }, async (page) => {
  await page.getByRole('textbox', { name: 'Your own lesson' }).fill(written);
  const { search, hash } = new URL(await shares(page));
  const student = await stranger(page);
  await student.goto(pathToFileURL(path.join(root, 'dist/quorum.html')) + search + hash);
  await takes(student);
  await student.context().close();
});

pageTest('a lesson is saved as a page that opens it, without a server', { address: '?lesson=' }, async (page) => {
  await page.getByRole('textbox', { name: 'Your own lesson' }).fill(written);
  await openShare(page, 'File');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save as a web page' }).click()]);
  const file = path.join(await mkdtemp(path.join(os.tmpdir(), 'quorum-lesson-')), download.suggestedFilename());
  await download.saveAs(file);
  const student = await stranger(page);
  await student.goto(pathToFileURL(file).href);
  await takes(student);
  await student.context().close();
});

pageTest('a lesson of one\'s own stands in the page of somebody else', { soak: true, address: '?lesson=' }, async (page) => {
  await page.getByRole('textbox', { name: 'Your own lesson' }).fill(written);
  await openShare(page, 'Embed');
  const codes = [];
  for (const form of ['HTML', '<quorum-cluster>']) {
    await page.getByRole('button', { name: form, exact: true }).click();
    codes.push(await page.locator('#embed-code').inputValue());
  }
  for (const code of codes) {
    const folder = await mkdtemp(path.join(os.tmpdir(), 'quorum-host-'));
    await writeFile(path.join(folder, 'index.html'), `<!doctype html><html lang="en"><title>A course</title><h1>A course</h1>${code}`);
    const site = await serve(folder);
    site.server.unref();
    const student = await stranger(page);
    await student.goto(site.url);
    const frame = student.frameLocator('iframe');
    assert.match(await frame.locator('#poster').textContent(), /Who leads\?/);
    await frame.locator('#poster').click();
    await takes(frame);
    await student.context().close();
  }
});

pageTest('a lesson of one\'s own is saved as a file, which opens where it is dropped', { address: '?lesson=' }, async (page) => {
  await page.getByRole('textbox', { name: 'Your own lesson' }).fill(written);
  await openShare(page, 'File');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save as a file' }).click()]);
  const folder = await mkdtemp(path.join(os.tmpdir(), 'quorum-lesson-'));
  const file = path.join(folder, download.suggestedFilename());
  await download.saveAs(file);
  const other = await stranger(page);
  await other.goto(new URL('?workbench', page.url()).href);
  await other.locator('.member').first().waitFor();
  await drop(other, file);
  await takes(other);
  await other.context().close();
});

pageTest("all of a member's actions are in view on a phone", { address: '?lesson=two-candidates&step=4&lang=pt', width: 390, height: 664, hasTouch: true, isMobile: true }, async (page) => {
  await page.locator('#app .stage .member[data-role=follower]').first().tap();
  const { x, width } = await page.getByRole('button', { name: 'Forçar timeout de eleição' }).boundingBox();
  assert.ok(x + width <= 390, `${x + width}`);
});

// What the workbench shows at first, what opens on request, and that every sign on it has an explanation.

import assert from 'node:assert/strict';

import { underWrites } from '../../scripts/browser.mjs';
import { clock, member, newCluster, pause, pressAtOnce, setSpeed, speeds, steps, until, untilLeader } from './quorum.mjs';
import { openShare } from './share-dialog.mjs';
import { pageTest } from './support.mjs';
import { console_, excess } from './tabs.mjs';

const small = { width: 1366, height: 641 };
const parts = { Scenarios: '#left', Log: '.logs', Inspector: '.inspector' };
const opener = (page, name) => page.locator('.parts').getByRole('button', { name, exact: true });
const explanation = (page) => page.locator('.definition:not([hidden])');

pageTest('the workbench begins with ring, sentence, log, form and timeline; the rest comes when asked for, and stays', small, async (page) => {
  for (const place of ['.stage', '[data-testid=sentence]', '.logs', '.client-form', '.tl-area']) {
    assert.ok(await page.locator(place).isVisible(), place);
  }
  for (const [name, place] of Object.entries(parts).filter(([name]) => name !== 'Log')) {
    assert.equal(await page.locator(place).isVisible(), false, name);
    await opener(page, name).click();
    await page.locator(place).waitFor();
  }
  await opener(page, 'Log').click();
  await page.reload();
  await page.locator('.member').first().waitFor();
  const seen = await Promise.all(Object.values(parts).map((place) => page.locator(place).isVisible()));
  assert.deepEqual(seen, [true, false, true]);
});

pageTest('the scenarios have groups, and lead to the questions', { ...small, address: '?workbench=scenarios' }, async (page) => {
  await page.locator('.scenario').first().waitFor();
  assert.deepEqual(await page.locator('#left section h2').allTextContents(), ['From the Raft paper', 'Writes and reads', 'Operations and recovery']);
  const questions = page.getByRole('link', { name: 'More in the FAQ' });
  assert.equal(await questions.evaluate((link) => link.href), new URL('questions/', page.url()).href);
});

pageTest('a new cluster has the timers of etcd, and the timeline says how long nobody could write', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  const leader = await untilLeader(page);
  await member(page, leader).click();
  await page.locator('.detail-card').getByRole('button', { name: 'Crash', exact: true }).click();
  await until(page, (old) => {
    const now = (document.querySelector('.vitals').dataset.leader ?? '');
    return now.startsWith('infra') && now !== old;
  }, `infra${leader}`);
  await pause(page);
  // Zooms in until the label of that election is readable.
  await page.keyboard.press('E');
  const band = page.getByTestId('outage').filter({ hasText: 'write outage' });
  for (let i = 0; i < 12 && await band.count() === 0; i++) await page.getByRole('button', { name: 'Zoom in' }).click();
  const seconds = Number.parseFloat((await band.last().textContent()).match(/[\d.]+ s/)[0]);
  assert.ok(seconds >= 1 && seconds < 10, `${seconds} s`);
});

pageTest('while time stands still the console says so, and offers to play', {}, async (page) => {
  await untilLeader(page);
  await pause(page);
  const before = await clock(page);
  await console_(page);
  await page.locator('#console-line').fill('etcdctl put name joe');
  await page.keyboard.press('Enter');
  await page.getByTestId('stands').getByRole('button', { name: 'Play' }).click();
  await setSpeed(page, speeds.real);
  await until(page, () => document.querySelector('.screen').textContent.includes('OK'));
  assert.ok(await clock(page) > before);
  assert.equal(await page.getByTestId('stands').count(), 0);
});

pageTest('a selected member has its buttons beside it, or in the inspector, not twice', { paused: true }, async (page) => {
  await member(page, 2).click();
  assert.ok(await page.locator('.detail-card').isVisible());
  await page.locator('.detail-card').getByRole('button', { name: 'More…' }).click();
  assert.ok(await page.locator('.inspector').getByRole('button', { name: 'Crash', exact: true }).isVisible());
  assert.equal(await page.locator('.detail-card').isVisible(), false);
});

pageTest('signs explain themselves when they are pointed at, and when they have the focus', { paused: true }, async (page) => {
  await page.locator('#branches').click();
  await page.mouse.move(300, 300);
  await page.locator('#branches').blur();
  for (const place of ['#branches', '[data-testid=steps] button', '[data-testid=seed] button', '.history-controls select']) {
    await page.locator(place).hover();
    const said = await explanation(page).textContent();
    assert.ok(said.length > 30, place);
    await page.mouse.move(300, 300);
    assert.equal(await explanation(page).count(), 0);
    await page.locator(place).focus();
    assert.equal(await explanation(page).textContent(), said);
    await page.locator(place).blur();
  }
});

pageTest('a campaign brings one question about a missing vote, and questions stay in their panel', { paused: true, parts: ['inspector'] }, async (page) => {
  await page.locator('#tab-why').click();
  for (let i = 0; i < 3; i++) await page.keyboard.press('e');
  await until(page, () => document.querySelectorAll('.question').length > 1);
  const questions = await page.locator('.question').allTextContents();
  assert.ok(questions.filter((text) => /responded to|deny|vote/.test(text)).length <= 1, questions.join('; '));
  assert.ok(await excess(page, '.questions') <= 0);
  const wide = await page.locator('.inspector-body').evaluate((one) => one.scrollWidth - one.clientWidth);
  assert.ok(wide <= 0);
});

pageTest('a command of a lesson keeps its options whole, and can be copied', { ...small, address: '?lesson=changing-members&step=4' }, async (page) => {
  const command = page.locator('.command-text');
  await command.waitFor();
  const lines = await command.locator('code > span').evaluateAll((words) => words.map((word) => word.getClientRects().length));
  assert.ok(lines.every((count) => count === 1), 'no word is broken');
  await command.getByRole('button', { name: 'Copy' }).click();
  await command.getByRole('button', { name: 'Copied' }).waitFor();
  assert.equal(await page.evaluate(() => getSelection().toString()), await command.locator('code').textContent());
});

/** A paused run that takes a while to open again. */
async function longRun(page) {
  await newCluster(page, 25);
  await setSpeed(page, speeds.fastest);
  await untilLeader(page);
  await underWrites(page, speeds.fastest);
  await until(page, () => Number(document.querySelector('.clock').dataset.step) > 60_000);
  await pause(page);
}

pageTest('pages without a run leave the one of the last visit as it was', { soak: true }, async (page) => {
  await longRun(page);
  const before = [await steps(page), await clock(page)];
  const home = page.url().split('?')[0];
  for (const [address, heading] of [['?incident', 'What happened to your cluster?'], ['?proofs', 'Check submissions']]) {
    await page.goto(home + address);
    await page.getByRole('heading', { name: heading }).waitFor();
    assert.equal(await page.getByRole('dialog').count(), 0);
    await page.locator('#language').click();
    await page.locator('#language').click();
  }
  await page.goto(`${home}?workbench`);
  await page.locator('.member').nth(24).waitFor();
  assert.deepEqual([await steps(page), await clock(page)], before);
});

pageTest('whoever cancels the opening of a run finds it again, even after having done something else', { soak: true }, async (page) => {
  await longRun(page);
  const before = [await steps(page), await clock(page)];
  const presses = await page.addInitScript(pressAtOnce, ['[aria-label="Opening the run"]', 'Cancel']);
  const cancel = async () => {
    await page.reload();
    await page.getByRole('button', { name: 'Reopen' }).waitFor();
    assert.equal(await page.locator('.member').count(), 5);
  };
  await cancel();
  await cancel();
  await presses.dispose();
  await untilLeader(page);
  await member(page, 2).click();
  await page.keyboard.press('c');
  await page.reload();
  await page.locator('.member[data-role=crashed]').waitFor();
  await openShare(page, 'File');
  await page.getByRole('region', { name: 'Recent runs' }).getByRole('button', { name: /^Workbench.*Reopen/ }).click();
  await page.locator('.member').nth(24).waitFor();
  assert.deepEqual([await steps(page), await clock(page)], before);
});

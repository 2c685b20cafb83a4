// What other settings would have changed: asked in the panel of a new cluster, answered at the left.

import assert from 'node:assert/strict';

import { tools } from '../../scripts/tools.mjs';
import { pasted } from './consumer.mjs';
import { act, clock, leftOpen, member, newCluster, pause, play, setSpeed, speeds, untilLeader, watch } from './quorum.mjs';
import { accessible, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

leftOpen('inspector');

const row = (page, figure) => page.locator(`[data-metric=${figure}] td`).allTextContents();
const ms = (text) => Number.parseFloat(text) * (text.endsWith('ms') ? 1 : 1000);

/** Plays on for this many seconds of the cluster. */
async function pass(page, seconds) {
  await setSpeed(page, speeds.fastest);
  const clock = await page.getByTestId('clock').textContent();
  const isOver = (end) => Number.parseFloat(document.querySelector('[data-testid=clock]').textContent) > end;
  await page.waitForFunction(isOver, Number.parseFloat(clock) + seconds);
}

/** The leader of five has crashed, and another one leads: there was time for both in a cluster that is slower, too. */
async function crashed(page) {
  await newCluster(page, 5);
  await untilLeader(page);
  await pass(page, 7);
  const leader = await untilLeader(page);
  await member(page, leader).click();
  await act(page, 'Crash');
  await setSpeed(page, speeds.fastest);
  await page.waitForFunction((old) => {
    const name = (document.querySelector('.vitals').dataset.leader ?? '');
    return name.startsWith('infra') && name !== `infra${old}`;
  }, leader);
  await pass(page, 7);
  await pause(page);
}

/** Asks what this election timeout would have changed. */
async function compare(page, timeout) {
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.locator('.settings summary', { hasText: 'Elections' }).click();
  await page.getByLabel('election timeout (ms)').fill(timeout);
  await page.locator('.new-cluster').getByRole('button', { name: 'Compare' }).click();
}

pageTest('a longer election timeout is compared with the run, and the other run can be watched', {}, async (page) => {
  await crashed(page);
  const before = await clock(page);
  await compare(page, '3000');
  await page.locator('[data-metric=Downtime]').waitFor();
  const [here, there] = (await row(page, 'Downtime')).map(ms);
  assert.ok(there > here, `${here} ms and ${there} ms`);
  assert.match(await page.getByTestId('what-if-sentence').textContent(), /Write downtime: .* instead of /);
  assert.equal(await clock(page), before, 'the run is where it was');
  await page.getByRole('button', { name: 'Watch the other run' }).click();
  await page.getByText('This is the other run at the same point in time.').first().waitFor({ state: 'attached' });
  assert.equal(await clock(page), before);
  await accessible(page);
  await page.getByRole('button', { name: 'Back to your run' }).click();
  await page.getByRole('button', { name: 'Watch the other run' }).waitFor();
  assert.deepEqual((await row(page, 'Downtime')).map(ms), [here, there]);
});

pageTest('many seeds are tried while the page goes on, and can be stopped', {}, async (page) => {
  await crashed(page);
  await compare(page, '3000');
  await play(page);
  // The page itself presses Stop, since the seeds may be done before a slow test does.
  await page.getByRole('button', { name: 'Try 100 seeds' }).evaluate(async (tries) => {
    const clock = () => document.querySelector('[data-testid=clock]').textContent;
    const start = clock();
    tries.click();
    while (!document.querySelector('.what-if .spread') || clock() === start) await new Promise((done) => { setTimeout(done); });
    [...document.querySelectorAll('.what-if button')].find((one) => one.textContent === 'Stop').click();
  });
  await page.getByRole('button', { name: 'Try 100 seeds' }).waitFor();
  assert.match(await page.locator('.what-if caption').textContent(), /Values are medians of \d+ runs/);
});

pageTest('the view switch stays above two stages that are side by side', {}, async (page) => {
  await crashed(page);
  await compare(page, '3000');
  await page.getByRole('button', { name: 'Watch both' }).click();
  for (const width of [1440, 900, 390]) {
    await page.setViewportSize({ width, height: 720 });
    await expect.poll(async () => {
      const [views, stage] = await Promise.all(['.stagewrap > .switch', '.both .stage'].map((one) => page.locator(one).first().boundingBox()));
      return stage.y - views.y - views.height;
    }).toBeGreaterThanOrEqual(0);
  }
});

pageTest('both runs are watched at once, and what is done in one is done in the other', {}, async (page) => {
  await crashed(page);
  await compare(page, '3000');
  await page.getByRole('button', { name: 'Watch both' }).click();
  const there = page.locator('[data-testid=both] [inert]');
  await there.locator('.member').nth(4).waitFor();
  await accessible(page);
  assert.equal(await there.locator('.member[data-role=crashed]').count(), 1);
  const old = Number(await page.locator('[data-testid=both] figure:first-child .member[data-role=crashed]').getAttribute('data-member'));
  await page.keyboard.press('Escape');
  await member(page, old).first().click();
  await act(page, 'Restart');
  await there.locator('.member[data-role=crashed]').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Ring', exact: true }).click();
  await there.waitFor({ state: 'detached' });
});

pageTest('a broken promise comes first, and leads to its moment', {}, async (page) => {
  await watch(page, 'figure-8');
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.locator('.settings summary', { hasText: "Raft's rules" }).click();
  await page.getByLabel('commit-own-term').uncheck();
  await page.locator('.new-cluster').getByRole('button', { name: 'Compare' }).click();
  const promise = page.locator('.promises li').first();
  assert.match(await promise.textContent(), /^✕ Leader Completeness is violated/);
  await accessible(page);
  const moment = promise.locator('.moment');
  const time = Number.parseFloat(await moment.textContent());
  await moment.click();
  await page.getByText('This is another run from the comparison, at the moment of the violation.').first().waitFor({ state: 'attached' });
  assert.ok(Math.abs(await clock(page) - time) < 0.001);
  assert.match(await page.locator('[data-testid=sentence]').textContent(), /^Leader Completeness is violated/);
});

pageTest('a link holds the comparison', {}, async (page) => {
  await crashed(page);
  await compare(page, '3000');
  const figures = row(page, 'Downtime');
  await page.getByRole('button', { name: 'Link to this comparison' }).click();
  const link = await pasted(page);
  await page.goto(link);
  await page.locator('[data-metric=Downtime]').waitFor();
  assert.deepEqual(await row(page, 'Downtime'), await figures);
  assert.match(await page.getByTestId('what-if').textContent(), /3000 instead of 1000/);
});

pageTest('the settings of the run itself are no comparison', {}, async (page) => {
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.locator('.new-cluster').getByRole('button', { name: 'Compare' }).click();
  assert.match(await page.locator('#what-if-error').textContent(), /Change one under “New cluster”/);
});

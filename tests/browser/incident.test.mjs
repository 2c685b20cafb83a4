// The logs of a real cluster: how they come into the page, what is told of them, and the pictures beside that.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { mkdtemp, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { pasted } from './consumer.mjs';
import { pressAtOnce, steps, until } from './quorum.mjs';
import { accessible, accessibleInBothThemes, pageTest } from './support.mjs';

const address = '?incident';
const folder = (name) => fileURLToPath(new URL(`../../crates/analysis/incident/tests/incidents/${name}`, import.meta.url));
const logs = (name) => readdirSync(folder(name)).filter((file) => file.endsWith('.gz')).map((file) => `${folder(name)}/${file}`);
const happened = (page) => page.getByTestId('incident');
const findings = (page) => happened(page).locator('.finding b').allTextContents();
const clock = async (page) => (await page.getByTestId('incident-clock').textContent()).split(' ').at(-1);
const button = (page, name) => page.getByRole('button', { name, exact: true });

/** Opens the logs of one of the recorded incidents. */
async function read(page, name = 'leader-killed') {
  await page.locator('#incident-files').setInputFiles(logs(name));
  await happened(page).waitFor();
}

for (const [width, height] of [[1440, 900], [1366, 641], [390, 664]]) {
  pageTest(`logs become sentences, each with its lines, at ${width}x${height}`, { main: true, soak: width !== 390, address, width, height, look: accessibleInBothThemes }, async (page) => {
    await accessible(page);
    await read(page);
    const told = await findings(page);
    assert.match(told[0], /^At 20:13:20\.5, infra3 exited without logging a shutdown/);
    assert.equal(await clock(page), '20:13:20.502');
    assert.equal(await page.locator('.member[data-member="3"]').getAttribute('data-role'), 'crashed');
    // What is concluded looks different from what is logged.
    const kinds = await happened(page).locator('[data-finding]').evaluateAll((all) => all.map((one) => [one.className, getComputedStyle(one).borderLeftStyle]));
    assert.deepEqual(kinds, [['concluded', 'dashed'], ['logged', 'solid']]);

    await page.locator('.finding').first().click();
    const line = page.locator('.findings .why li').first();
    const [file, number] = (await line.getByRole('button').textContent()).split(':');
    await line.getByRole('button').click();
    const meant = page.getByTestId('incident-log').locator('[aria-current]');
    const lines = gunzipSync(readFileSync(`${folder('leader-killed')}/${file}`)).toString().split('\n');
    assert.equal(await meant.textContent(), lines[number - 1]);
    assert.equal(await meant.evaluate((one) => one === document.activeElement), true);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'nothing is wider than the window');
    await accessible(page);
    await button(page, '← What happened').click();
    assert.equal(await page.locator('.finding[aria-expanded=true]').evaluate((one) => one === document.activeElement), true);
  });
}

pageTest('the incident is played, stepped through, dragged and zoomed, by keys too', { address }, async (page) => {
  await read(page);
  const before = await clock(page);
  await button(page, 'Play').click();
  await until(page, (then) => !document.querySelector('[data-testid=incident-clock]').textContent.endsWith(then), before);
  await button(page, 'Pause').click();
  await page.locator('.finding').last().click();
  assert.equal(await clock(page), '20:13:07.276');

  const area = page.locator('.tl-area');
  const box = await area.boundingBox();
  await area.click({ position: { x: box.width - 40, y: 40 } });
  const late = await clock(page);
  assert.ok(late > '20:13:35', late);
  await page.keyboard.press('ArrowLeft');
  assert.ok(await clock(page) < late);
  const ticks = () => page.locator('.tl-axis').allTextContents();
  const whole = await ticks();
  await area.hover();
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -600);
  await page.keyboard.up('Control');
  assert.notDeepEqual(await ticks(), whole);

  await button(page, 'Sequence').click();
  await page.locator('.sq-plot').waitFor();
  assert.equal(await page.locator('.sq-name').count(), 3);
});

pageTest('members get other names, and what is shared holds nothing real', { address }, async (page) => {
  await read(page);
  await page.locator('.names summary').click();
  await page.getByLabel('Member 3').fill('blue');
  assert.match((await findings(page))[0], /blue exited/);
  assert.match(await page.locator('.stagewrap').textContent(), /blue/);

  await page.locator('.share-incident summary').click();
  assert.equal(await page.getByLabel('Anonymise names, addresses and keys').isChecked(), true);
  await button(page, 'Copy incident report').click();
  const report = await pasted(page);
  assert.equal(report, await page.locator('#incident-report').inputValue());
  assert.match(report, /infra3 exited/);
  assert.doesNotMatch(report, /blue|10\.0\.0\./);
  const saved = page.waitForEvent('download');
  await button(page, 'Save as a file').click();
  const file = await (await saved).path();
  assert.doesNotMatch(readFileSync(file, 'utf8'), /blue|10\.0\.0\./);
  await button(page, 'Copy link').click();
  const link = await pasted(page);
  const told = (await findings(page)).map((told) => told.replace('blue', 'infra3'));

  await page.goto('about:blank');
  await page.goto(link);
  await happened(page).waitFor();
  assert.deepEqual(await findings(page), told);
  await page.reload();
  await happened(page).waitFor();
  await button(page, 'Analyse other logs').click();
  assert.equal(new URL(page.url()).hash, '');
  await page.locator('#incident-files').setInputFiles(file);
  await happened(page).waitFor();
  assert.deepEqual(await findings(page), told);

  // A link that is typed over other logs, and the way back.
  await button(page, 'Analyse other logs').click();
  await read(page, 'leader-moved');
  await page.goto(link);
  await until(page, (first) => document.querySelector('[data-testid=incident] .finding b')?.textContent === first, told[0]);
  await page.goBack();
  await page.locator('#incident-text').waitFor();
});

pageTest('lines are pasted, and other text is refused in a sentence', { address }, async (page) => {
  const text = page.getByLabel('Or paste log lines here');
  await text.fill('<img src=x onerror=alert(1)>');
  await page.getByRole('alert').filter({ hasText: 'recognisable etcd log lines' }).waitFor();
  await text.fill(gunzipSync(readFileSync(logs('leader-killed')[0])).toString());
  await happened(page).waitFor();
  assert.match((await findings(page))[0], /infra3 exited/);
});

pageTest('the answer begins with whether clients could write, and quotes what is not understood', { address, width: 390, height: 664, look: accessibleInBothThemes }, async (page) => {
  await read(page);
  assert.match(await page.getByTestId('incident-seen').textContent(), /^Logs from 3 of 3 members, 2026-12-20 20:13:07 to /);
  assert.equal(await page.getByTestId('incident-writes').textContent(), 'Writes were unavailable for 1.6 s, starting at 20:13:20.5.');
  await happened(page).getByText('Check the system log on infra3').waitFor();
  await button(page, 'Analyse other logs').click();
  const line = (msg) => JSON.stringify({ level: 'error', ts: '2026-10-06T10:00:10Z', caller: 'etcdserver/x.go:1', msg });
  await page.getByLabel('Or paste log lines here').fill(['wal 1 failed', 'wal 2 failed', 'a', 'b', 'c'].map(line).join('\r'));
  const unknown = page.getByTestId('incident-warnings');
  await unknown.getByRole('heading', { name: 'Distinct warnings and errors: 4' }).waitFor();
  assert.match(await unknown.locator('li').first().innerText(), /^wal 1 failed\s+error · 2× · 10:00:10.0 · pasted.log:1/);
  assert.doesNotMatch(await happened(page).textContent(), /no problems/);
  await button(page, 'pasted.log:1').click();
  await button(page, '← What happened').click();
  await unknown.locator('.to-line:focus').waitFor();
});

pageTest('warnings precede the findings, and a log without a line of etcd still gets them', { address, look: accessibleInBothThemes }, async (page) => {
  await read(page);
  const warnings = page.getByTestId('incident-warnings');
  const [list, finding] = await Promise.all([warnings, page.locator('.finding').first()].map((part) => part.boundingBox()));
  assert.ok(list.y < finding.y && finding.y + finding.height < page.viewportSize().height, 'the first finding is in sight');
  await button(page, 'Analyse other logs').click();
  await page.getByLabel('Or paste log lines here').fill('ERRO[0001] <b>not a member of the etcd cluster</b>\nwho knows');
  await warnings.getByText('<b>not a member of the etcd cluster</b>', { exact: true }).waitFor();
  assert.match(await warnings.innerText(), /IP address changed[^]*1 line could not be read.* pasted.log:2/);
  assert.match(await page.getByTestId('incident-seen').textContent(), /^No line is recognisably from an etcd member/);
});

pageTest('the picture shows a term only after a line has named it', { address }, async (page) => {
  await page.locator('#incident-files').setInputFiles(logs('slow-disk-of-follower')[2]);
  await happened(page).waitFor();
  await page.getByText('no data yet').first().waitFor();
  assert.deepEqual(await page.locator('.term-number').allTextContents(), []);
});

pageTest('long logs are read piece by piece, and that can be stopped', { address }, async (page) => {
  const file = path.join(await mkdtemp(path.join(os.tmpdir(), 'quorum-logs-')), 'long.log');
  await writeFile(file, gunzipSync(readFileSync(logs('leader-killed')[0])).toString().repeat(3_000));
  await page.evaluate(() => {
    const { slice } = Blob.prototype;
    File.prototype.slice = function (...range) {
      window.readsOn ||= window.hasPressed && this.name === 'long.log';
      return slice.apply(this, range);
    };
  });
  await page.evaluate(pressAtOnce, ['[data-testid=incident-progress]', 'Stop']);
  await page.locator('#incident-files').setInputFiles(file);
  await until(page, () => window.hasPressed);
  assert.equal(await page.getByTestId('incident-progress').count(), 0);
  assert.equal(await happened(page).count(), 0);
  // Otherwise the browser would not tell that the same file was chosen again.
  assert.equal(await page.locator('#incident-files').inputValue(), '');
  await read(page);
  assert.ok(!(await page.evaluate(() => window.readsOn)), 'no piece is read after Stop');
});

pageTest('it is played here by a simulated cluster', { address }, async (page) => {
  await read(page);
  await button(page, 'Replay in the simulator').click();
  await page.locator('.clock[data-step]').waitFor();
  assert.equal(await page.locator('.member').count(), 3);
  assert.equal(new URL(page.url()).search, '?workbench');
  await page.keyboard.press('ArrowRight');
  assert.ok(await steps(page) > 0);
  // The browser goes between the two.
  await page.goBack();
  await happened(page).waitFor();
  assert.match((await findings(page))[0], /infra3 exited/);
  await page.goForward();
  await page.locator('.clock[data-step]').waitFor();
});

pageTest('the answer says where to look, also if the worst finding cannot', { address }, async (page) => {
  await read(page, 'quorum-lost');
  assert.match((await findings(page))[0], /the cluster had no quorum/);
  const advice = await happened(page).locator('.next').allTextContents();
  assert.equal(advice.length, 1);
  assert.match(advice[0], /Check the system log on infra1/);
});

pageTest('a replay says in full how it differs, until it is played', { address, width: 390, height: 664 }, async (page) => {
  await read(page, 'higher-term');
  await happened(page).locator('.next code', { hasText: '--pre-vote' }).waitFor();
  await button(page, 'Replay in the simulator').click();
  const told = page.getByTestId('time-told').filter({ hasText: 'at least 2.8 s in the logs' });
  assert.ok(await told.evaluate((one) => one.scrollWidth <= one.clientWidth), 'nothing is cut off');
  await button(page, 'Play').click();
  await told.waitFor({ state: 'detached' });
});

/** Drops the log of one member on the page. */
async function drop(page) {
  const [file] = logs('leader-killed');
  const data = await page.evaluateHandle((bytes) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([new Uint8Array(bytes)], 'infra1.log.gz'));
    return transfer;
  }, [...readFileSync(file)]);
  await page.dispatchEvent('.page', 'drop', { dataTransfer: data });
  await happened(page).waitFor();
}

pageTest('from an incident one gets back to the lesson, also after it was played here', { address: '?lesson=leader-crashes' }, async (page) => {
  const heading = page.locator('.lesson-text h1');
  const before = await heading.textContent();
  await drop(page);
  await page.goBack();
  await heading.getByText(before).waitFor();
  await page.goForward();
  await button(page, 'Replay in the simulator').click();
  await page.locator('.clock[data-step]').waitFor();
  await page.goBack();
  await happened(page).waitFor();
  await page.goBack();
  await heading.getByText(before).waitFor();
});

pageTest('logs that are dropped on a run are read too', {}, async (page) => {
  await drop(page);
  assert.match(await page.locator('.remarks').textContent(), /No log is known to be from infra2 and infra3/);
  await button(page, 'Analyse other logs').click();
  await page.goBack();
  await page.locator('.clock[data-step]').waitFor();
});

// Sharing and opening runs: links, files, what the browser stores; and the states of the page around that.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';

import { isThere } from '../../scripts/browser.mjs';
import {
  clock, frames, leftOpen, member, newCluster, pause, play, roles, setSpeed, speeds, steps, untilLeader,
} from './quorum.mjs';
import { pasted } from './consumer.mjs';
import { openShare } from './share-dialog.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

leftOpen('left');

const sizes = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
  { width: 800, height: 500 },
];

/** The visible state of the run. */
async function seen(page) {
  return [await steps(page), await clock(page), (await roles(page)).join(), await page.locator('.clock').getAttribute('data-seed')];
}

/** A run with a crash in it, paused. */
async function something(page) {
  await untilLeader(page);
  await member(page, 2).click();
  await page.keyboard.press('c');
  await page.keyboard.press('Escape');
  await pause(page);
}

async function share(page) {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  return page.getByLabel('Link to this run').inputValue();
}

/** The text of the dialog that says why something could not be opened. */
async function trouble(page) {
  const dialog = page.getByRole('alertdialog');
  await dialog.waitFor();
  return dialog.locator('#trouble-text').textContent();
}

/** Chooses a file with this text. */
async function openFile(page, text) {
  await openShare(page, 'File');
  await page.locator('.share input[type=file]').setInputFiles({ name: 'run.quorum', mimeType: 'text/plain', buffer: Buffer.from(text) });
}

for (const size of sizes) {
  pageTest(`share copies a link and says how long it is, ${size.width}×${size.height}`,
    { soak: size.width !== 390, ...size, look: accessibleInBothThemes }, async (page) => {
      await something(page);
      const link = await share(page);
      assert.match(link, /^http.*#r=[\w-]+$/);
      assert.equal(await page.getByTestId('link-length').textContent(), `${link.length} characters`);
      await page.getByText('Copied.').waitFor();
      assert.equal(await pasted(page), link);
      const panel = await page.getByRole('dialog', { name: 'Share' }).boundingBox();
      assert.ok(panel.x >= 0 && panel.x + panel.width <= size.width, 'the panel is in the window');
      await page.keyboard.press('Escape');
      assert.equal(await page.getByRole('dialog', { name: 'Share' }).count(), 0);
    });
}

for (const parameters of ['', '?lesson=keys', '?at=1&speed=1']) {
  pageTest(`a link opens the run on load, is taken out of the address, and a reload stays there: ${parameters}`, { main: true, soak: parameters !== '' }, async (page) => {
    await something(page);
    const [link, before] = [await share(page), await seen(page)];
    const context = await page.context().browser().newContext({ locale: 'en' });
    const other = await context.newPage();
    await other.goto(link.replace('#', `${parameters}#`));
    await other.getByText('Run opened (duration:').waitFor();
    if (!parameters.includes('at=')) assert.deepEqual(await seen(other), before);
    await other.keyboard.press('ArrowLeft');
    await frames(other, 5);
    const there = await seen(other);
    assert.equal(await other.evaluate(() => location.hash), '');
    await other.reload();
    await other.locator('.member').nth(4).waitFor();
    assert.deepEqual(await seen(other), there);
    await context.close();
  });
}

pageTest('a reload of a page that shows a moment of somebody else shows it again', {}, async (page) => {
  await something(page);
  const [link, before] = [await share(page), await seen(page)];
  const other = await page.context().newPage();
  await other.goto(link.replace('#', '?show=log#'));
  for (let visit = 0; visit < 2; visit++) {
    await other.locator('.member[data-role=crashed]').waitFor();
    assert.equal((await roles(other)).join(), before[2]);
    await other.reload();
  }
  await other.close();
});

pageTest('a link that is typed into the address of the open page opens too', {}, async (page) => {
  await something(page);
  const [link, before] = [await share(page), await seen(page)];
  await page.keyboard.press('Escape');
  await newCluster(page, 3, 99);
  await page.evaluate((hash) => { location.hash = hash; }, new URL(link).hash);
  await page.getByText('Run opened (duration:').waitFor();
  assert.deepEqual(await seen(page), before);
});

pageTest('a damaged, a foreign and an empty link are refused with a reason, and the run stays', {}, async (page) => {
  await something(page);
  const [link, before] = [await share(page), await seen(page)];
  await page.keyboard.press('Escape');
  const code = new URL(link).hash.slice(3);
  const middle = code.length >> 1;
  const damaged = code.slice(0, middle) + (code[middle] === 'A' ? 'B' : 'A') + code.slice(middle + 1);
  const expected = [[`r=${damaged}`, /incomplete or corrupt/], ['r=hello%20world', /not a Quorum recording/], ['r=', /incomplete or corrupt/], ['r=AAAAAAAA', /incomplete or corrupt/]];
  for (const [hash, reason] of expected) {
    await page.evaluate((text) => { location.hash = text; }, hash);
    assert.match(await trouble(page), reason);
    await page.getByRole('alertdialog').getByRole('button', { name: 'Close' }).click();
    assert.deepEqual(await seen(page), before);
  }
});

pageTest('a file is saved, and opens again with all branches', {}, async (page) => {
  await something(page);
  await page.keyboard.press('Home');
  await page.keyboard.press('1');
  await page.keyboard.press('c');
  const before = await seen(page);
  await openShare(page, 'File');
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  const download = await saving;
  assert.match(download.suggestedFilename(), /\.quorum\.txt$/);
  const file = path.join(os.tmpdir(), `quorum-${process.pid}.quorum`);
  await download.saveAs(file);
  const text = await readFile(file, 'utf8');
  assert.match(text, /^quorum recording, version 1\n/);
  await page.keyboard.press('Escape');
  await newCluster(page, 3, 5);
  await openFile(page, text);
  await page.getByText('Run opened (duration:').waitFor();
  assert.deepEqual(await seen(page), before);
  assert.equal(await page.locator('.tl-branch').count(), 2);
});

pageTest('a file that is dropped on the page opens', {}, async (page) => {
  await something(page);
  const before = await seen(page);
  const code = new URL(await share(page)).hash;
  await page.keyboard.press('Escape');
  await newCluster(page, 3, 5);
  const data = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'run.quorum'));
    return transfer;
  }, code);
  await page.dispatchEvent('body', 'drop', { dataTransfer: data });
  await page.getByText('Run opened (duration:').waitFor();
  assert.deepEqual(await seen(page), before);
});

pageTest('a reload continues where the run was: place, branches, pause and speed', {}, async (page) => {
  await something(page);
  await setSpeed(page, speeds.real);
  await page.keyboard.press('Home');
  await page.keyboard.press('e');
  await page.keyboard.press('1');
  await page.keyboard.press('c');
  for (let i = 0; i < 7; i++) await page.keyboard.press('ArrowRight');
  const before = await seen(page);
  await page.reload();
  await page.locator('.tl-branch').nth(1).waitFor();
  await page.locator('.member').nth(4).waitFor();
  assert.deepEqual(await seen(page), before);
  assert.equal(await page.getByTestId('speed').textContent(), 'real time');
  await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  await play(page);
  await page.waitForFunction((from) => Number.parseFloat(document.querySelector('[data-testid=clock]').textContent) > from + 0.2, before[1]);
  await page.reload();
  await page.locator('footer').getByRole('button', { name: 'Pause' }).waitFor();
  assert.ok((await clock(page)) >= before[1] + 0.2, 'it goes on where it was');
});

pageTest('what was done a moment ago survives a tab that crashes', {}, async (page) => {
  await something(page);
  const kept = await page.evaluate(() => [sessionStorage.getItem('quorum.run'), localStorage.getItem('quorum.run')]);
  assert.ok(kept[0] && kept[0] === kept[1]);
  const next = await page.context().newPage();
  await next.goto(page.url());
  await next.locator('.member').nth(4).waitFor();
  assert.equal((await roles(next))[1], 'crashed');
  await next.close();
});

pageTest('a kept run that cannot be opened says so and can be saved', { paused: true }, async (page) => {
  await page.evaluate(() => {
    addEventListener('pagehide', () => {
      for (const store of [sessionStorage, localStorage]) store.setItem('quorum.run', 'damaged-by-somebody');
    });
  });
  await page.reload();
  assert.match(await trouble(page), /last run.*(incomplete or corrupt|not a Quorum recording)/);
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save that run as a file' }).click();
  const file = path.join(os.tmpdir(), `quorum-kept-${process.pid}.quorum`);
  await (await saving).saveAs(file);
  assert.equal(await readFile(file, 'utf8'), 'damaged-by-somebody');
  await page.getByRole('alertdialog').getByRole('button', { name: 'Close' }).click();
  await page.locator('.member').nth(4).waitFor();
});

pageTest('a program that breaks says so and offers the run', {}, async (page) => {
  await something(page);
  await page.evaluate(() => {
    const error = new WebAssembly.RuntimeError('unreachable');
    dispatchEvent(new ErrorEvent('error', { error, message: error.message }));
  });
  const dialog = page.getByRole('dialog', { name: 'Quorum has crashed' });
  await dialog.waitFor();
  const saving = page.waitForEvent('download');
  await dialog.getByText('Save the run as a file').click();
  const file = path.join(os.tmpdir(), `quorum-broken-${process.pid}.quorum`);
  await (await saving).saveAs(file);
  const before = await seen(page);
  const text = await readFile(file, 'utf8');
  await dialog.getByRole('button', { name: 'Start over' }).click();
  await page.waitForFunction(() => document.querySelectorAll('.member:not([data-role=crashed])').length === 5);
  await pause(page);
  await openFile(page, text);
  await page.getByText('Run opened (duration:').waitFor();
  assert.equal((await seen(page))[2], before[2], 'the saved file holds the run');
});

pageTest('other errors do not claim that the program broke', {}, async (page) => {
  await page.evaluate(() => dispatchEvent(new ErrorEvent('error', { error: new TypeError('of an extension') })));
  assert.equal(await page.getByRole('dialog').count(), 0);
});

pageTest('a link opens in a frame of another page, at its moment', {}, async (page) => {
  await something(page);
  const [link, before] = [await share(page), await seen(page)];
  const context = await page.context().browser().newContext();
  const host = await context.newPage();
  await host.setContent(`<h1>A course</h1><iframe src="${link}" width="800" height="500"></iframe>`);
  const frame = host.frameLocator('iframe');
  await frame.getByRole('button', { name: 'Play', exact: true }).waitFor();
  assert.equal(await frame.locator('.clock').getAttribute('data-seed'), before[3]);
  assert.equal(await frame.locator('.member[data-role=crashed]').count(), 1);
  await context.close();
});

pageTest('while the program is loaded, its progress is shown; and that it could not be', {}, async (page) => {
  const texts = [];
  await page.exposeFunction('noteLoading', (text) => texts.push(text));
  await page.addInitScript(() => {
    new MutationObserver(() => {
      const bar = document.querySelector('.loading progress');
      if (bar?.max > 1) window.noteLoading(`${bar.value} of ${bar.max}`);
    }).observe(document, { subtree: true, childList: true, attributes: true });
  });
  await page.reload();
  await isThere(page);
  // The console has loaded by now too, in the background.
  const length = await page.evaluate(() => performance.getEntriesByType('resource')
    .filter(({ name, initiatorType }) => name.endsWith('.wasm') && initiatorType === 'link').reduce((sum, { decodedBodySize }) => sum + decodedBodySize, 0));
  assert.ok(texts.length > 0 && texts.every((text) => new RegExp(`^\\d+ of ${length}$`).test(text)), `${texts} of ${length}`);
  await page.route('**/*.wasm', (route) => route.abort());
  await page.reload();
  await page.getByRole('alert').filter({ hasText: 'Could not load' }).waitFor();
  assert.equal(await page.getByRole('main').count(), 1);
  page.problems.length = 0; // The request that failed is what is tested.
});

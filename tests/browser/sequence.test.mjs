// The sequence view: messages over time, zoom and pan, the selection, the file.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

import {
  answers, clock, cut, leftOpen, newCluster, pause, play, send, setSpeed, speeds, stepUntil, until, untilLeader,
} from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('left', 'log', 'inspector');

const show = (page) => page.getByRole('button', { name: 'Sequence', exact: true }).click();

/** A leader, a write, and the sequence view; paused. */
async function written(page) {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  const leader = await untilLeader(page);
  await pause(page); // by steps the write is still in sight when it is answered, however slow the machine is
  await send(page, 'put', 'name', 'joe', leader);
  await stepUntil(page, async () => (await answers(page)).at(-1)?.outcome === 'done');
  await show(page);
  await page.locator('.sq-request').first().waitFor();
  return leader;
}

/** The times that the axis shows. */
const axis = async (page) => (await page.locator('.sq-time').allTextContents()).map(Number.parseFloat);

pageTest('wheel and keys zoom and move, and End follows the present again', {}, async (page) => {
  await written(page);
  const span = async () => { const marks = await axis(page); return (marks.at(-1) - marks[0]) / Math.max(marks.length - 1, 1); };
  const before = await span();
  const plot = page.locator('.sq-plot');
  await plot.hover({ position: { x: 400, y: 100 } });
  for (let i = 0; i < 8; i++) await page.mouse.wheel(0, -100);
  await until(page, (wide) => {
    const marks = [...document.querySelectorAll('.sq-time')].map((mark) => Number.parseFloat(mark.textContent));
    return (marks.at(-1) - marks[0]) / Math.max(marks.length - 1, 1) < wide;
  }, before);
  await plot.focus();
  for (let i = 0; i < 6; i++) await page.keyboard.press('-');
  const start = (await axis(page))[0];
  const time = await clock(page);
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowLeft');
  assert.ok((await axis(page))[0] < start, 'earlier');
  assert.equal(await clock(page), time, 'the playhead stays');
  await page.keyboard.press('End');
  assert.ok((await axis(page)).at(-1) >= time - 0.2);
});

pageTest('dragging moves in time, and a click selects the message under it', {}, async (page) => {
  await written(page);
  const plot = page.locator('.sq-plot');
  const area = await plot.boundingBox();
  const label = page.locator('.sq-label', { hasText: /^append/ }).first();
  const at = await label.boundingBox();
  // The line runs just below its label.
  await page.mouse.move(at.x + at.width / 2, at.y + at.height + 1);
  await page.getByTestId('sequence-tip').waitFor();
  const [, from, to] = /(infra\d) to (infra\d)/.exec(await page.getByTestId('sequence-tip').textContent());
  await page.mouse.down();
  await page.mouse.up();
  await page.locator('.inspector').getByText(`${from} → ${to}`).first().waitFor();
  assert.ok((await page.locator('.sq-plot .selected').count()) >= 1);

  const first = (await axis(page))[0];
  await page.mouse.move(area.x + 300, area.y + 60);
  await page.mouse.down();
  await page.mouse.move(area.x + 700, area.y + 60, { steps: 6 });
  await page.mouse.up();
  assert.ok((await axis(page))[0] < first);
  await page.getByRole('button', { name: 'Follow the playhead' }).click();
});

pageTest('cuts are bands, losses crosses, crashes bars', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  const leader = await untilLeader(page);
  const [one, other] = [1, 2, 3].filter((id) => id !== leader);
  await pause(page);
  await cut(page, [one]);
  await page.keyboard.press(String(other));
  await page.keyboard.press('c');
  await show(page);
  await stepUntil(page, async () => (await page.locator('.sq-lost').count()) > 0);
  assert.equal(await page.locator('.sq-cut').count(), 1);
  assert.ok((await page.locator('.sq-crashed').count()) >= 1);
  assert.equal(await page.locator('.sq-crash').count(), 1);
});

pageTest('the picture is saved as a file that stands alone', {}, async (page) => {
  await written(page);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save as SVG' }).click(),
  ]);
  assert.match(download.suggestedFilename(), /^quorum-.*\.svg$/);
  const file = await readFile(await download.path(), 'utf8');
  assert.match(file, /^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
  const parsed = await page.evaluate((text) => {
    const read = new DOMParser().parseFromString(text, 'image/svg+xml');
    return { error: Boolean(read.querySelector('parsererror')), lines: read.querySelectorAll('path').length };
  }, file);
  assert.equal(parsed.error, false);
  assert.ok(parsed.lines > 20);
  assert.doesNotMatch(file, /class=|var\(|href=/);
});

pageTest('while it plays, little is in the page, however long the run', { soak: true }, async (page) => {
  await setSpeed(page, speeds.fastest);
  await play(page);
  await show(page);
  await until(page, () => Number.parseFloat(document.querySelector('[data-testid=clock]').textContent) > 8);
  await pause(page);
  const elements = await page.locator('.sq-plot svg *').count();
  assert.ok(elements > 20 && elements < 800, String(elements));
});

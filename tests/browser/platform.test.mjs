// A lesson in a learning platform: the package that the page saves, in a runtime of SCORM 1.2.

import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { inflateRawSync } from 'node:zlib';

import { serve } from '../../scripts/static-server.mjs';
import { tools } from '../../scripts/tools.mjs';
import { until } from './quorum.mjs';
import { openShare } from './share-dialog.mjs';
import { crashApp, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

/** The files of an archive, by their names. */
function unpacked(archive) {
  const files = new Map();
  const end = archive.lastIndexOf('PK\x05\x06', undefined, 'latin1');
  let at = archive.readUInt32LE(end + 16);
  for (let left = archive.readUInt16LE(end + 10); left > 0; left--) {
    const [size, name, extra, comment] = [archive.readUInt32LE(at + 20), ...[28, 30, 32].map((place) => archive.readUInt16LE(at + place))];
    const local = archive.readUInt32LE(at + 42);
    const start = local + 30 + archive.readUInt16LE(local + 26) + archive.readUInt16LE(local + 28);
    files.set(archive.toString('utf8', at + 46, at + 46 + name), inflateRawSync(archive.subarray(start, start + size)));
    at += 46 + name + extra + comment;
  }
  return files;
}

/** It is valid against the XML schemas of SCORM 1.2. Validate it again if its structure changes. */
const manifest = await readFile(new URL('imsmanifest.xml', import.meta.url), 'utf8');

/** The page of a platform around a lesson; `kept` is what it knows of the learner. */
const platform = (kept, lesson) => `<!doctype html><html lang="en"><title>A platform</title><link rel="icon" href="data:,"><main><h1>A platform</h1></main>
  <script src="scorm12.js"></script>
  <script>
    window.API = new Scorm12API({ autocommit: false, logLevel: 5 });
    API.loadFromJSON(${JSON.stringify(kept)}, '');
  </script>
  <iframe src="${lesson}" title="Lesson" width="800" height="600"></iframe>`;

/**
 * Installs a package on a platform whose server has nothing else. Returns a function that opens a lesson as the
 * platform does.
 */
async function platformWith(page, files) {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'quorum-scorm-'));
  for (const [name, content] of files) {
    await mkdir(path.dirname(path.join(folder, name)), { recursive: true });
    await writeFile(path.join(folder, name), content);
  }
  await writeFile(path.join(folder, 'scorm12.js'), await readFile(tools.resolve('scorm-again/scorm12')));
  const site = await serve(folder);
  site.server.unref();
  return async (kept = {}, lesson = 'lesson-1.html') => {
    await writeFile(path.join(folder, 'index.html'), platform(kept, lesson));
    await page.goto(site.url, { waitUntil: 'commit' });
    const frame = page.frameLocator('iframe').frameLocator('iframe');
    await frame.locator('.lesson-text h1').waitFor();
    await until(page, () => API.cmi.core.lesson_location !== '');
    return frame;
  };
}

/** What the platform knows of the learner. */
const known = (page) => page.evaluate(() => JSON.parse(JSON.stringify(API.cmi)));

/** Opens a step that has a question, and answers it, right or not. `lesson`: its file. */
async function answer(frame, lesson, step, isRight) {
  await frame.getByRole('button', { name: new RegExp(`^Step ${step}`) }).click();
  const answers = lesson.split(/^## /m)[step].match(/^[-+] .* \| /gm);
  await frame.locator('button.choice').nth(answers.findIndex((line) => line.startsWith('+') === isRight)).click();
}

/** Completes the task of the last step, which is open. */
async function solveTask(frame) {
  for (const member of [4, 5]) {
    await frame.locator(`.member[data-member="${member}"]`).click();
    await frame.getByRole('button', { name: 'Crash', exact: true }).click();
  }
  await frame.locator('[data-press=write-a]').click();
  await expect(frame.locator('.goal[data-reached=true]')).toHaveCount(2, { timeout: 60_000 });
}

/** Saves the lesson that the page shows, and returns the files of its package. */
async function saved(page) {
  await openShare(page, 'Embed');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Export SCORM package' }).click()]);
  return unpacked(await readFile(await download.path()));
}

const address = '?lesson=majority-commit';
const lesson = await readFile(new URL('../../lessons/majority-commit/en.md', import.meta.url), 'utf8');

pageTest('a lesson begins, is left, goes on and ends, and its score is the share of all that it asks', { address }, async (page) => {
  await page.locator('.lesson-text h1').waitFor();
  await page.getByRole('button', { name: 'Workbench' }).click();
  const files = await saved(page);
  assert.equal(files.get('imsmanifest.xml').toString(), manifest);
  const open = await platformWith(page, files);

  // Two questions and a task. One right answer is a third.
  let frame = await open();
  await frame.getByRole('button', { name: /^Step 2/ }).click();
  await frame.getByText('Only your first answer is graded.').waitFor();
  await answer(frame, lesson, 2, true);
  await until(page, () => API.cmi.core.score.raw === '33');
  const left = await known(page);
  assert.equal(left.core.lesson_status, 'incomplete');

  // The platform keeps what it was told, and the learner comes back.
  const { lesson_location, score } = left.core;
  frame = await open({ core: { lesson_location, lesson_status: 'incomplete', score }, suspend_data: left.suspend_data });
  assert.match(await frame.getByTestId('lesson-step').textContent(), new RegExp(lesson_location));
  await answer(frame, lesson, 3, false);
  await until(page, () => JSON.parse(API.cmi.suspend_data).points[3] === 0);
  await frame.getByRole('button', { name: /^Step 4/ }).click();
  await frame.locator('.goal').first().waitFor();
  await frame.locator('#lesson-next').click();
  // Behind its end there is no other lesson, and no course.
  await frame.locator('#lesson-next').waitFor({ state: 'detached' });
  // The task was skipped.
  expect((await known(page)).core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '33' } });
  // The result includes the first visit's answer, and Try again changes neither it nor the grade.
  const result = frame.getByRole('heading', { name: '1 of 2 right on the first try' });
  await expect(result).toBeVisible();
  await frame.getByRole('button', { name: 'Try again' }).click();
  await answer(frame, lesson, 3, true);
  await frame.getByRole('button', { name: /^Step 4/ }).click();
  await frame.locator('#lesson-next').click();
  await expect(frame.getByText('Right on a later try.')).toBeVisible();
  await expect(result).toBeVisible();
  assert.equal((await known(page)).core.score.raw, '33');
  await frame.getByRole('button', { name: /^Step 4/ }).click();
  await solveTask(frame);
  await until(page, () => API.cmi.core.lesson_status === 'completed' && API.cmi.core.score.raw === '67');
});

pageTest('a lesson that is done stays so, whatever the platform has kept of it', { soak: true, address }, async (page) => {
  await page.locator('.lesson-text h1').waitFor();
  const open = await platformWith(page, await saved(page));
  let frame = await open();
  await answer(frame, lesson, 2, true);
  await answer(frame, lesson, 3, false);
  await frame.getByRole('button', { name: /^Step 4/ }).click();
  await solveTask(frame);
  await until(page, () => API.cmi.core.lesson_status === 'completed');
  const { core: done, suspend_data } = await known(page);

  // A platform that keeps nothing but `suspend_data` gets the rest from there.
  frame = await open({ suspend_data });
  await until(page, () => API.cmi.core.lesson_status === 'completed' && API.cmi.core.score.raw === '67');
  // What is kept of another lesson of the package is none of this one.
  frame = await open({ core: { lesson_location: '3', lesson_status: 'completed' }, suspend_data: suspend_data.replace('"lesson":"', '"lesson":"Not ') });
  assert.match(await frame.getByTestId('lesson-step').textContent(), /1/);
  await until(page, () => API.cmi.core.lesson_status === 'incomplete');
  frame = await open({ core: { ...done, session_time: undefined }, suspend_data });

  // Another lesson, to which a link leads, changes nothing.
  await page.frameLocator('iframe').locator('body').evaluate(() => {
    document.querySelector('iframe').contentWindow.postMessage({ quorum: 1, id: 1, method: 'load', argument: 'keys' }, '*');
  });
  await frame.getByRole('heading', { name: 'Where Kubernetes keeps its state' }).waitFor();
  await frame.getByRole('button', { name: /^Step 2/ }).click();
  await frame.locator('button.choice').first().waitFor();
  assert.deepEqual((await known(page)).core, done);
});

/** Opens the submission form, and returns its field for the student's name. */
async function openSubmission(frame) {
  await frame.locator('#my-proof').click();
  return frame.getByLabel('Your name');
}

pageTest('students who share a browser get only their own run, point and homework', { address }, async (page) => {
  await page.locator('.lesson-text h1').waitFor();
  const open = await platformWith(page, await saved(page));
  const openTask = (student_id) => open({ core: { student_id, lesson_location: '4' } });
  let frame = await openTask('ana');
  await solveTask(frame);
  await until(page, () => API.cmi.core.score.raw === '33');
  await (await openSubmission(frame)).fill('Ana');

  frame = await openTask('ana/2 ç');
  await expect(frame.locator('.lesson-task .goal[data-reached=false]')).toHaveCount(2);
  await expect(frame.locator('#my-proof')).toHaveCount(0);
  assert.equal((await known(page)).core.score.raw, '0');
  await solveTask(frame);
  await expect(await openSubmission(frame)).toHaveValue('');

  frame = await openTask('ana');
  await expect(frame.locator('.lesson-task .goal[data-reached=true]')).toHaveCount(2);
  await expect(await openSubmission(frame)).toHaveValue('Ana');

  // The crash dialog finds the student's run.
  await frame.locator('body').evaluate(crashApp);
  await frame.locator('#broken-anew').click();
  await expect(frame.locator('#broken')).toBeHidden();
  await expect(frame.locator('.lesson-task .goal[data-reached=false]')).toHaveCount(2, { timeout: 60_000 });
});

const released = (name) => readFile(new URL(`../released/stored/${name}`, import.meta.url), 'utf8');
const releasedStorage = JSON.parse(await released('storage-30e06466.json')).localStorage;

pageTest('homework from an earlier package goes to a student who began in it, once', { address: (await released('lesson-link-30e06466.txt')).trim() }, async (page) => {
  await page.locator('.lesson-text h1').waitFor();
  const open = await platformWith(page, await saved(page));
  const record = async () => {
    const { core: { student_id }, suspend_data } = await known(page);
    return { core: { student_id }, suspend_data };
  };
  await open({ core: { student_id: 'bruno' } });
  const newRecord = await record();
  const { isPerStudent: _, ...earlier } = JSON.parse(newRecord.suspend_data);
  await page.evaluate((entries) => Object.assign(localStorage, entries), releasedStorage);

  let frame = await open({ core: { student_id: 'ana' }, suspend_data: JSON.stringify(earlier) });
  await expect(await openSubmission(frame)).toHaveValue('Ana Conceição');
  await expect(frame.locator('.handed-in .goal[data-reached=true]')).toHaveCount(2);
  await frame.getByRole('button', { name: 'Clear my work' }).click();
  await expect(frame.getByLabel('Your name')).toHaveValue('');

  for (const kept of [await record(), newRecord]) {
    frame = await open(kept);
    // The copy would follow the first step's event, so the next step shows its result.
    await frame.locator('#lesson-next').click();
    await until(page, () => API.cmi.core.lesson_location === '2');
    await expect(frame.locator('#my-proof')).toHaveCount(0);
  }

  // The first packages kept only the points.
  frame = await open({ core: { student_id: 'carla' }, suspend_data: '{}' });
  await expect(await openSubmission(frame)).toHaveValue('Ana Conceição');
});

pageTest('a lesson that somebody has written is in its package', { address: '?lesson=' }, async (page) => {
  const field = page.getByRole('textbox', { name: 'Your own lesson' });
  await field.fill((await field.inputValue()).replace('## One member leads', '## Of my own'));
  const folder = await mkdtemp(path.join(os.tmpdir(), 'quorum-scorm-'));
  for (const [name, content] of await saved(page)) await writeFile(path.join(folder, name), content);
  await writeFile(path.join(folder, 'index.html'), '<!doctype html><html lang="en"><title>A platform</title><main><h1>A platform</h1><iframe src="lesson-1.html" title="Lesson"></iframe></main>');
  const site = await serve(folder);
  site.server.unref();
  await page.goto(site.url);
  await page.frameLocator('iframe').frameLocator('iframe').getByRole('heading', { level: 1, name: 'Of my own' }).waitFor();
});

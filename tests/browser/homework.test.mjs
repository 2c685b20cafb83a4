// The homework of the manual: given out, done on phones, and read by the teacher.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { root } from '../../scripts/tools.mjs';
import { pasted, spreadsheet } from './consumer.mjs';
import { accessible, pageTest } from './support.mjs';

const lesson = readFileSync(`${root}/docs/homework.md`, 'utf8').split(/^````.*\n/m)[1];
const why = 'The new one: four of five answer it.\nThe old one is alone, and "one" is no majority.';
const button = (place, name) => place.getByRole('button', { name, exact: true });

/** The link to the homework. */
async function giveOut(page) {
  await page.getByRole('textbox', { name: 'Your own lesson' }).fill(lesson);
  await button(page, 'Share').click();
  await page.getByText('Copied.').waitFor();
  return pasted(page);
}

/** A phone that has never seen the page, with the first task done. */
async function student(page, link) {
  const context = await page.context().browser().newContext({ locale: 'en', viewport: { width: 390, height: 664 }, hasTouch: true });
  const phone = await context.newPage();
  await phone.goto(link);
  await button(phone, /^Write .* client A/).tap();
  await phone.locator('.goal[data-reached=true]').waitFor();
  return phone;
}

async function copy(phone, name) {
  await phone.getByLabel('Your name').fill(name);
  await phone.getByLabel('Your name').press('Enter');
  await phone.getByText('Copied.').waitFor();
  return pasted(phone);
}

pageTest('the buttons of the editor stay clear of its focus ring', { address: '?lesson=' }, async (page) => {
  for (const viewport of [{ width: 1280, height: 720 }, { width: 390, height: 664 }]) {
    await page.setViewportSize(viewport);
    const [above, field] = [await button(page, 'Preview').boundingBox(), await page.getByRole('textbox', { name: 'Your own lesson' }).boundingBox()];
    assert.ok(field.y - (above.y + above.height) >= 8, `${viewport.width}`);
  }
});

pageTest('a run that no longer does its task is not handed in', { address: '?lesson=keys' }, async (page) => {
  let text = lesson;
  await page.route('**/mine.md', (route) => route.fulfill({ body: text }));
  await page.goto(new URL('?lesson=mine.md', page.url()).href);
  await button(page, /^Write .* client A/).click();
  await page.getByText('You have completed 1 of 4 parts.').waitFor();
  text = lesson.replace('Store a name', 'Put a name');
  await page.reload();
  await page.getByText('You have completed 1 of 4 parts.').waitFor();
  text = lesson.replace('seed 4', 'seed 5');
  await page.reload();
  await button(page, /^Write .* client A/).waitFor();
  assert.equal(await page.locator('#my-proof').count(), 0);
});

pageTest('one student finishes, one copies, one stops halfway, and the table says so', { address: '?lesson=', soak: true }, async (page) => {
  const link = await giveOut(page);

  const ana = await student(page, link);
  await ana.locator('#lesson-next').tap();
  await ana.getByRole('heading', { name: 'Two leaders' }).waitFor();
  assert.equal(await ana.locator('.explain').count(), 0, 'the question would give the task away');
  await ana.locator('.member[data-member][data-role=leader]').tap();
  await button(ana, 'Isolate').tap();
  await ana.getByLabel('Only one of the two').fill(why);
  // Phones load a page again when their owner comes back from another app.
  await ana.reload();
  await ana.getByText('You have completed 3 of 4 parts.').waitFor();
  await ana.locator('#lesson-next').tap();
  await ana.getByRole('heading', { name: 'One leader again' }).waitFor();
  await button(ana, 'Heal the network').tap();
  await ana.getByText('You have completed 4 of 4 parts.').waitFor();
  await ana.locator('#lesson-next').tap();
  await button(ana, 'Copy submission link…').tap();
  assert.equal(await ana.getByLabel('Only one of the two').inputValue(), why);
  const whole = await copy(ana, 'Ana');
  await ana.getByText('Your work is saved in this browser.').waitFor();
  await button(ana, 'Clear my work').tap();
  await ana.getByText('Missing: the task in step 1').waitFor();
  await button(ana, 'Restore my work').tap();
  await button(ana, 'Copy submission link').tap();
  assert.equal(await ana.getByLabel('Submission link').inputValue(), whole);
  await ana.context().close();

  const eva = await student(page, link);
  await button(eva, 'Copy submission link…').tap();
  const half = await copy(eva, 'Eva');
  await accessible(eva);
  // A click on the link shows what the teacher will see.
  await eva.goto(half);
  await eva.getByRole('heading', { name: /^0 of 1 students finished/ }).waitFor();
  await eva.context().close();

  await page.goto(new URL('?proofs', page.url()).href);
  const rows = [['Timestamp', 'Name', 'Proof'], ['2026-12-22 10:01', 'Ana Souza', whole], ['2026-12-22 10:09', 'Cai Lin', whole],
    ['2026-12-22 10:12', 'Eva Lima', half], ['2026-12-22 10:30', 'Fin Ito', 'I was ill']];
  const file = { name: 'answers.csv', mimeType: 'text/csv', buffer: Buffer.from(rows.join('\r\n')) };
  await page.getByLabel('Open a file…').setInputFiles(file);
  await page.getByRole('heading', { name: /^2 of 4 students finished/ }).waitFor();
  const row = (name) => page.getByRole('row').filter({ has: page.getByRole('rowheader', { name: new RegExp(`^${name}`) }) });
  await row('Eva').getByText('Missing: the task in step 2, the explanation in step 2, the task in step 3.').waitFor();
  await row('Cai').getByText('Submitted under the name “Ana”.').waitFor();
  assert.equal(await row('Cai').getByText('Same run as Ana Souza.').count(), 3);
  await row('Fin').getByText('No submission.').waitFor();
  assert.equal(await row('Ana').locator('.explanation').innerText(), why);
  await accessible(page);

  await button(page, 'Copy table').click();
  await page.getByText('Copied').waitFor();
  const [headings, ...students] = spreadsheet(await pasted(page));
  assert.deepEqual(students.map(([name]) => name).toSorted(), ['Ana Souza', 'Cai Lin', 'Eva Lima', 'Fin Ito']);
  assert.deepEqual([headings, ...students].map((cells) => cells.length), [11, 11, 11, 11, 11]);
  const explanations = headings.findIndex((heading) => heading.startsWith('Only one of the two'));
  assert.equal(students.find(([name]) => name === 'Ana Souza')[explanations], why);

  await page.getByRole('button', { name: "Play Ana Souza's run: 2. Two leaders" }).click();
  await page.getByRole('dialog').getByText('four of five answer it').waitFor();
  // The run plays by itself, from before the second leader.
  const leaders = page.frameLocator('dialog iframe').locator('.member[data-member][data-role=leader]');
  await leaders.first().waitFor();
  await leaders.nth(1).waitFor();
  const sentence = await page.frameLocator('dialog iframe').locator('.say').boundingBox();
  assert.ok(sentence.height < 70, 'the stage has the spare room');
  await button(page.getByRole('dialog'), 'Close').click();
  assert.equal(await page.locator(':focus').getAttribute('aria-label'), "Play Ana Souza's run: 2. Two leaders");
});

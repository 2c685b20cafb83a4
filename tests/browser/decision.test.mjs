// Being one member: in the lesson "You are infra3", and in the workbench.

import assert from 'node:assert/strict';

import { look } from './look.mjs';
import { frames, skip, stepUntil } from './quorum.mjs';
import { accessible, pageTest } from './support.mjs';

const address = '?lesson=you-are-infra3';
const phone = { width: 390, height: 664, hasTouch: true, isMobile: true };
/** For each decision, the place of its wrong answer. */
const wrong = [0, 0, 1, 0, 1, 1, 0, 1];

/** Whether all of an element is in that part of the one around it which is in sight. */
const isInSight = (one, around) => {
  const [inner, outer] = [one, one.closest(around)].map((it) => it.getBoundingClientRect());
  return inner.height > 0 && inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1 && inner.left >= outer.left && inner.right <= outer.right;
};

/** Decides, and skips what plays. */
async function decide(page, place) {
  await page.locator('button.choice').nth(place).click();
  await page.locator('.stage .member').first().waitFor();
  await skip(page);
  await page.getByTestId('outcome').waitFor();
  await page.locator('#lesson-next:focus').waitFor();
  assert.ok(await page.getByTestId('outcome').evaluate(isInSight, '.lesson-text'), 'what has come of it is in sight');
}

for (const [name, size] of [['a phone', phone], ['a laptop', { width: 1280, height: 720 }]]) {
  for (const locale of ['en', 'pt-BR']) {
    const soak = size !== phone || locale === 'en';
    pageTest(`each decision is played wrong and right on ${name}, in ${locale}`, { soak, address, locale, ...size }, async (page) => {
      for (const [step, place] of wrong.entries()) {
        await page.getByTestId('lesson-step').getByText(new RegExp(`^\\D*${step + 1}\\b`)).waitFor();
        await page.getByTestId('mail').waitFor();
        assert.deepEqual(await page.evaluate(look, true), [], `decision ${step + 1}`);
        assert.ok(await page.locator('.has [data-vote] dd').evaluate(isInSight, '.lesson-table'), 'its vote is in sight');
        if (step === 0) await accessible(page);
        await decide(page, place);
        assert.ok(await page.locator('.member-text[data-of="3"] .name').evaluate(isInSight, '.stage'), 'the ring says who you are');
        await page.locator('.consequence[data-harm=true] [data-bad=true]').first().waitFor();
        if (step === 0) await accessible(page);
        await page.keyboard.press('Enter');
        await page.locator('#lesson-question:focus').waitFor();
        await decide(page, 1 - place);
        await page.locator('.consequence[data-harm=false]').waitFor();
        await page.keyboard.press('Enter');
        await skip(page);
      }
      await page.locator('.morals tbody tr').nth(7).waitFor();
    });
  }
}

pageTest('a press on Skip when the story has just ended does not skip what came of the answer', { address }, async (page) => {
  await page.getByTestId('mail').waitFor();
  await page.evaluate(async () => {
    document.querySelector('button.choice').click();
    const button = () => document.querySelector('#lesson-next[data-plays=true]');
    while (!button()) await new Promise((done) => { setTimeout(done); });
    // The first press ends the story, and the second comes before the page is drawn again.
    for (const one of [button(), button()]) one.click();
  });
  await page.locator('#lesson-next[data-plays=false]').waitFor();
  assert.equal(await page.locator('.consequence[data-harm=true]').count(), 1);
});

pageTest('the client of a leader that is cut off stands on its side of the cut', { address: `${address}&step=5`, width: 1377, height: 727 }, async (page) => {
  await decide(page, 1);
  const isCrossed = await page.locator('.wall-line').evaluate((line) => {
    const card = document.querySelector('[data-client="client B"] rect').getBoundingClientRect();
    const points = Array.from({ length: 200 }, (_, i) => line.getPointAtLength(line.getTotalLength() * i / 199).matrixTransform(line.getScreenCTM()));
    return points.some(({ x, y }) => card.left < x && x < card.right && card.top < y && y < card.bottom);
  });
  assert.equal(isCrossed, false);
});

pageTest('in a frame on a phone the picture keeps the room that its words need', { address, locale: 'pt-BR', ...phone }, async (page) => {
  for (const [lesson, step, height] of [['majority-commit', 2, 520], ['you-are-infra3', 3, 430], ['two-writers', 2, 500]]) {
    const host = new URL(`${lesson}.html`, page.url()).href;
    const body = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Host</title><main><h1>A course</h1>
      <iframe title="Quorum" style="width:100%" height="${height}" src="./?lesson=${lesson}&step=${step}"></iframe></main>`;
    await page.route(host, (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.goto(host);
    const frame = page.frames()[1];
    await frame.locator('#app button.choice').first().waitFor();
    await frame.locator('#loading').waitFor({ state: 'detached' });
    await frames(frame, 3);
    assert.deepEqual(await frame.evaluate(look, false), [], lesson);
  }
});

pageTest('a reload after a wrong answer asks the same decision again', { soak: true, address }, async (page) => {
  await page.getByRole('button', { name: /^Step 5:/ }).click();
  await page.getByTestId('mail').getByText('get name').waitFor();
  await decide(page, 1);
  await page.reload();
  await page.getByTestId('mail').getByText('get name').waitFor();
  await decide(page, 0);
  await page.locator('.consequence[data-harm=false]').waitFor();
});

pageTest('the pages that need no program have the words of a decision, and not its marks', { address: 'lessons/you-are-infra3/' }, async (page) => {
  const first = await page.locator('article section').first().evaluate((section) => section.textContent);
  assert.match(first, /same term\.\s*Do you vote for infra5\?.*Answer.*Vote only once per term/is);
  assert.doesNotMatch(await page.locator('article').evaluate((all) => all.textContent), /as infra3|without \S+-|start 5/);
  await page.goto(new URL('../../questions/two-leaders/', page.url()).href);
  await page.getByRole('link', { name: "Raft's safety rules: you are infra3" }).click();
  await page.getByRole('heading', { name: 'A client reads from you' }).waitFor();
  await page.getByTestId('mail').waitFor();
});

pageTest('in the workbench one button shows what a member knew when it voted', { paused: true, width: 1280, height: 720, parts: false }, async (page) => {
  await stepUntil(page, async () => await page.locator('.member[data-role=leader]').count() === 1);
  await page.locator('.member[data-role=follower]').first().click();
  await page.getByRole('button', { name: 'More…' }).click();
  await page.getByRole('button', { name: 'View as this member' }).click();
  await page.getByRole('button', { name: 'Jump to your vote' }).click();
  await page.getByTestId('mail').getByText('Vote for me').waitFor();
  assert.deepEqual(await page.evaluate(look, true), []);
  await accessible(page);
  await page.getByLabel('View as member').selectOption({ index: 1 });
  await page.getByLabel('Your timeline').press('Home');
  await page.getByTestId('mail').getByText('No messages since you started.').waitFor();
  await page.keyboard.press('3');
  await page.locator('.me').getByRole('img', { name: /^infra3/ }).waitFor();
  assert.equal(await page.getByLabel('View as member').inputValue(), 'You are infra3');
  await page.getByRole('button', { name: 'Show all' }).click();
  await page.locator('.stage .member').first().waitFor();
});

pageTest('on a phone the button is in sight as soon as the sheet of a member opens', { paused: true, ...phone }, async (page) => {
  await page.locator('.sheets').getByRole('button', { name: 'Member' }).tap();
  const button = page.locator('#sheet-member .be');
  assert.ok(await button.evaluate(isInSight, '#sheet-member'));
  await button.tap();
  await page.getByTestId('mail').waitFor();
});

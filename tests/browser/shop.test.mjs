// The shop above the ring: its lesson, its puzzle, and the workbench.

import assert from 'node:assert/strict';

import { look } from './look.mjs';
import { member, pause, play, skip } from './quorum.mjs';
import { accessible, accessibleInBothThemes, pageTest } from './support.mjs';

const phone = { width: 390, height: 664, hasTouch: true, isMobile: true };

const worker = (page, number) => page.locator(`[data-worker=worker${number}] [role=button]`);

/** Waits until so many pods run, and so many customers get no answer. */
const shows = (page, pods, waiting) => page.waitForFunction((wanted) => (
  `${['.shop .pod[data-runs=true]', '.shop .customer[data-served=false]'].map((one) => document.querySelectorAll(one).length)}` === wanted
), `${[pods, waiting]}`);

/** Answers, skips what plays, and looks at the page. */
async function answer(page, place) {
  await page.locator('button.choice').nth(place).click();
  await skip(page);
  await page.locator('.choice[data-right=true]').waitFor();
  assert.deepEqual(await page.evaluate(look, true), []);
}

/** Goes on from an answer to the next step. */
async function goOn(page, step) {
  await page.locator('#lesson-next').click();
  await page.getByTestId('reply').waitFor({ state: 'detached' });
  await skip(page);
  await page.getByTestId('lesson-step').getByText(new RegExp(`^\\D*${step}\\b`)).waitFor();
}

for (const [name, size, locale] of [['a phone', phone, 'pt-BR'], ['a laptop', { width: 1280, height: 720 }, 'en']]) {
  pageTest(`the lesson about pods plays as written on ${name}`, { soak: true, address: '?lesson=pods', locale, ...size }, async (page) => {
    await shows(page, 6, 0);
    await page.locator('#lesson-next').click();
    await answer(page, 1);
    await page.locator('.api-server[data-tone=waits]').waitFor();
    await shows(page, 6, 0);
    await goOn(page, 3);
    await answer(page, 1);
    await page.locator('.shop-card[data-of=kubectl][data-tone=failed]').waitFor();
    await goOn(page, 4);
    await answer(page, 2);
    await shows(page, 4, 2);
    await accessible(page);
    await goOn(page, 5);
    await page.getByTestId('sentence').getByText('worker3').waitFor();
    await member(page, 2).click();
    await page.locator('.card-actions button').first().click();
    await page.locator('.goal[data-reached=true]').nth(1).waitFor({ state: 'attached' });
    await shows(page, 6, 0);
    await page.locator('#console-line').fill('kubectl get pods -o wide');
    await page.keyboard.press('Enter');
    await page.locator('.screen').getByText(/shop-8 +1\/1 +Running +worker2/).waitFor();
  });
}

pageTest('the legend of the lesson says what the shop leaves out', { address: '?lesson=pods', width: 1280, height: 720 }, async (page) => {
  await page.getByText('Legend').click();
  const isInSight = await page.getByText("It doesn't simulate").evaluate((note) => {
    const { x, y } = note.getBoundingClientRect();
    return document.elementFromPoint(x + 4, y + 4) === note;
  });
  assert.ok(isInSight);
});

pageTest('the puzzle is solved in two moves by keyboard', { soak: true, address: '?lesson=nobody-helps' }, async (page) => {
  await worker(page, 2).press('Enter');
  await page.keyboard.press('c');
  await shows(page, 4, 2);
  await pause(page);
  await page.locator('[data-press=network]').press('Enter');
  for (const id of [1, 2, 2]) await member(page, id).press('Enter');
  await page.locator('.sides-card').getByRole('button', { name: '1 | 1 | 1' }).press('Enter');
  await play(page);
  await page.getByTestId('moves').getByText('Your moves: 2. You found the shortest solution.').waitFor();
});

pageTest('in the workbench, the ring below a shop is cut by a stroke, and a worker has its buttons', { paused: true, look: accessibleInBothThemes }, async (page) => {
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.getByLabel('Kubernetes demo').check();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await shows(page, 6, 0);
  await page.locator('footer').getByRole('button', { name: 'Pause' }).click();
  const [border, right, top] = await Promise.all([page.locator('.shop-border'), ...[2, 1].map((id) => member(page, id).locator('.disc'))].map((one) => one.boundingBox()));
  assert.ok(top.y > border.y + border.height, 'the ring is below the border');
  // Steeply down, just left of infra2.
  await page.mouse.move(right.x - 40, border.y + border.height + 6);
  await page.mouse.down();
  await page.mouse.move(right.x + 20, right.y + 2.2 * right.height, { steps: 8 });
  await page.mouse.up();
  await member(page, 2).and(page.getByRole('button', { name: /side Y/ })).waitFor();
  await worker(page, 1).click();
  assert.equal(await page.locator('.detail-card h2').textContent(), 'worker1');
  await page.locator('.detail-card').getByRole('button', { name: 'Crash' }).click();
  await shows(page, 4, 2);
  await page.getByRole('button', { name: 'worker1 has crashed. Customers waiting for a response: 2.' }).waitFor();
});

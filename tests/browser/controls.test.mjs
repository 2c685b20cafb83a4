// The controls that every screen shares. Their logic is tested without a browser, in src/ui/pages/tests/controls.rs.

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { advance, advanceUntil, installClock } from './clock.mjs';
import { pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const laptop = { width: 1280, height: 720 };
const phone = { width: 390, height: 664, hasTouch: true, isMobile: true };

const find = (screen, selector) => screen.locator(`#app :is(${selector})`).first();
const press = (screen, name) => find(screen, `[data-press=${name}]`).click();

/** Opens `address` on the fake clock, and returns the page. An embed opens in an iframe, which is returned instead. */
async function visit(page, address) {
  await installClock(page);
  const url = new URL(address, page.url()).href;
  if (!address.includes('show=')) {
    await page.goto(url);
    await isThere(page);
    return page;
  }
  const host = new URL('host.html', url).href;
  const body = `<!doctype html><html lang="en"><title>A course</title><meta name="viewport" content="width=device-width">
    <body style="margin:0"><main><iframe title="Quorum" src="${url}" style="border:0;width:100%;height:90vh"></iframe><h1>A course</h1></main>`;
  await page.route(host, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto(host);
  await isThere(page.frames()[1]);
  return page.frames()[1];
}

const screens = {
  'the home page': './',
  'a lesson task': '?lesson=split-network&step=4',
  'the workbench': '?workbench',
  'an embed': '?show=log,write',
};

for (const [name, address] of Object.entries(screens)) {
  pageTest(`the same controls crash, write, read, partition, heal and step in ${name}`, { address: '?poster', ...laptop }, async (page) => {
    const screen = await visit(page, address);
    await advanceUntil(screen, '.member[data-role=leader]');
    const member = find(screen, '.member[data-member="4"]');
    await press(screen, 'play');
    await find(screen, '[data-power="4"]').press('Enter');
    await expect(member).toHaveAttribute('data-role', 'crashed');
    await press(screen, 'play');

    await find(screen, '[name=key]').fill('city');
    await find(screen, '[name=value]').fill('oslo');
    await press(screen, 'write-a');
    await advanceUntil(screen, '.requests li:first-child', 'OK after');
    await expect(find(screen, '.request-row')).toContainText('city = oslo Committed');
    await press(screen, 'read-a');
    await advanceUntil(screen, '.requests li:first-child .request-state', 'oslo');

    await press(screen, 'play');
    await member.click();
    await find(screen, '.detail-card').getByRole('button', { name: 'Restart' }).click();
    await expect(member).toHaveAttribute('data-role', 'follower');
    await press(screen, 'network');
    await expect(find(screen, '[data-testid=sides]')).toHaveText(/^Side X: (infra\d\W+){3}Side Y: (infra\d\W+){2}$/);
    for (const [, side, names] of (await find(screen, '[data-testid=sides]').textContent()).matchAll(/Side ([A-Z]): ([^.]+)/g)) {
      for (const id of names.match(/\d/g)) await expect(find(screen, `.member[data-member="${id}"]`)).toHaveAccessibleName(new RegExp(`side ${side} of`));
    }
    await press(screen, 'network');
    await expect(member).not.toHaveAccessibleName(/side/);
    await expect(find(screen, '.wall')).toHaveCount(0);

    await press(screen, 'write-a');
    const sentence = find(screen, '[data-testid=status], [data-testid=sentence]');
    for (const step of ['step-forward', 'step-forward', 'step-back']) {
      const before = await sentence.textContent();
      await press(screen, step);
      await expect(sentence).not.toHaveText(before);
    }
    await find(screen, '.flight[role=button][aria-label*="→"]').press('Enter');
    await expect(find(screen, '.detail-card')).toContainText('Drop this message');
    await find(screen, '.speed-menu select').selectOption('real time');
    await press(screen, 'play');
    await expect(find(screen, '[data-testid=speed]')).toHaveText('real time');
    await expect(find(screen, '.detail-card')).toHaveCount(0);
  });

  pageTest(`the text and the log grow with the cluster at 1920×1080 in ${name}`, { address: '?poster', ...laptop }, async (page) => {
    const screen = await visit(page, address.includes('lesson') ? '?lesson=two-had-it' : address);
    await advanceUntil(screen, '.cell[data-state=committed]');
    const textHeights = () => Promise.all(['.cell[data-state=committed]', '[data-testid=status], [data-testid=sentence]', '[data-press=read-a]'].map(
      (selector) => find(screen, selector).evaluate((one) => Number.parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom),
    ));
    const before = await textHeights();
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect.poll(async () => (await textHeights()).filter((size, i) => size < Math.max(15, 1.2 * before[i]))).toEqual([]);
  });
}

for (const size of [laptop, phone]) {
  pageTest(`a three-way partition is one move and needs no dragging, ${size.width} px wide`, { address: '?poster', ...size }, async (page) => {
    await visit(page, '?lesson=stop-five');
    await press(page, 'network');
    for (const id of [1, 2, 3, 3]) await find(page, `.member[data-member="${id}"]`).click();
    await expect(page.getByTestId('moves')).toHaveText('Your moves: 0');
    await page.getByRole('button', { name: 'Apply 2 | 2 | 1' }).click();
    await advanceUntil(page, '[data-testid=moves]', 'Your moves: 1. You found the shortest solution.');
  });

  pageTest(`every vote request that a lesson highlights has its label, ${size.width} px wide`, { address: '?poster', ...size }, async (page) => {
    await visit(page, '?lesson=choosing-a-leader&step=2');
    await advance(page, 5_000);
    await expect(page.locator('#app .flight[data-spoken=itself] text:visible')).toHaveText(Array(4).fill('vote?'));
  });
}

for (const address of ['?lesson=split-network&step=4', '?workbench', '?lesson=stop-five&lang=pt', '?lesson=nobody-helps']) {
  pageTest(`a phone shows every button of a partitioned member's card in ${address}`, { address: '?poster', ...phone }, async (page) => {
    await visit(page, address);
    await page.keyboard.press('x');
    await find(page, '.member[data-member="3"]').click();
    await find(page, '.sides-card .primary').click();
    await find(page, '.member[data-member="2"]').click();
    const buttons = page.locator('#app .detail-card .btn');
    await expect.poll(() => buttons.count()).toBeGreaterThanOrEqual(7);
    for (const button of await buttons.all()) await expect(button).toBeInViewport({ ratio: 0.9 });
  });
}

/** A laptop's window at 200 % zoom. */
const zoomed = { address: '?poster', width: 640, height: 360 };

pageTest('at 200 % zoom the home page shows rows of the log', zoomed, async (page) => {
  await visit(page, './');
  await expect(find(page, '.logrow[data-member="3"] .cell')).toBeInViewport({ ratio: 0.9 });
});

for (const lang of ['en', 'pt']) {
  pageTest(`at 200 % zoom a task's speed menu is beside the step button: ${lang}`, zoomed, async (page) => {
    await visit(page, `?lesson=split-network&step=4&lang=${lang}`);
    await expect.poll(async () => {
      const [step, speed] = await Promise.all(['[data-press=step-forward]', '.speed-menu'].map((one) => find(page, one).boundingBox()));
      return speed.x - step.x - step.width;
    }).toBeGreaterThanOrEqual(0);
  });
}

pageTest('an open card leaves the stage when a paused window becomes small', { paused: true, ...laptop }, async (page) => {
  await find(page, '.member').click();
  await expect(find(page, '.stage .detail-card')).toBeVisible();
  await page.setViewportSize({ width: 1280, height: 500 });
  await expect(find(page, '.desk .detail-card')).toBeVisible();
});

pageTest('a double click on a splitter resizes its panel without dragging', { paused: true, parts: ['inspector'] }, async (page) => {
  const width = async () => (await find(page, '.inspector').boundingBox()).width;
  const before = await width();
  await find(page, '.split-side').dblclick();
  await expect.poll(width).toBeGreaterThan(before);
  await find(page, '.split-side').dblclick();
  await expect.poll(width).toBe(before);
});

pageTest('forced colours keep committed entries and acknowledgements distinct', { address: '?poster', ...laptop, forcedColors: 'active' }, async (page) => {
  await visit(page, './');
  await press(page, 'network');
  for (const client of ['write-a', 'write-b']) await press(page, client);
  await advanceUntil(page, '.request-state', 'No majority');
  await advanceUntil(page, '.cell[data-state=stored]');
  for (const [filled, empty] of [['.cell[data-state=committed]', '.cell[data-state=stored]'], ['.quorum-dots .filled', '.quorum-dots i:not(.filled)']]) {
    await expect(find(page, filled)).toHaveCSS('background-color', 'rgb(0, 0, 0)');
    await expect(find(page, empty)).not.toHaveCSS('background-color', 'rgb(0, 0, 0)');
  }
  await expect(find(page, '.pg-track input')).toHaveCSS('forced-color-adjust', 'none');
});

for (const [place, address, size] of [
  ['beside the stage', '?lesson=pods&step=5', laptop],
  ['on a phone', '?lesson=pods&step=5', phone],
  ['on the stage', '?playground', { width: 1440, height: 900 }],
]) {
  pageTest(`a value follows the end of its long key in a card ${place}`, { address: '?poster', ...size }, async (page) => {
    await visit(page, address);
    if (address === '?playground') {
      await find(page, '[name=key]').fill('/registry/deployments/shop');
      await press(page, 'write-a');
      await advanceUntil(page, '.requests li:first-child', 'OK after');
      await advance(page, 5_000);
    }
    await find(page, '.member[data-member="1"]').press('Enter');
    await expect(find(page, '.card-keys dt')).toContainText('/registry/deployments/');
    const misplaced = () => page.locator('#app .card-keys dl > div').evaluateAll((rows) => rows.filter((row) => {
      const [key, value] = [...row.children].map((one) => {
        const range = document.createRange();
        range.selectNodeContents(one);
        return [...range.getClientRects()];
      });
      return value[0].top < key.at(-1).top - 2;
    }).map((row) => row.textContent));
    await expect.poll(misplaced).toEqual([]);
  });
}

pageTest('a card has a shadow while more of it is below the edge', { address: '?poster', ...phone }, async (page) => {
  await visit(page, '?lesson=pods&step=5');
  await find(page, '.member[data-member="1"]').press('Enter');
  const body = find(page, '.card-body');
  await body.locator('> *').evaluateAll((all) => all.forEach((one) => { one.style.visibility = 'hidden'; }));
  const { x, y, height } = await body.boundingBox();
  const lowerEdge = () => page.screenshot({ clip: { x: x + 20, y: y + height - 4, width: 20, height: 3 } });
  const atStart = await lowerEdge();
  await body.evaluate((one) => one.scrollTo(0, one.scrollHeight));
  await expect.poll(async () => atStart.equals(await lowerEdge())).toBe(false);
});

pageTest('the steps of a lesson leave the label of a leaderless period uncovered', { address: '?poster', ...laptop }, async (page) => {
  await visit(page, '?lesson=pods&step=5');
  const label = find(page, '.lesson-line .open span:visible');
  await expect(label).toBeInViewport({ ratio: 1 });
  await expect.poll(async () => {
    const step = await find(page, '.lesson-line .step').boundingBox();
    return (await label.boundingBox()).y - step.y - step.height;
  }).toBeGreaterThanOrEqual(0);
});

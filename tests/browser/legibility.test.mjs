// The stage and its panels stay legible when they are crowded or small. The geometry is tested without a browser, in
// crates/presentation/view/src/diagrams/stage/playground_layout/tests.rs.

import { readFile } from 'node:fs/promises';

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { advanceUntil, installClock } from './clock.mjs';
import { openImage } from './share-dialog.mjs';
import { stepTo } from './steps.mjs';
import { pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const laptop = { width: 1366, height: 650 };
const phone = { width: 390, height: 664, hasTouch: true, isMobile: true };
const whole = { ratio: 0.99 };

const all = (page, selector) => page.locator(`#app :is(${selector})`);
const find = (page, selector) => all(page, selector).first();
const boxes = (locator) => locator.evaluateAll((parts) => parts.map((one) => one.getBoundingClientRect().toJSON()));
const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

async function press(page, ...names) {
  for (const name of names) await find(page, `[data-press=${name}]`).click();
}

/** Declares a test of the home page, or of `address`, on the fake clock. */
function clockTest(name, { address = './', ...options }, body) {
  pageTest(name, { ...options, address: '?poster' }, async (page) => {
    await installClock(page);
    await page.goto(new URL(address, page.url()).href);
    await isThere(page);
    await body(page);
  });
}

for (const size of [laptop, phone]) {
  clockTest(`paused messages are clear of the meter and the names, and each can be clicked, ${size.width} px wide`, size, async (page) => {
    await press(page, 'more', 'more', 'play', 'write-a');
    await stepTo(page, 'appends and sends');
    const messages = all(page, '.flight.request > svg > rect');
    await expect(messages).toHaveCount(6);
    const [places, texts] = [await boxes(messages), await boxes(all(page, '.meter-card, .member-label .name'))];
    expect(places.filter((place) => texts.some((text) => overlap(place, text)))).toEqual([]);
    for (const [i, { x, y, width, height }] of places.entries()) {
      await page.mouse.click(x + width / 2, y + height / 2);
      await expect(all(page, '.flight.request').nth(i)).toHaveClass(/selected/);
      await page.keyboard.press('Escape');
    }
  });

  clockTest(`two writes to a Kubernetes key look different, ${size.width} px wide`, size, async (page) => {
    await press(page, 'more', 'more');
    for (const value of ['Pending', 'Running']) {
      await press(page, 'menu-a');
      await find(page, '[name=key]').fill('/registry/pods/web');
      await find(page, '[name=value]').fill(value);
      await press(page, 'write-a');
      await advanceUntil(page, '[data-of="1"] .applied', value);
    }
    const cells = all(page, '.logrow[data-member="1"] .cell-value');
    await expect(cells).toHaveText(['no-op', 'joe', /^Pend/, /^Runn/]);
    expect(await cells.evaluateAll((parts) => parts.filter((one) => one.scrollWidth > one.clientWidth).length)).toBe(0);
    await expect(find(page, '.applied')).toHaveText(/Running$/);
    await expect(find(page, '.applied-key')).toContainText('web');
    await expect(find(page, '.request-command')).toHaveText('…/web = Running');
    await expect(find(page, '.pg-response')).toContainText('…/web = Running');
  });
}

clockTest('a long write keeps its version on the stage and in the status line, and its name on the cards', laptop, async (page) => {
  await find(page, '[name=key]').fill('/registry/apiextensions.k8s.io/customresourcedefinitions/default/web');
  await find(page, '[name=value]').fill('library/nginx:1.26');
  await press(page, 'play', 'write-a');
  await stepTo(page, 'its own');
  for (const part of ['.flight.request text', '.unapplied text', '.meter-value', '[data-member="3"] [data-index="3"] .cell-value', '[data-testid=status] code']) await expect(find(page, part)).toContainText(/li\w*…[:1.]*26/);
  await find(page, '.flight.request > svg.label > rect').click({ force: true });
  for (const part of ['p', 'dl']) await expect(find(page, `.detail-card ${part}`)).toContainText('…/web=library/nginx:1.26');
  await stepTo(page, 'OK');
  await expect(find(page, '[data-role=leader] .applied')).toHaveText(/….*26$/);
  await find(page, '[data-role=leader] .applied').click();
  await expect(find(page, '.detail-card')).toContainText('…/web');
});

clockTest('messages are drawn below the names and the meter, also in a saved image', laptop, async (page) => {
  await press(page, 'play', 'write-a');
  await stepTo(page, 'appends and sends');
  for (const selector of ['.member-label .name', '.slot circle']) {
    const layers = await find(page, selector).evaluate((part) => {
      const [{ x, y, width, height }, stage] = [part, part.closest('.stage')].map((one) => one.getBoundingClientRect());
      document.querySelector('.flight.request > svg').style.transform = `translate(${x + width / 2 - stage.x}px, ${y + height / 2 - stage.y}px)`;
      return [...new Set(document.elementsFromPoint(x + width / 2, y + height / 2).map((one) => one.closest('.stage > *')?.classList[0]))];
    });
    expect(layers.slice(0, 3)).toEqual(['foreground', 'flights', 'backdrop']);
  }
  await openImage(page, 'Still');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save SVG' }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toMatch(/>ann<\/text>.*needs 3<\/text>/s);
});

clockTest('moving messages keep their labels along the whole path unless they crowd', phone, async (page) => {
  const unlabelled = all(page, '.flight.request[aria-label^=ann] > svg:not(.label)');
  await press(page, 'write-a');
  await advanceUntil(page, '[data-testid=status]', 'appends and sends');
  await expect(unlabelled).toHaveCount(0);
  await press(page, 'more', 'more', 'more', 'more', 'write-a');
  await advanceUntil(page, '[data-testid=status]', 'appends and sends');
  await expect(unlabelled).toHaveCount(8);
});

clockTest('three sides have letters on their members and labels, and two adjacent ones need none', laptop, async (page) => {
  await press(page, 'play', 'network');
  await expect(all(page, '.side-label')).toHaveCount(2);
  await expect(all(page, '.side-letter')).toHaveCount(0);
  await find(page, '.member[data-member="5"]').click();
  await page.getByRole('button', { name: 'Isolate' }).click();
  await expect(all(page, '.member-text .side-letter')).toHaveText([...'XYYXZ']);
  await expect(all(page, '.side-label')).toHaveText([/^X.*2 of 5/, /^Y.*2 of 5/, /^Z.*1 of 5/]);
  await expect(page.getByTestId('sides')).toHaveText('Side X: infra1, infra4. Side Y: infra2, infra3. Side Z: infra5.');
  // Dashes that start at different points would add up to a solid line on a shared border.
  const starts = await all(page, '.wall-line').evaluateAll((lines) => lines.flatMap((one) => one.getAttribute('d').match(/M[^L]+/g)));
  expect(starts).toEqual(Array(4).fill(starts[0]));
});

for (const size of [{ width: 1440, height: 900 }, phone]) {
  clockTest(`messages on cut links stay on their sender's side, ${size.width} px wide`, size, async (page) => {
    await press(page, 'more', 'more', 'more', 'more', 'play');
    await find(page, '.member[data-member="1"]').click();
    await page.getByRole('button', { name: 'Isolate' }).click();
    await stepTo(page, 'timed out');
    const messages = all(page, '.flight.request[aria-label^=pre-vote] > svg > rect');
    await expect(messages).toHaveCount(8);
    const onSide = await find(page, 'path[data-quorum=false]').evaluate((side, places) => places.map(({ x, y, width, height }) => (
      side.isPointInFill(new DOMPoint(x + width / 2, y + height / 2).matrixTransform(side.getScreenCTM().inverse()))
    )), await boxes(messages));
    expect(onSide).toEqual(Array(8).fill(true));
  });
}

clockTest("an unapplied write doesn't hide the crown of a leader at the edge of the stage", phone, async (page) => {
  await press(page, 'more', 'more', 'more', 'more', 'write-a');
  await advanceUntil(page, '[data-role=leader] .unapplied');
  const [crown, chip] = await boxes(all(page, '.crown, [data-role=leader] .unapplied'));
  expect(overlap(crown, chip)).toBe(false);
});

clockTest('the preview of a partition looks different from the partition', { ...laptop, address: '?workbench' }, async (page) => {
  await page.keyboard.press('x');
  await find(page, '.choosing-sides .member').click();
  const preview = await find(page, '.wall-line').evaluate((one) => getComputedStyle(one).stroke);
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(find(page, '.wall-line')).not.toHaveCSS('stroke', preview);
});

clockTest('a crashed member has a cross and no dashes, unlike a pre-candidate', phone, async (page) => {
  await press(page, 'crash');
  await advanceUntil(page, '.member[data-role=pre-candidate]');
  await expect(all(page, '.member:has(.cross)')).toHaveAttribute('data-role', 'crashed');
  await expect(find(page, '[data-role=crashed] .disc')).toHaveCSS('stroke-dasharray', 'none');
  await expect(find(page, '[data-role=pre-candidate] .disc')).not.toHaveCSS('stroke-dasharray', 'none');
});

for (const theme of ['light', 'dark']) {
  pageTest(`the four terms of Figure 8 differ clearly in the ${theme} theme`, { address: '?poster', theme }, async (page) => {
    const colours = await page.evaluate(() => [1, 2, 3, 4].map((term) => {
      document.body.style.color = `oklab(from var(--t${term}) l a b)`;
      return getComputedStyle(document.body).color.match(/-?[\d.]+/g).map(Number);
    }));
    const distances = colours.flatMap((a, i) => colours.slice(0, i).map((b) => Math.hypot(...a.map((value, k) => value - b[k]))));
    expect(Math.min(...distances)).toBeGreaterThan(0.14);
  });
}

clockTest("a phone's first screen has Read, the log's heading and Experiments, and a tip leaves the log in place", phone, async (page) => {
  await press(page, 'read-a');
  await advanceUntil(page, '.pg-response', 'joe');
  for (const part of ['h2', '.legend', '.index', '[data-member="5"]']) await expect(find(page, `.value-log ${part}`)).toBeInViewport(whole);
  await press(page, 'more', 'more', 'more', 'more', 'network');
  await page.evaluate(() => scrollTo(0, 0));
  await expect(find(page, '.pg-notice')).toContainText('For another partition');
  await expect(find(page, '.value-log [data-member="9"]')).toBeInViewport(whole);
  const experiments = page.getByRole('button', { name: 'Experiments' }).first();
  await expect(experiments).toBeInViewport(whole);
  await experiments.tap();
  await expect(find(page, '.pg-experiments li')).toBeInViewport(whole);
});

pageTest("the log's legend is whole in Portuguese on a narrow phone", { ...phone, width: 357, address: '?lang=pt' }, async (page) => {
  const legend = find(page, '.value-log .legend');
  await expect(legend).toBeVisible();
  await expect.poll(() => legend.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
});

for (const [address, height] of [['./', 664], ['./', 844], ['?playground', 500]]) {
  clockTest(`Why? keeps the cluster of ${address} in view on a phone that is ${height} px high`, { ...phone, address, height }, async (page) => {
    await press(page, 'play', 'write-a');
    await stepTo(page, 'committed');
    await find(page, '.pg-why').tap();
    await expect(find(page, '.lesson-why')).toContainText('Details');
    await expect(find(page, '.lesson-why')).toBeInViewport(whole);
    await expect(find(page, '.stage')).toBeVisible();
    await expect(find(page, '.stage')).toBeInViewport(whole);
  });
}

for (const [width, height] of [[360, 740], [375, 667], [390, 844], [412, 785]]) {
  pageTest(`the ring stays in place when the app starts at ${width}×${height}`, { ...phone, width, height, address: '?poster' }, async (page) => {
    let release;
    const released = new Promise((done) => { release = done; });
    await page.route('**/*.wasm', (route) => released.then(() => route.continue()));
    await page.goto(new URL('./', page.url()).href, { waitUntil: 'commit' });
    await expect(page.locator('.course').first()).toBeVisible();
    const before = await boxes(page.locator('#first-frame .disc:visible'));
    release();
    await expect(page.locator('#first-frame')).toHaveCount(0);
    await expect(all(page, '.disc')).toHaveCount(5);
    const after = await boxes(all(page, '.disc'));
    const shifts = after.flatMap((box, i) => ['left', 'top', 'right', 'bottom'].map((edge) => Math.abs(box[edge] - before[i][edge])));
    expect(Math.max(...shifts)).toBeLessThan(3);
  });
}

clockTest("the workbench's console has eight lines at 1366×650, also beside the inspector", { ...laptop, address: '?workbench' }, async (page) => {
  const lines = () => find(page, '.screen').evaluate((one) => one.clientHeight / Number.parseFloat(getComputedStyle(one).lineHeight));
  for (const [name, stageHeight] of [['etcdctl', 380], ['Inspector', 170]]) {
    await page.getByRole('button', { name, exact: true }).click();
    await expect.poll(lines).toBeGreaterThanOrEqual(8);
    await expect.poll(async () => (await find(page, '.stage').boundingBox()).height).toBeGreaterThan(stageHeight);
  }
});

// The timeline: its gestures and keys, steps of every kind, undo, branches.

import assert from 'node:assert/strict';

import { clock, leftOpen, newCluster, pause, play, roles, setSpeed, speeds, steps, untilLeader } from './quorum.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

leftOpen('left');

const sizes = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 390, height: 844, hasTouch: true, isMobile: true },
  { width: 800, height: 500 },
];

/** Lets the run go on, fast, until this moment, and pauses it. */
async function runUntil(page, seconds) {
  await setSpeed(page, speeds.fastest);
  await play(page);
  await page.waitForFunction(
    (until) => Number.parseFloat(document.querySelector('[data-testid=clock]').textContent) >= until, seconds);
  await pause(page);
}

async function area(page) {
  return page.locator('.tl-area').boundingBox();
}

/** Clicks the timeline at a share of its width. */
async function clickAt(page, share) {
  const box = await area(page);
  await page.mouse.click(box.x + box.width * share, box.y + box.height / 2);
}

async function told(page) {
  return page.getByTestId('time-told').textContent();
}

/** Where the playhead is on the picture, in pixels. */
async function playhead(page) {
  const [box, mark] = [await area(page), await page.locator('.tl-playhead').boundingBox()];
  return mark.x - box.x;
}

/**
 * Records when the program last set the clock. Between two frames of the program the clock stands still, while the
 * browser moves the playhead.
 */
async function noteTheClock(page) {
  await page.evaluate(() => {
    const note = () => { window.clockSet = performance.now(); };
    new MutationObserver(note).observe(document.querySelector('[data-testid=clock]'), { characterData: true, childList: true, subtree: true });
    note();
  });
}

/**
 * How far the playhead is from where it would be if it had moved at this speed since the clock was set, in seconds; and
 * the speed at which the browser moves it, or null if the program has meanwhile begun another movement.
 */
async function movement(page, speed) {
  return page.evaluate(async (speed) => {
    const mark = document.querySelector('.tl-playhead');
    const look = async () => {
      await new Promise((next) => requestAnimationFrame(next));
      const labels = [...document.querySelectorAll('.tl-axis span')].map((one) => [Number.parseFloat(one.style.left), Number.parseFloat(one.textContent)]);
      const [[x1, s1], [x2, s2]] = [labels[0], labels.at(-1)];
      const x = new DOMMatrix(getComputedStyle(mark).transform).e;
      const place = s1 + ((x - x1) * (s2 - s1)) / (x2 - x1);
      return { place, at: document.timeline.currentTime / 1000, animation: mark.getAnimations()[0] };
    };
    const first = await look();
    const clock = Number.parseFloat(document.querySelector('[data-testid=clock]').textContent);
    const apart = Math.abs(first.place - clock - (first.at - window.clockSet / 1000) * speed);
    await new Promise((next) => setTimeout(next, 50));
    const then = await look();
    const same = first.animation && first.animation === then.animation;
    return { apart, moves: same ? (then.place - first.place) / (then.at - first.at) : null };
  }, speed);
}

pageTest('the browser moves the playhead to where the clock is, whatever the speed does', {}, async (page) => {
  const agree = async (speed) => {
    let seen;
    // A busy machine draws some frames of the program late. The movement that it begins with them is right all the same.
    for (let i = 0; i < 100; i++) {
      seen = await movement(page, speed);
      if (seen.apart < 0.5 * speed && Math.abs(seen.moves / speed - 1) < 0.05) {
        return;
      }
    }
    assert.fail(`at ${speed}: ${JSON.stringify(seen)}`);
  };
  await noteTheClock(page);
  await setSpeed(page, speeds.fiftieth);
  await agree(1 / 50);
  await setSpeed(page, speeds.real);
  await agree(1);
  await setSpeed(page, speeds.twentieth);
  await agree(1 / 20);
  await pause(page);
  const { apart } = await movement(page, 0);
  assert.ok(apart < 0.01, `apart by ${apart} s`);
  await play(page);
  await agree(1 / 20);
});

for (const size of sizes) {
  pageTest(`the timeline is there at ${size.width}×${size.height}: drag to seek`, { soak: size.width !== 390, ...size, look: accessibleInBothThemes }, async (page) => {
    await runUntil(page, 2);
    const end = await clock(page);
    const box = await area(page);
    assert.ok(box.width > 200, `${box.width} pixels wide`);
    assert.ok(box.y + box.height <= size.height, 'it is in the window');
    const y = box.y + box.height / 2;
    await page.mouse.move(box.x + box.width * 0.5, y);
    await page.mouse.down();
    const first = await clock(page);
    await page.mouse.move(box.x + box.width * 0.2, y, { steps: 8 });
    const second = await clock(page);
    await page.mouse.up();
    assert.ok(second < first && first < end, `${second} < ${first} < ${end}`);
    assert.ok(Math.abs((await playhead(page)) - box.width * 0.2) < 8);
    await page.mouse.move(box.x, 10);
    assert.equal(await clock(page), second, 'a pointer that is up seeks no more');
  });
}

pageTest('a finger drags the timeline', { width: 390, height: 844, hasTouch: true, isMobile: true }, async (page) => {
  await runUntil(page, 2);
  const box = await area(page);
  const touch = await page.context().newCDPSession(page);
  const at = (share) => [{ x: box.x + box.width * share, y: box.y + box.height / 2 }];
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0.6) });
  const first = await clock(page);
  for (const share of [0.5, 0.4, 0.3]) {
    await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(share) });
  }
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await page.waitForFunction(
    (from) => Number.parseFloat(document.querySelector('[data-testid=clock]').textContent) < from, first);
});

pageTest('two fingers zoom', { width: 390, height: 844, hasTouch: true, isMobile: true }, async (page) => {
  await runUntil(page, 2);
  const box = await area(page);
  const touch = await page.context().newCDPSession(page);
  const at = (...shares) => shares.map((share, id) => ({ x: box.x + box.width * share, y: box.y + box.height / 2, id }));
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0.45) });
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0.45, 0.55) });
  assert.deepEqual(await area(page), box, 'the timeline stays under the fingers');
  const before = await page.locator('.tl-elected').getAttribute('d');
  const time = await clock(page);
  await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(0.2, 0.8) });
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await page.waitForFunction(
    (old) => document.querySelector('.tl-elected')?.getAttribute('d') !== old, before);
  assert.equal(await clock(page), time, 'zooming does not seek');
});

pageTest('the wheel zooms around the pointer, and the page stays where it is', {}, async (page) => {
  await runUntil(page, 3);
  const labels = () => page.locator('.tl-axis span').allTextContents();
  const before = await labels();
  const box = await area(page);
  await page.mouse.move(box.x + 300, box.y + 20);
  for (let i = 0; i < 6; i++) await page.mouse.wheel(0, -100);
  await page.waitForFunction((old) => document.querySelector('.tl-axis').textContent !== old, before.join(''));
  assert.equal(await page.evaluate(() => scrollY), 0);
  await page.getByRole('button', { name: 'Show the whole run' }).click();
  assert.deepEqual(await labels(), before);
});

pageTest('what lies under the pointer is named, and a click goes there', {}, async (page) => {
  await untilLeader(page);
  await pause(page);
  const [box, tick] = [await area(page), await page.locator('.tl-elected').boundingBox()];
  await page.mouse.move(tick.x + 2, box.y + 10);
  await page.getByTestId('time-tip').waitFor();
  assert.match(await page.getByTestId('time-tip').textContent(), /infra\d is elected leader of term \d/);
  await page.mouse.click(tick.x + 2, box.y + 10);
  assert.match(await page.getByRole('slider', { name: 'Playhead' }).getAttribute('aria-valuetext'), /elected leader/);
  await page.mouse.move(10, 10);
  assert.equal(await page.getByTestId('time-tip').count(), 0);
});

pageTest('the playhead is a slider for screen readers and keys', {}, async (page) => {
  await runUntil(page, 2);
  const slider = page.getByRole('slider', { name: 'Playhead' });
  await slider.focus();
  const [now, end] = [await slider.getAttribute('aria-valuenow'), await slider.getAttribute('aria-valuemax')];
  assert.equal(now, end);
  await page.keyboard.press('PageUp');
  assert.ok(Number(await slider.getAttribute('aria-valuenow')) < Number(now));
  await page.keyboard.press('Home');
  assert.equal(await slider.getAttribute('aria-valuenow'), '0');
  assert.equal(await steps(page), 0);
  await page.keyboard.press('End');
  assert.equal(await slider.getAttribute('aria-valuenow'), end);
  await page.getByText('live', { exact: true }).waitFor();
});

pageTest('acting in the past opens a branch: switch, rename, compare, delete', {}, async (page) => {
  await runUntil(page, 3);
  const end = await clock(page);
  await clickAt(page, 0.5);
  await page.getByRole('button', { name: 'rewound' }).waitFor();
  await page.keyboard.press('1');
  await page.keyboard.press('c');
  assert.match(await told(page), /Created branch 2/);
  const branches = page.locator('.tl-branch');
  assert.equal(await branches.count(), 2);
  await branches.first().click();
  assert.notEqual((await roles(page))[0], 'crashed');
  await page.keyboard.press('End');
  assert.equal(await clock(page), end);
  await branches.last().click();
  assert.equal((await roles(page))[0], 'crashed');

  await page.getByRole('button', { name: 'Branches (2)' }).click();
  const panel = page.getByRole('region', { name: 'Branches' });
  await panel.getByLabel('Name of branch 2').fill('without infra1');
  await panel.getByLabel('Name of branch 2').press('Enter');
  await panel.getByLabel('Name of without infra1').waitFor();
  for (const isCrashed of [false, true]) {
    await panel.getByRole('button', { name: 'Switch to branch', exact: true }).click();
    await page.keyboard.press('End');
    assert.equal((await roles(page))[0] === 'crashed', isCrashed, 'it goes to the other branch');
  }
  await panel.getByRole('button', { name: 'Compare' }).click();
  const compared = await page.getByTestId('compared').textContent();
  assert.match(compared, /without infra1: infra1 crashed/);
  assert.match(compared, /infra1, process: crashed in without infra1 but running in main/);
  await panel.getByRole('button', { name: 'Delete…' }).click();
  await panel.getByRole('button', { name: 'Keep' }).click();
  assert.equal(await panel.locator('[data-branch]').count(), 2);
  await panel.getByRole('button', { name: 'Delete…' }).click();
  await panel.getByRole('button', { name: 'Delete', exact: true }).click();
  assert.equal(await panel.locator('[data-branch]').count(), 0);
  assert.equal(await branches.count(), 0);
  await page.keyboard.press('Escape');
  assert.equal(await panel.count(), 0);
});

pageTest('the name of a branch can be typed while the run plays', {}, async (page) => {
  await runUntil(page, 1);
  await clickAt(page, 0.5);
  await page.keyboard.press('1');
  await page.keyboard.press('c');
  await play(page);
  await page.getByRole('button', { name: 'Branches (2)' }).click();
  const panel = page.getByRole('region', { name: 'Branches' });
  const name = panel.getByLabel('Name of branch 2');
  await name.fill('without infra1');
  await page.waitForFunction(
    (until) => Number.parseFloat(document.querySelector('[data-testid=clock]').textContent) >= until, (await clock(page)) + 1);
  assert.equal(await name.inputValue(), 'without infra1');
  await name.press('Enter');
  await panel.getByLabel('Name of without infra1').waitFor();
});

pageTest('crashes, cuts and restarts are drawn, and a long run keeps the picture small', { soak: true }, async (page) => {
  await newCluster(page, 9, 3);
  await runUntil(page, 1);
  await page.keyboard.press('4');
  for (let i = 0; i < 6; i++) {
    await page.keyboard.press('c');
    await runUntil(page, (await clock(page)) + 0.3);
  }
  assert.ok(await page.locator('.tl-crash').count());
  assert.ok(await page.locator('.tl-restart').count());
  await page.getByRole('button', { name: 'Partition the network' }).click();
  await runUntil(page, (await clock(page)) + 0.5);
  assert.ok(await page.locator('.tl-cut').count());
  const elements = await page.locator('.timeline *').count();
  assert.ok(elements < 120, `${elements} elements`);
});

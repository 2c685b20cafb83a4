// Accessibility: what axe finds in some states of the page; large text, right to left, touch, reduced motion, screen
// readers. (Every other browser test ends with a check by axe, too: support.mjs.)

import assert from 'node:assert/strict';

import { languages } from './content.mjs';
import {
  act, cut, frames, leftOpen, member, openFaults, pause, send, setSpeed, speeds, until, untilAnswered, untilLeader,
} from './quorum.mjs';
import { accessible, pageTest } from './support.mjs';

leftOpen('left', 'log', 'inspector');

const sizes = [[1440, 900], [1024, 768], [390, 844], [800, 500]].map(([width, height]) => ({ width, height }));

pageTest('axe finds nothing while messages are lost, commands fail and walls stand', { soak: true }, async (page) => {
  const leader = await untilLeader(page);
  await setSpeed(page, speeds.real);
  await send(page, 'put', 'a', '1', leader);
  await untilAnswered(page);
  await pause(page);
  await cut(page, [1, 2]);
  await member(page, 3).click();
  await openFaults(page);
  await accessible(page);
  await page.keyboard.press('s');
  await accessible(page);
  await page.keyboard.press('/');
  await page.keyboard.type('etcdctl put');
  await page.keyboard.press('Enter');
  await accessible(page);
});

/** Texts that are cut off, with the part that they are in. */
function cutOff(page) {
  return page.evaluate(() => {
    const found = [];
    for (const element of document.querySelectorAll('button, label, h1, h2, h3, legend, summary, p, dt, dd, .vital, output, select')) {
      const box = element.getBoundingClientRect();
      const style = getComputedStyle(element);
      if (box.width < 2 || box.height < 2 || style.visibility === 'hidden' || element.closest('.visually-hidden, .share-text')) continue;
      const name = `${element.tagName} ${element.id || element.className} “${element.textContent.trim().slice(0, 40)}”`;
      const ends = style.textOverflow === 'ellipsis' || style.display === 'inline';
      if (element.tagName === 'SELECT') {
        const words = document.createElement('span');
        words.textContent = element.selectedOptions[0].textContent;
        Object.assign(words.style, { position: 'absolute', font: style.font });
        document.body.append(words);
        const { width } = words.getBoundingClientRect();
        words.remove();
        // There is an arrow beside the text.
        // An invisible menu lies over a label that shows the choice.
        if (style.opacity !== '0' && element.clientWidth - parseFloat(style.paddingLeft) - 12 < width) found.push(`${name} hides what is chosen`);
      }
      if (!ends && element.scrollWidth > element.clientWidth + 1) found.push(`${name} is cut off`);
      let around = element.parentElement;
      const scrolls = (one) => ['auto', 'scroll'].includes(getComputedStyle(one).overflowY);
      while (around !== document.body && !scrolls(around)) around = around.parentElement;
      const reachable = around !== document.body || (box.right <= innerWidth + 1 && box.bottom <= innerHeight + 1);
      if (!reachable) found.push(`${name} leaves the page`);
    }
    return found;
  });
}

/** Which controls lie over others, or leave the window. What is scrolled away in a part of the page does neither. */
function overlaps(page) {
  return page.evaluate(() => {
    // The visible part of an element, where its surroundings scroll.
    const seen = (element) => {
      let { left, right, top, bottom } = element.getBoundingClientRect();
      for (let around = element.parentElement; around !== document.body; around = around.parentElement) {
        if (getComputedStyle(around).overflow === 'visible' || around.matches('.page')) continue;
        const edge = around.getBoundingClientRect();
        [left, right] = [Math.max(left, edge.left), Math.min(right, edge.right)];
        [top, bottom] = [Math.max(top, edge.top), Math.min(bottom, edge.bottom)];
      }
      return { left, right, top, bottom };
    };
    const inSight = (element) => {
      const { left, right, top, bottom } = seen(element);
      return right > left + 2 && bottom > top + 2 && element.checkVisibility() && !element.closest('.stage > svg, .tl-branches')
        && getComputedStyle(element).display !== 'inline'; // Words around which others flow.
    };
    // Whether an element is in a row that scrolls sideways.
    const rolls = (element) => element && ((getComputedStyle(element).overflowX === 'auto' && element.scrollWidth > element.clientWidth) || rolls(element.parentElement));
    const controls = 'button:not(.define), input, select, .vital, .say p[data-testid], h1, .clock b, .tl-area';
    const shown = [...document.querySelectorAll(controls)].filter(inSight);
    const found = [];
    for (const [i, a] of shown.entries()) {
      for (const b of shown.slice(i + 1)) {
        if (a.contains(b) || b.contains(a)) continue;
        const [x, y] = [seen(a), seen(b)];
        const width = Math.min(x.right, y.right) - Math.max(x.left, y.left);
        const height = Math.min(x.bottom, y.bottom) - Math.max(x.top, y.top);
        if (width > 1 && height > 1) found.push(`${a.id || a.className}/${a.textContent.slice(0, 20)} and ${b.id || b.className}/${b.textContent.slice(0, 20)}`);
      }
      const box = a.getBoundingClientRect();
      if ((box.left < -1 || box.right > innerWidth + 1) && !rolls(a)) found.push(`${a.id || a.className} leaves the window`);
    }
    return found;
  });
}

for (const size of sizes) {
  for (const { tag: locale } of languages) {
    pageTest(`from right to left, and with letters of twice the size, everything is in its place, ${size.width}×${size.height} ${locale}`, { soak: size.width !== 390 || locale !== 'en', ...size, locale }, async (page) => {
      await untilLeader(page);
      await pause(page);
      assert.deepEqual(await overlaps(page), [], 'from left to right');
      await page.evaluate(() => { document.documentElement.dir = 'rtl'; });
      await frames(page, 3); // Parts that follow their size have been drawn again.
      assert.deepEqual(await overlaps(page), [], 'from right to left');
      const log = await page.locator('.logs .scroller').evaluate((one) => getComputedStyle(one).direction);
      assert.equal(log, 'ltr', 'indexes go up to the right');
      await page.evaluate(() => {
        document.documentElement.dir = 'ltr';
        document.documentElement.style.fontSize = '200%';
      });
      await frames(page, 3);
      assert.deepEqual(await cutOff(page), []);
      assert.deepEqual(await overlaps(page), []);
      // The stage has room, and nothing lies over a member; the sentence and the button that plays are in sight.
      const { height } = await page.locator('.stage > .foreground').boundingBox();
      assert.ok(height > 150, `the stage has ${height} pixels`);
      const covered = await page.locator('.member .disc, [data-testid=sentence], .play-button').evaluateAll((all) => all.filter((one) => {
        const { left, right, top, bottom } = one.getClientRects()[0];
        const there = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
        return !there?.closest('.member, .member-text, .flights, .say, .play-button');
      }).map((one) => one.parentElement.textContent));
      assert.deepEqual(covered, []);
    });
  }
}

pageTest('zoomed to 200 % nothing is cut off', { width: 720, height: 450, deviceScaleFactor: 2 }, async (page) => {
  await untilLeader(page);
  await pause(page);
  assert.deepEqual(await cutOff(page), []);
});

for (const size of sizes) {
  pageTest(`a finger finds every control: 40 px, ${size.width}×${size.height}`, { soak: size.width !== 390, ...size, hasTouch: true, isMobile: true }, async (page) => {
    await untilLeader(page);
    await pause(page);
    const small = await page.evaluate(() => {
      const found = [];
      for (const element of document.querySelectorAll('button, select, input, summary, a[href]')) {
        const box = element.getBoundingClientRect();
        const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
        const there = (px, py) => {
          const hit = document.elementFromPoint(px, py);
          return hit && (element.contains(hit) || hit.closest('label')?.control === element);
        };
        if (box.width < 2 || !there(x, y)) continue; // Not in sight.
        const enough = (box.height >= 40 || (there(x, y - 19) && there(x, y + 19))) && (box.width >= 40 || (there(x - 19, y) && there(x + 19, y)));
        if (!enough) found.push(`${element.id || element.className || element.tagName} “${element.textContent.slice(0, 20)}” ${Math.round(box.width)}×${Math.round(box.height)}`);
      }
      return found;
    });
    assert.deepEqual(small, []);
  });
}

pageTest('on a phone the actions leave the stage free', { width: 390, height: 844, hasTouch: true, isMobile: true }, async (page) => {
  await untilLeader(page);
  await pause(page);
  await member(page, 3).tap();
  // The sheet, which would cover the stage, opens by its own button.
  assert.equal(await page.locator('#sheet-member').isVisible(), false);
  const bar = await page.locator('.detail-card').boundingBox();
  const stage = await page.locator('.stage > .foreground').boundingBox();
  assert.ok(bar.y >= stage.y + stage.height - 1, 'it is below the stage');
  assert.ok(bar.x >= 0 && bar.x + bar.width <= 390);
  await page.locator('.detail-card').getByRole('button', { name: 'Crash' }).tap();
  assert.equal(await member(page, 3).getAttribute('data-role'), 'crashed');
});

pageTest('who wants less motion sees messages stand half way, and everything else as it is', { soak: true, reducedMotion: 'reduce' }, async (page) => {
  await untilLeader(page);
  await setSpeed(page, speeds.slowest);
  // The position of a message in two frames, between which it would normally move.
  const [before, after] = await page.evaluate(() => new Promise((done) => {
    const seen = new Map();
    const look = (now) => {
      for (const flight of document.querySelectorAll('[data-flight]')) {
        const { transform } = getComputedStyle(flight.querySelector('svg'));
        const first = seen.get(flight.dataset.flight) ?? { now, transform };
        seen.set(flight.dataset.flight, first);
        if (now - first.now > 100) done([first.transform, transform]);
      }
      requestAnimationFrame(look);
    };
    look(performance.now());
  }));
  assert.match(before, /^matrix/);
  assert.equal(after, before, 'it does not fly');
});

pageTest('a screen reader hears what happens, not more often than it can speak, and each step at once', { soak: true }, async (page) => {
  const heard = page.locator('.say [aria-live=polite]');
  await page.evaluate(() => {
    window.heard = [];
    new MutationObserver(() => window.heard.push(performance.now()))
      .observe(document.querySelector('.say [aria-live]'), { childList: true, characterData: true, subtree: true });
  });
  await until(page, () => window.heard.length >= 2);
  const [first, second] = await page.evaluate(() => window.heard);
  assert.ok(second - first > 2_000, `two sentences in ${second - first} ms`);
  await pause(page);
  await page.keyboard.press('c');
  await until(page, () => document.querySelector('.say [aria-live]').textContent === document.querySelector('[data-testid=sentence]').textContent);
});

pageTest('the stage is a described picture whose members are buttons', {}, async (page) => {
  const leader = await untilLeader(page);
  await pause(page);
  await page.getByRole('group', { name: /^Cluster: 5 members, infra\d is the leader of term \d/ }).waitFor();
  const stage = page.getByRole('group', { name: /^Cluster: 5 members/ });
  assert.equal(await stage.getByRole('button', { name: /^infra\d, (follower|leader)/ }).count(), 5);
  await stage.getByRole('button', { name: new RegExp(`^infra${leader}, leader`) }).click();
  await act(page, 'Crash');
  await stage.getByRole('button', { name: new RegExp(`^infra${leader}, crashed`) }).waitFor();
});

pageTest('axe judges the contrast at the end of a fade', { address: '?poster', look: () => {} }, async (page) => {
  const fading = (color) => page.setContent(`<html lang="en"><title>A fade</title>
    <style>@keyframes fade { from { opacity: 0.1 } } p { animation: fade 1000s; color: ${color} }</style>
    <main><h1>A fade</h1><p class="${color}">Some text</p></main>`);
  await page.goto('about:blank');
  await fading('black');
  await accessible(page);
  await fading('silver');
  await assert.rejects(accessible(page), /color-contrast/);
});

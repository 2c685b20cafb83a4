// The preview of a lesson: its buttons work before the program has come, and the program does what was pressed.

import assert from 'node:assert/strict';
import { readFile, readdir } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';

import { isThere } from '../../scripts/browser.mjs';
import { course } from '../../scripts/course.mjs';
import { root } from '../../scripts/tools.mjs';
import { accessibleInBothThemes, pageTest } from './support.mjs';

/** A page that loads no program. */
const address = '?poster';
const phone = { width: 390, height: 664, hasTouch: true };

/** Withholds the program from a page until the function that it returns is called. */
async function withhold(page) {
  let go;
  const held = new Promise((done) => { go = done; });
  await page.unroute('**/*.wasm');
  await page.route('**/*.wasm', (route) => held.then(() => route.continue()));
  return go;
}

/** Opens the preview of a lesson. Returns a function that lets the program come, and waits until it has taken over. */
async function preview(page, lesson) {
  const go = await withhold(page);
  await page.goto(new URL(`?lesson=${lesson}`, page.url()).href);
  await page.locator('#foreshadow .forward').waitFor();
  return async () => {
    go();
    await isThere(page);
  };
}

/** Opens a page with the lesson in a frame. If it `calls`, it does so late, and keeps what it is told in `told`. */
async function framed(page, lesson, calls) {
  const go = await withhold(page);
  const script = `window.told = [];
    onmessage = ({ source, data }) => data.event === 'ready'
      ? setTimeout(() => source.postMessage({ quorum: 1, id: 0, method: 'connect' }, '*'), ${calls})
      : /^(step|answer|end)$/.test(data.event) && told.push(\`\${data.event} \${data.step ?? data.right}\`);`;
  await page.route('**/host.html', (route) => route.fulfill({
    contentType: 'text/html',
    body: `<!doctype html><html lang="en"><title>Host</title><script>${calls ? script : ''}</script>
      <main><h1>A course</h1><iframe title="Quorum" width="900" height="600" src="./?lesson=${lesson}"></iframe></main>`,
  }));
  await page.goto(new URL('host.html', page.url()).href);
  return [page.frameLocator('iframe'), go];
}

const button = (page, name) => page.locator('#foreshadow').getByRole('button', { name });
const heading = (page) => page.locator('.lesson-text h1').textContent();
const note = (page) => page.locator('#foreshadow .lesson-say').innerText();
const focused = (page) => page.evaluate(() => document.activeElement.id || document.activeElement.textContent);
const progress = (page) => page.evaluate(() => localStorage.getItem('quorum.lessons'));

/** The words and the buttons, with their places across the page; and the whole place of the buttons. */
const looks = (page, where) => page.evaluate(async (where) => {
  // The button learns in the next frame whether the answers are in sight.
  for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
  const all = (selector) => [...document.querySelector(where).querySelectorAll(selector)];
  const place = (one) => ['x', 'y', 'width', 'height'].map((side) => Math.round(one.getBoundingClientRect()[side]));
  const words = all('.lesson-text > :is(h1, p, .list, table), .lesson-question > p, .choice');
  return {
    step: all('.lesson-at')[0].firstChild.textContent,
    words: words.map((one) => [one.textContent.replace(/\s+/g, ' '), place(one)[0]]),
    buttons: all('.lesson-foot button').map((one) => [one.textContent, one.disabled, one.matches('.primary'), ...place(one)]),
  };
}, where);

pageTest('Next and an answer work before the program, which plays the answer and never shows the first step', { address, ...phone }, async (page) => {
  const arrive = await preview(page, 'leader-crashes');
  assert.ok(await button(page, 'Back').isDisabled());
  await button(page, 'Next').tap();
  assert.equal(await heading(page), 'What if it crashes?');
  await button(page, 'lowest number').tap();
  assert.match(await page.locator('.chosen').textContent(), /^CYour guessThe member/);
  assert.match(await note(page), /^The cluster is on its way, and will play this/);
  assert.equal(await page.locator('[data-right], .choice-reply').count(), 0);
  // Only the run knows what comes now.
  await button(page, 'Skip').tap({ force: true });
  assert.equal(await heading(page), 'What if it crashes?');
  await page.evaluate(() => {
    window.seen = new Set();
    const look = () => {
      const text = document.elementFromPoint(100, 500).closest('.lesson-text');
      seen.add(`${text?.querySelector('h1').textContent} ${text?.querySelector('.chosen .letter')?.textContent}`);
    };
    new MutationObserver(() => requestAnimationFrame(look)).observe(document.body, { childList: true, subtree: true });
  });
  await arrive();
  assert.deepEqual(await page.evaluate(() => [...seen]), ['What if it crashes? C']);
  assert.equal(await page.locator('#app .chosen .letter').textContent(), 'C');
  assert.deepEqual([await progress(page), await focused(page)], ['leader-crashes:2', 'lesson-next']);
});

pageTest('keys work in the preview, none is done twice, and the focus stays on its answer', { soak: true, address }, async (page) => {
  const arrive = await preview(page, 'leader-crashes');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  assert.match(await page.locator('#foreshadow [aria-live]').textContent(), /What if it crashes\?/);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  const before = await looks(page, '#foreshadow');
  await page.evaluate(() => {
    window.replayed = [];
    addEventListener('keydown', ({ key, isTrusted }) => isTrusted || replayed.push(key));
  });
  await page.keyboard.press(']');
  await arrive();
  assert.deepEqual(await looks(page, '#app'), before);
  assert.equal(await focused(page), 'BThe others elect a new leader.');
  assert.deepEqual(await page.evaluate(() => replayed), [']']);
});

pageTest('the page around a frame hears of each press, and of the first answer first', { address }, async (page) => {
  const [frame, go] = await framed(page, 'leader-crashes&alone=marked', 700);
  await button(frame, 'Next').click();
  await frame.getByText('Your first answer counts.').first().waitFor();
  for (const name of ['lowest number', 'Back', 'elect a new']) await button(frame, name).click();
  go();
  await isThere(frame);
  await page.waitForFunction(() => told.length >= 4);
  assert.deepEqual(await page.evaluate(() => told), ['step 1', 'step 2', 'answer false', 'answer true']);
});

pageTest('the preview begins at the step of the address, or where the learner has left', { address }, async (page) => {
  await page.route('**/*.wasm', () => {});
  for (const [kept, query, expected] of [
    ['keys:2 leader-crashes:3', '', 'Your turn'],
    ['leader-crashes:3', '&step=2&lang=pt', 'E se ele cair?'],
    ['leader-crashes:done', '&step=0', 'One member leads'],
    ['', '&step=4', 'What you know now'],
  ]) {
    await page.evaluate((kept) => localStorage.setItem('quorum.lessons', kept), kept);
    await page.goto(new URL(`?lesson=leader-crashes${query}`, page.url()).href);
    assert.equal(await heading(page), expected);
  }
  page.problems.length = 0; // The program is kept away.
});

pageTest('a button that is down when the program comes is pressed once', { soak: true, address }, async (page) => {
  const go = await withhold(page);
  await page.goto(new URL('?lesson=leader-crashes', page.url()).href);
  await button(page, 'Next').hover();
  await page.evaluate(() => {
    // The preview waits for five seconds, which a slow machine may need.
    const wait = setTimeout;
    window.setTimeout = (act, ms) => wait(act, ms === 5_000 ? 120_000 : ms);
  });
  await page.mouse.down();
  go();
  await page.locator('#app .member').first().waitFor();
  await page.keyboard.press('?');
  await page.mouse.up();
  await isThere(page);
  assert.equal(await heading(page), 'What if it crashes?');
  // A second ? would have closed it.
  await page.locator('dialog.help').waitFor();
});

pageTest('a story waits for the program, and Skip leads past it', { soak: true, address }, async (page) => {
  const arrive = await preview(page, 'questions/all-members');
  await button(page, 'Next').click();
  assert.equal(await heading(page), 'The leader');
  assert.match(await note(page), /will play this/);
  await button(page, 'Skip').click();
  assert.deepEqual([await heading(page), await note(page)], ['A majority', '']);
  await button(page, 'Next').click();
  await page.evaluate(() => new MutationObserver(() => {
    if (document.querySelector('#lesson-next[data-plays=true]')) window.played = document.querySelector('#lesson-words').textContent;
  }).observe(document.getElementById('app'), { attributes: true, subtree: true }));
  await arrive();
  assert.equal(await page.evaluate(() => window.played), 'A majority');
});

pageTest('Answers leads to the answers, and a last question can be skipped to the end', { soak: true, address, width: 320, height: 480 }, async (page) => {
  const arrive = await preview(page, 'split-network&step=5');
  await button(page, 'Answers').click();
  await button(page, 'Skip').click();
  assert.equal(await heading(page), 'What you know now');
  assert.match(await note(page), /on its way/);
  // The program has then seen that the answers are below the edge.
  await page.evaluate(() => {
    const { click } = HTMLElement.prototype;
    HTMLElement.prototype.click = async function late() {
      for (let i = 0; i < 4; i++) await new Promise(requestAnimationFrame);
      click.call(this);
    };
  });
  await arrive();
  await page.locator('#app .known').waitFor();
  assert.equal(await progress(page), 'split-network:done');
});

pageTest('after a reload the preview goes on where the program was, whatever another tab does', { soak: true, address: '?lesson=keys' }, async (page) => {
  await page.locator('#lesson-next').click();
  await page.getByRole('heading', { name: 'What belongs here?' }).waitFor();
  const arrive = await preview(page, 'keys');
  await button(page, 'The customers').click();
  await page.evaluate(() => localStorage.setItem('quorum.lessons', 'keys:3'));
  await arrive();
  assert.match(await page.locator('#app .chosen').textContent(), /The customers/);
});

pageTest('the text stays scrolled to where it is read', { soak: true, address, width: 320, height: 480 }, async (page) => {
  const arrive = await preview(page, 'keys');
  await page.locator('.lesson-text').evaluate((text) => text.scrollTo(0, 50));
  await arrive();
  assert.equal(await page.locator('.lesson-text').evaluate((text) => text.scrollTop), 50);
});

pageTest('presses are not done in another lesson that the page around has asked for', { soak: true, address }, async (page) => {
  const [frame, go] = await framed(page, 'leader-crashes&alone=marked');
  await button(frame, 'Next').click();
  await page.evaluate(() => addEventListener('message', ({ source, data }) => {
    if (data.event === 'ready') source.postMessage({ quorum: 1, id: 1, method: 'load', argument: 'keys' }, '*');
  }));
  await page.frames()[1].evaluate(() => {
    window.clicked = 0;
    document.getElementById('app').addEventListener('click', () => clicked++, true);
  });
  go();
  await frame.getByRole('heading', { name: 'Kubernetes writes things down' }).waitFor();
  await isThere(frame);
  assert.equal(await page.frames()[1].evaluate(() => clicked), 0);
});

pageTest('a decision is made before the program, in Portuguese', { soak: true, address, ...phone }, async (page) => {
  const arrive = await preview(page, 'you-are-infra3&lang=pt');
  await page.locator('.choice').first().tap();
  assert.equal(await page.locator('.guess').textContent(), 'Você decidiu');
  assert.match(await note(page), /^O cluster está a caminho/);
  await accessibleInBothThemes(page);
  await arrive();
  assert.equal(await page.locator('#app .guess').first().textContent(), 'Você decidiu');
});

pageTest('a puzzle says that it needs the cluster, and that this could not be loaded', { soak: true, address, ...phone }, async (page) => {
  let fail;
  const failed = new Promise((done) => { fail = done; });
  await page.route('**/*.wasm', (route) => failed.then(() => route.abort()));
  await page.goto(new URL('?lesson=no-way', page.url()).href);
  assert.equal(await note(page), 'This needs the cluster, which is on its way.');
  fail();
  await page.getByRole('alert').filter({ hasText: 'could not be loaded' }).waitFor();
  assert.equal(await note(page), 'This needs the cluster, which could not be loaded.');
  const [bar, below] = await Promise.all(['[role=alert]', '#foreshadow .page'].map((one) => page.locator(one).boundingBox()));
  assert.ok(bar.y + bar.height <= below.y, 'the message covers nothing of the lesson');
  await button(page, 'Skip').tap();
  await page.locator('.choice').first().waitFor();
  page.problems.length = 0; // The request that failed is what is tested.
});

pageTest('a poster leads to the preview, in a page that never calls', { soak: true, address }, async (page) => {
  const [frame, go] = await framed(page, 'leader-crashes&poster');
  await frame.locator('#poster').press('Enter');
  await button(frame, 'Next').waitFor();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  go();
  await isThere(frame);
  assert.match(await frame.locator(':focus').textContent(), /^ANothing can be written/);
});

pageTest('from the welcome page, Tab leads to the preview', { soak: true, address: '?' }, async (page) => {
  await withhold(page);
  await page.getByRole('link', { name: 'Start the first lesson' }).press('Enter');
  await button(page, 'Next').waitFor();
  await page.keyboard.press('Tab');
  assert.equal(await focused(page), 'Next');
});

pageTest('the single file does what was pressed before its program has started', { soak: true, address }, async (page) => {
  await page.addInitScript(() => {
    const { compileStreaming } = WebAssembly;
    const held = new Promise((done) => { window.go = done; });
    WebAssembly.compileStreaming = (source) => held.then(() => compileStreaming(source));
  });
  await page.goto(`${pathToFileURL(`${root}/dist/quorum.html`)}?lesson=leader-crashes`);
  for (const name of ['Next', 'lowest number']) await button(page, name).click();
  await page.evaluate(() => go());
  await isThere(page);
  assert.equal(await page.locator('#app .chosen .letter').textContent(), 'C');
});

/** One test for all lessons would exceed the timeout. */
const shards = [0, 1, 2, 3, 4, 5, 6, 7];
for (const [shard, lang, size] of shards.flatMap((shard) => [[shard, 'en', { width: 1280, height: 720 }], [shard, 'pt', phone]])) {
  pageTest(`each step of each lesson and question has the words and the buttons of the program: ${lang}, shard ${shard}`, { soak: true, address, ...size }, async (page) => {
    const lessons = (await course()).flatMap((group) => group.lessons.map(({ name }) => name));
    const questions = (await readdir(`${root}/questions`)).filter((name) => !name.includes('.')).map((name) => `questions/${name}`);
    for (const name of [...lessons, ...questions].filter((_, i) => i % shards.length === shard)) {
      const text = await readFile(`${root}/${lessons.includes(name) ? 'lessons/' : ''}${name}/en.md`, 'utf8');
      const count = text.match(/^## /gm).length;
      const arrive = await preview(page, `${name}&lang=${lang}&step=${count}`);
      // Back leads to the step before, where Next may play a story.
      const walk = async (where) => {
        const steps = [await looks(page, where)];
        while (steps.length < count) {
          await page.locator(`${where} .lesson-foot button`).first().dispatchEvent('click');
          steps.push(await looks(page, where));
        }
        return steps;
      };
      const before = await walk('#foreshadow');
      await arrive();
      assert.equal((await looks(page, '#app')).step, before.at(-1).step, name);
      await page.locator('.lesson-line .step').last().dispatchEvent('click');
      assert.deepEqual(before, await walk('#app'), name);
    }
  });
}

// One walk through the lessons and puzzles: each is played to its end, and at each stop the page is looked at as a person
// would, in windows of random sizes. See look.mjs.
//
// QUORUM_WALK=7 draws other windows, and QUORUM_WALK="7 20" looks at each stop in 20 of them.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { languages } from './content.mjs';
import { look, outOfView } from './look.mjs';
import { frames, skip } from './quorum.mjs';
import { accessible, pageTest } from './support.mjs';

const [seed, most = 2] = (process.env.QUORUM_WALK ?? '1').split(' ').map(Number);
const groups = JSON.parse(readFileSync(new URL('../../lessons/course.json', import.meta.url), 'utf8'));
const course = groups.flatMap(({ lessons }) => lessons);

/** Numbers from 0 to 1 that depend on a text alone. */
function chance(text) {
  let state = [...`${seed} ${text}`].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 2_147_483_647, 7);
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

/** A window from a small phone to a large screen. Some are frames in other pages, which have no top bar. */
function randomWindow(random) {
  const between = (from, to) => Math.round(from * (to / from) ** random());
  return { width: between(320, 2_560), height: between(400, 1_440), isFramed: random() < 0.3 };
}

/** Two laptops, a phone, and an iframe on it. In these windows, a student never scrolls to answer a question or to do a task. */
const commonWindows = [[1366, 680], [1280, 720], [390, 664], [390, 664, true]].map(([width, height, isFramed = false]) => ({ width, height, isFramed }));

class Walk {
  constructor(page, lesson, random) {
    Object.assign(this, { page, lesson, random, faults: [] });
  }

  async resize({ width, height, isFramed }) {
    // On a phone there are fingers, for which buttons are larger.
    this.cdp ??= await this.page.context().newCDPSession(this.page);
    await this.cdp.send('Emulation.setTouchEmulationEnabled', { enabled: width < 600 });
    await this.page.setViewportSize({ width, height });
    await this.page.evaluate((isFramed) => { document.documentElement.toggleAttribute('data-framed', isFramed); }, isFramed);
    // The page hears of its size, and then of what is in sight.
    await frames(this.page, 3);
  }

  /** Looks at the page in the window of this step and in others. `stands`: whether nothing moves. */
  async see(where, stands = false) {
    for (let more = 0; more < most; more += 1) {
      const size = more === 0 ? this.size : randomWindow(this.random);
      await this.resize(size);
      const found = await this.page.evaluate(look, stands);
      const { width, height, isFramed } = size;
      this.faults.push(...found.map((fault) => `${this.lesson}, ${where}, ${width}×${height}${isFramed ? ' in a frame' : ''}: ${fault}`));
    }
    await this.seeWithoutScrolling(where);
    // Before a decision a phone shows one log, and after it all of them.
    const room = await this.page.locator(this.decides ? '.lesson-picture' : '.stage, .logs-view, .figure-view').evaluate((stage) => stage.clientHeight);
    this.room ??= room;
    if (Math.abs(room - this.room) > 2) this.faults.push(`${this.lesson}, ${where}, ${this.size.width}×${this.size.height}: the picture was ${this.room} px high, and is ${room}`);
  }

  /** Checks in each of the common windows that the answers, the task and the feedback are in view. */
  async seeWithoutScrolling(where) {
    for (const size of commonWindows) {
      await this.resize(size);
      const found = await this.page.evaluate(outOfView);
      this.faults.push(...found.map((fault) => `${this.lesson}, ${where}, ${size.width}×${size.height}${size.isFramed ? ' in a frame' : ''}: ${fault}`));
    }
    await this.resize(this.size);
  }

  /** Presses a button without looking for it: whether it can be seen is another question. */
  press(selector, place = 0) {
    return this.page.locator(selector).nth(place).evaluate((button) => button.click());
  }

  async open(step) {
    await this.press('.lesson-line .step', step - 1);
    await this.page.getByTestId('lesson-step').getByText(new RegExp(`^\\D*${step}\\b`)).waitFor();
    (this.size = randomWindow(this.random), this.room = undefined);
    this.decides = await this.page.getByTestId('knows').count() > 0;
    await this.resize(this.size);
  }

  /** Answers, and goes on to where the run stops. */
  async answer(choice) {
    await this.press('button.choice', choice);
    await skip(this.page);
    await this.page.getByTestId('reply').waitFor();
    const marks = await this.page.locator('.choice[data-right=true], .consequence[data-harm=true]').count();
    assert.equal(marks, 1, 'the right answer is marked, or the wrong one has done harm');
  }

  /** Has the lesson do the task. It offers that to whoever has made no progress for a while. */
  async showMe() {
    const button = this.page.getByRole('button', { name: /^(Show me|Mostrar)$/ });
    const hint = this.page.getByRole('button', { name: /^(Hint|Dica)$/ });
    for (let tries = 0; !(await button.count()); tries += 1) {
      assert.ok(tries < 20, `${this.lesson} does not offer to do the task`);
      if (await hint.count()) await hint.evaluate((one) => one.click());
      else await this.page.evaluate(() => { window.passed += 21_000; });
      await frames(this.page, 10);
    }
    await this.seeWithoutScrolling('with its last hint');
    await button.evaluate((one) => one.click());
    await this.page.waitForFunction(() => {
      window.passed += 500;
      return document.querySelector('.seen');
    }, undefined, { polling: 30 });
    const missed = await this.page.locator('.goal:not([data-reached=true])').allTextContents();
    this.faults.push(...missed.map((goal) => `${this.lesson}: the lesson itself does not reach “${goal}”`));
  }
}

/** Takes a lesson to its end. */
async function take(page, lesson) {
  const walk = new Walk(page, lesson, chance(lesson));
  const go = async (step) => {
    await page.goto(new URL(`?lesson=${lesson}`, page.url()).href);
    await page.getByTestId('lesson-step').waitFor();
    await walk.open(step);
  };
  await go(1);
  const steps = await page.locator('.lesson-line .step').count();
  for (let step = 1; step <= steps; step += 1) {
    if (step > 1) await walk.open(step);
    await walk.see(`step ${step}`);
    const answers = await page.locator('button.choice').count();
    if (answers) {
      const choice = Math.floor(walk.random() * answers);
      await walk.answer(choice);
      await walk.see(`step ${step}, after answer ${choice + 1}`, true);
    } else if (await page.locator('.goal').count()) {
      await page.locator(':is(.stage, .logs-view, .states) .member').first().evaluate((member) => member.dispatchEvent(new MouseEvent('click', { bubbles: true })));
      await page.locator('.detail-card').waitFor();
      await walk.see(`step ${step}, with a member selected`);
      await walk.press('#close-card');
      if (await page.locator('.moves').count() && await page.locator('[data-press=network]').count()) {
        await page.keyboard.press('x');
        await page.locator('.sides-card').waitFor();
        await walk.see(`step ${step}, while choosing sides`);
        await walk.press('#close-card');
      }
      await walk.showMe();
      await walk.see(`step ${step}, when it is done`);
      // The clock of the page is ahead of that of its animations now.
      if (step < steps) await go(step + 1);
    }
  }
  // After a wrong decision, the button would lead back for ever.
  if (walk.decides) await walk.open(steps);
  await page.waitForFunction(() => {
    if (document.querySelector('.known')) return true;
    document.querySelector('#lesson-next').click();
    return false;
  }, undefined, { polling: 50 });
  walk.room = undefined;
  await walk.see('at its end');
  await accessible(page);
  assert.deepEqual(walk.faults, []);
}

/** The lessons that every change is tested with. */
const some = ['keys', 'majority-commit', 'leader-crashes'];

for (const [number, { code, tag: locale }] of languages.entries()) {
  for (const lesson of course) {
    const [soak, release] = [!some.includes(lesson), number !== course.indexOf(lesson) % 2];
    pageTest(`what the words speak of can be seen in any window: ${lesson} in ${code}`, { soak, release, address: '?lesson=keys', locale }, async (page) => {
      await page.addInitScript(() => {
        window.passed = 0;
        const now = performance.now.bind(performance);
        performance.now = () => now() + window.passed;
      });
      await take(page, lesson);
    });
  }
}

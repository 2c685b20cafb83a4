#!/usr/bin/env node
// Takes the pictures of docs/ from seeded runs of the built page (dist/), so that they never age.
//
//   scripts/pictures [FILTER]          builds the page first if it has changed
//   node scripts/pictures.mjs [FILTER]
//
// FILTER takes only the pictures whose file contains it. Every picture goes event by event from a scenario or a seed to
// its moment, so the same page gives the same picture.

import { mkdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

import { act, answers, cut, member, pause, send, step, stepUntil, vital, watch } from '../tests/browser/quorum.mjs';
import { console_, enter, openTab } from '../tests/browser/tabs.mjs';
import { launch, open } from './browser.mjs';
import { serve } from './static-server.mjs';

const docs = fileURLToPath(new URL('../docs', import.meta.url));

/** Opens a scenario, paused at the statement that begins with `line`. */
async function scenario(page, name, line) {
  await watch(page, name);
  await page.getByRole('button', { name: 'Show script' }).click();
  const lines = page.locator('.script [data-line]');
  await (line ? lines.filter({ has: page.locator('code', { hasText: line }) }).first() : lines.last()).getByRole('button').click();
  if (!line) await toTheEnd(page);
  await page.getByTestId('sentence').click();
}

async function toTheEnd(page) {
  while (await page.locator('#scenario-next').isEnabled()) await page.locator('#scenario-next').click();
}

/** Steps until the latest question has its answer. */
const untilAnswered = (page) => stepUntil(page, async () => (await answers(page)).at(-1)?.outcome !== 'pending', 3000);

/** Closes what stands beside the stage, so that a small picture is about one thing. */
async function alone(page) {
  if (await page.locator('#left').count()) await page.locator('#close-left').click();
}

/** Makes the console higher. */
async function higher(page) {
  await page.getByRole('separator', { name: 'Console height' }).focus();
  for (let i = 0; i < 12; i++) await page.keyboard.press('ArrowUp');
}

/** Draws a number on each part: its selector, and the number's position as fractions of the part's width and height. */
async function annotate(page, parts) {
  for (const [i, [selector, across, down]] of parts.entries()) {
    const { x, y, width, height } = await page.locator(selector).first().boundingBox();
    await page.evaluate(([number, left, top]) => {
      const badge = document.body.appendChild(Object.assign(document.createElement('b'), { textContent: number }));
      badge.style.cssText = `position:fixed;z-index:99;left:${left - 15}px;top:${top - 15}px;width:30px;border-radius:50%;`
        + 'background:#c2185b;color:#fff;font-size:18px;line-height:30px;text-align:center;box-shadow:0 0 0 2px #fff';
    }, [i + 1, x + across * width, y + down * height]);
  }
}

/** A stale read: a leader that was cut off answers it, since the rule that forbids that is switched off. */
async function staleRead(page) {
  await alone(page);
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.getByRole('textbox', { name: 'Members' }).fill('3');
  await page.getByRole('textbox', { name: 'Seed' }).fill('7');
  for (const group of ["Raft's rules", 'Elections']) await page.locator('.settings summary', { hasText: group }).click();
  await page.locator('[data-rule=read-fresh-round]').click();
  await page.getByRole('checkbox', { name: 'leader steps down without a quorum (check-quorum)' }).uncheck();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await pause(page);
  const leader = async () => Number((await vital(page, 'leader')).replace('infra', '')) || 0;
  await stepUntil(page, leader);
  const old = await leader();
  await send(page, 'put', 'name', 'joe', old);
  await untilAnswered(page);
  await cut(page, [old]);
  await member(page, old % 3 + 1).click();
  await page.keyboard.press('t');
  await stepUntil(page, async () => ![0, old].includes(await leader()));
  await send(page, 'put', 'name', 'ann', await leader());
  await untilAnswered(page);
  await send(page, 'get', 'name', undefined, old);
  await untilAnswered(page);
  await openTab(page, 'clients');
  await page.locator('.clients .sq-contradiction').first().waitFor({ state: 'attached' });
}

/** Somebody writes before the leader crashes, after it, and when there is another one. */
async function leaderCrashes(page) {
  await pause(page);
  const leader = async () => Number((await vital(page, 'leader')).replace('infra', '')) || 0;
  await stepUntil(page, leader);
  const old = await leader();
  const others = [1, 2, 3, 4, 5].filter((id) => id !== old);
  // A longer timeout has to run out, too.
  const longer = async () => {
    for (let i = 0; i < 700; i++) await page.keyboard.press('ArrowRight');
  };
  await longer();
  await send(page, 'put', 'name', 'joe', old);
  await untilAnswered(page);
  await member(page, old).click();
  await act(page, 'Crash');
  await stepUntil(page, async () => await page.locator('.member[data-role=candidate]').count() > 0);
  await send(page, 'put', 'name', 'ann', others[0]);
  await stepUntil(page, async () => ![0, old].includes(await leader()));
  await send(page, 'put', 'name', 'eve', others[1]);
  await untilAnswered(page);
  await longer();
}

/** The pictures: the file in docs/, the size of the window, the elements that are shown, and how to get there. */
const pictures = [
  {
    // docs/workbench.md describes the numbered parts.
    file: 'screenshot.png', width: 1440, height: 900, address: '?workbench&at=1.6&play=no', parts: [],
    async go(page) {
      await page.getByTestId('clock').getByText('1.600 s').waitFor();
      await send(page, 'put', 'name', 'joe', 3);
      await step(page, 0.3);
      await cut(page, [3, 4]);
      await send(page, 'put', 'name', 'ann', 3);
      await stepUntil(page, async () => !['', 'infra3'].includes(await page.locator('.vitals').getAttribute('data-leader') ?? ''), 3000);
      await send(page, 'put', 'name', 'eve', 1);
      await untilAnswered(page);
      await page.keyboard.press('Escape');
      await page.mouse.move(0, 0);
      await annotate(page, [
        ['.stage', 0.02, 0.2], ['[data-press=network]', 0.5, -0.35], ['.say', 0.03, 0.5], ['.vital.available', 0.5, 1.5], ['.logs', 0.94, 0.55],
        ['.write', 0.94, 0.6], ['.speed-menu', 0.5, 1.4], ['.tl-area', 0.3, 0.2], ['#new-cluster', 0.5, 1.5],
      ]);
    },
  },
  {
    // Figure 7, just after the election.
    file: 'pictures/logs.png', width: 1440, height: 780, parts: ['left'], of: ['.stagewrap', '.say'],
    async go(page) {
      await page.locator('.scenario[data-scenario=figure-7]').click();
      await page.locator('.logs-view').waitFor();
      await alone(page);
      for (let i = 0; i < 7; i++) await page.keyboard.press('ArrowRight');
      await page.mouse.move(0, 0);
    },
  },
  {
    // The manual of the script language: a script beside its run.
    file: 'pictures/script.png', width: 1280, height: 720, of: ['#left', '.stagewrap', '.say'],
    async go(page) {
      await scenario(page, 'leader-crash', 'wait until leader within');
      await stepUntil(page, async () => await page.locator('.member[data-role=candidate]').count() > 0);
      await stepUntil(page, async () => await page.locator('[data-flight]', { hasText: '✓' }).count() > 1);
    },
  },
  {
    // The console of etcdctl.
    file: 'pictures/console.png', width: 1024, height: 900, of: ['.console-dock'],
    async go(page) {
      await scenario(page, 'write-through-a-follower');
      await alone(page);
      await page.getByLabel('Speed', { exact: true }).selectOption('9');
      await page.locator('footer').getByRole('button', { name: 'Play', exact: true }).click();
      await console_(page);
      await higher(page);
      await page.locator('#console-line').focus();
      await enter(page, 'etcdctl put fruit/apple green');
      await enter(page, 'etcdctl get --prefix fruit/ -w json');
      await enter(page, 'etcdctl member list -w table');
      await page.locator('#console-line').blur();
      await page.keyboard.press('Space');
    },
  },
  {
    // Operations that contradict each other, as the Clients tab draws them.
    file: 'pictures/clients.png', width: 1440, height: 640, of: ['.inspector'],
    async go(page) {
      await page.getByRole('separator', { name: 'Inspector width' }).focus();
      for (let i = 0; i < 14; i++) await page.keyboard.press('ArrowLeft');
      await staleRead(page);
    },
  },
  {
    // What a longer election timeout would have changed, over many seeds.
    file: 'pictures/compare.png', width: 1440, height: 1000, of: ['#left', '.stagewrap'],
    async go(page) {
      await leaderCrashes(page);
      await page.getByRole('button', { name: 'New cluster', exact: true }).click();
      await page.locator('.settings summary', { hasText: 'Elections' }).click();
      await page.getByLabel('election timeout (ms)').fill('600');
      await page.locator('.new-cluster').getByRole('button', { name: 'Compare' }).click();
      await page.getByRole('button', { name: 'Try 100 seeds' }).click();
      await page.locator('.what-if caption', { hasText: '100 runs' }).waitFor({ timeout: 120_000 });
      await page.keyboard.press('Escape');
      await page.getByRole('button', { name: 'Watch both' }).click();
    },
  },
  {
    // How long requests take while a leader crashes.
    file: 'pictures/requests.png', width: 1440, height: 900, of: ['.timeline'],
    async go(page) {
      await pause(page);
      await page.keyboard.press('e');
      await page.locator('#network').click();
      await page.locator('.inspector').getByRole('button', { name: 'New client…' }).click();
      await page.getByLabel('requests per second').fill('20');
      await page.locator('.inspector').getByRole('button', { name: 'Send continuously' }).click();
      const commits = async () => {
        for (let i = 0; i < 60; i++) await page.keyboard.press('Shift+ArrowRight');
      };
      await commits();
      await member(page, Number((await vital(page, 'leader')).replace('infra', ''))).click();
      await act(page, 'Crash');
      await commits();
    },
  },
  {
    // The futures of an ordinary write.
    file: 'pictures/certainty.png', width: 1440, height: 900, of: ['.certainty'],
    async go(page) {
      await pause(page);
      await stepUntil(page, async () => await page.locator('.logrow [data-state=committed]').count() === 5);
      await send(page, 'put', 'name', 'joe', Number((await vital(page, 'leader')).replace('infra', '')));
      await untilAnswered(page);
      await page.locator('.requests li').getByRole('button', { name: 'Why?' }).click();
      await page.getByRole('button', { name: 'Details' }).click();
      await page.getByTestId('certainty').evaluate((chart) => chart.scrollIntoView());
    },
  },
  {
    // A decision: the longer log.
    file: 'pictures/decision.png', width: 1280, height: 720, address: '?lesson=you-are-infra3&step=2',
    go: (page) => page.getByTestId('mail').waitFor(),
  },
  {
    // A shop whose third worker nobody replaces.
    file: 'pictures/shop.png', width: 1280, height: 720, address: '?lesson=pods&step=4',
    async go(page) {
      await page.locator('button.choice').nth(2).click();
      await page.locator('.stopped').waitFor();
    },
  },
  {
    // What a write costs from Tokyo, while one is on its way from there.
    file: 'pictures/places.png', width: 1440, height: 1000, of: ['.stagewrap', '.inspector'],
    async go(page) {
      await page.getByRole('button', { name: 'New cluster', exact: true }).click();
      await page.getByRole('textbox', { name: 'Members' }).fill('3');
      await page.getByRole('textbox', { name: 'Seed' }).fill('7');
      await page.getByLabel('Placement').selectOption('Three regions worldwide');
      await page.getByRole('button', { name: 'Start', exact: true }).click();
      await pause(page);
      // Nothing else is on its way then, and the write takes what the table says.
      await stepUntil(page, async () => await page.locator('.logrow [data-state=committed]').count() === 3);
      for (let i = 0; i < 60; i++) await page.keyboard.press('ArrowRight');
      await page.locator('[data-from=tokyo] button').click();
      await page.getByRole('button', { name: 'Write from Tokyo' }).click();
      await stepUntil(page, async () => await page.getByTestId('measured').count() > 0);
    },
  },
  {
    // What one side sends to the other is lost, in one direction.
    file: 'pictures/links.png', width: 1440, height: 800, parts: [], of: ['.bench'],
    async go(page) {
      await pause(page);
      await stepUntil(page, async () => (await vital(page, 'leader')).startsWith('infra'));
      await step(page, 0.35);
      await page.keyboard.press('Escape');
      for (const key of ['x', '1', '2']) await page.keyboard.press(key);
      await page.locator('.sides-card select').selectOption({ index: 1 });
      await page.locator('.sides-card .primary').click();
    },
  },
  {
    // What the search finds without a rule of Raft.
    file: 'pictures/search.png', width: 1440, height: 1180, of: ['#left'],
    async go(page) {
      await pause(page);
      await openTab(page, 'checks');
      await page.getByRole('button', { name: 'Find a counterexample' }).click();
      await page.getByLabel('Raft rule to disable').selectOption({ index: 8 });
      await page.locator('.search').getByRole('button', { name: 'Search' }).click();
      await page.locator('[data-shortest=true]').waitFor({ timeout: 120_000 });
    },
  },
  {
    // Branches, and the link to one of them.
    file: 'pictures/branches.png', width: 1024, height: 700,
    async go(page) {
      await scenario(page, 'leader-crash', 'restart');
      await alone(page);
      const alive = page.locator('.member:not([data-role=crashed])');
      await alive.first().click();
      await act(page, 'Crash');
      for (let i = 0; i < 40; i++) await page.keyboard.press('ArrowRight');
      await page.keyboard.press('Escape');
      await page.locator('#branches').click();
    },
  },
  {
    file: 'pictures/question.png', width: 1280, height: 720, address: 'questions/two-of-three-down/',
    go: (page) => page.locator('.play').waitFor(),
  },
  {
    // The logs of three real members, of which one was killed.
    file: 'pictures/incident.png', width: 1366, height: 768, address: '?incident',
    async go(page) {
      const folder = fileURLToPath(new URL('../crates/analysis/incident/tests/incidents/leader-killed', import.meta.url));
      await page.locator('#incident-files').setInputFiles([1, 2, 3].map((id) => `${folder}/infra${id}.log.gz`));
      await page.locator('.finding').first().click();
    },
  },
];

/** The smallest part of the window with all of these in it. */
async function around(page, selectors) {
  const boxes = await Promise.all(selectors.map((selector) => page.locator(selector).first().boundingBox()));
  const [x, y] = ['x', 'y'].map((edge) => Math.floor(Math.min(...boxes.map((box) => box[edge]))));
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return { x, y, width: Math.ceil(right - x), height: Math.ceil(bottom - y) };
}

const filter = process.argv[2] ?? '';
await mkdir(path.join(docs, 'pictures'), { recursive: true });
const { url, server } = await serve();
const browser = await launch();
try {
  for (const { file, width, height, address = '?workbench', parts = ['left', 'log', 'inspector'], of, go } of pictures) {
    if (!file.includes(filter)) continue;
    const page = await open(browser, `${url}${address}`, { width, height, parts, locale: 'en-US', reducedMotion: 'reduce' });
    await go(page);
    const target = path.join(docs, file);
    await page.screenshot({ path: target, clip: of && await around(page, of) });
    console.log(`docs/${file}: ${Math.round((await stat(target)).size / 1024)} kB`);
    if (page.problems.length > 0) throw new Error(`${file}: ${page.problems.join('; ')}`);
    await page.context().close();
  }
} finally {
  await browser.close();
  server.close();
}

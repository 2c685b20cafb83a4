// Presents a deck of three code blocks with a clicker. The fake clock must be installed, so that no step ends by itself.

import { tools } from '../../scripts/tools.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 60_000 });

export const CURRENT_SLIDE = '.slides > .present, .bespoke-marp-active';
/** The members' names in each view. The quorum table has none. */
const NAMES = '#app :is(.member-label .name, .logrow:not(.head) .rowname b, .row-name, .sq-name, .chip-name text):visible';
const TABLE = 'The quorum table. '.repeat(7).trim();

/** Each has its script, and its captions after each forward key: `…` marks a step that is playing. */
export const BLOCKS = [
  {
    script: '# Title\nstart 3 members named etcd-01 etcd-02 etcd-03\nput Name john\n# One fails.\ncrash follower:1\nput Name Joe\n# It returns.\nview logs\nrestart crashed\nwait 300ms',
    shown: ['One fails.…', 'One fails.', 'It returns.…', 'It returns.'],
  },
  {
    script: `start 5 members\nelect infra1\n# ${'A long caption. '.repeat(6)}\nput x 1\n# The end.\nview sequence`,
    shown: [`${'A long caption. '.repeat(6).trim()}…`, 'A long caption. '.repeat(6).trim(), 'The end.'],
  },
  {
    script: `start 5 members\n# ${TABLE}\nview quorum\n# An election.\nview states\nelect infra1`,
    shown: ['An election.…', 'An election.'],
    first: TABLE,
  },
];

export const currentApp = (page) => page.locator(CURRENT_SLIDE).frameLocator('quorum-cluster:not([inert]) iframe');

/** Waits for an app's caption. It may have `…` for a step that is playing, or `>` for a block that hasn't started. */
export async function expectShown(app, shown) {
  await expect(app.locator('#app .pg-scenario p')).toHaveText(shown.replace(/[…>]$/, ''));
  await expect(app.locator('#app #scenario-next')).toHaveText({ '…': 'Skip', '>': 'Play' }[shown.at(-1)] ?? /Next|Replay/);
}

/** Returns the size on the screen of the smallest text that matches `selector`, in pixels. */
async function textSize(page, selector) {
  const iframe = page.locator(CURRENT_SLIDE).locator('iframe');
  const scale = await iframe.evaluate((one) => one.getBoundingClientRect().width / one.offsetWidth);
  return scale * await currentApp(page).locator(selector).evaluateAll((all) => Math.min(...all.map((one) => (
    Number.parseFloat(getComputedStyle(one).fontSize) * (one.getScreenCTM?.().a ?? 1)
  ))));
}

/** Presents the deck forwards and then backwards. Its first and last slides have the texts `First` and `Last`. */
export async function present(page, [forward, backward]) {
  const start = ({ first, shown }) => `${first ?? shown[0].slice(0, -1)}>`;
  await expect(page.locator(CURRENT_SLIDE)).toContainText('First');
  for (const block of BLOCKS) {
    for (const shown of [start(block), ...block.shown]) {
      await page.keyboard.press(forward);
      await expectShown(currentApp(page), shown);
      await expect.poll(() => textSize(page, '#app .pg-scenario p'), shown).toBeGreaterThanOrEqual(28);
      if (shown === `${TABLE}>`) continue;
      await expect(currentApp(page).locator(NAMES).first()).toBeVisible();
      await expect.poll(() => textSize(page, NAMES), shown).toBeGreaterThanOrEqual(20);
    }
    await expect(page.locator(CURRENT_SLIDE).locator('iframe')).toBeInViewport({ ratio: 0.99 });
    await expect(currentApp(page).locator('#app input[type=text]:visible')).toHaveCount(0);
  }
  await page.keyboard.press(forward);
  await expect(page.locator(CURRENT_SLIDE)).toContainText('Last');
  for (const block of BLOCKS.toReversed()) {
    for (const shown of [start(block), ...block.shown.filter((one) => !one.endsWith('…'))].toReversed()) {
      await page.keyboard.press(backward);
      await expectShown(currentApp(page), shown);
    }
  }
  await page.keyboard.press(backward);
  await expect(page.locator(CURRENT_SLIDE)).toContainText('First');
}

// The code block of docs/embedding.md on a slide of real decks, under a sub-path and on a phone.

import { pageTest, test } from '../browser/support.mjs';
import { clickOnSlide, expect, expectEmbed, expectNoCopyButton, expectTheme, expectWidth, playFirstStep, SCREENS, useSite, visit } from './checks.mjs';
import { buildMarp, buildPandocSlides, buildQuartoSlides, buildReveal } from './decks.mjs';
import { fence, samplesMarkdown, testSamples } from './samples.mjs';

/** The share of a slide's width that reveal.js gives a code block, less a margin for rounding. */
const CODE_WIDTH = 0.89;

/** Defines the tests of a deck. `samples` has the Markdown of each stored sample by its name. */
function describeDeck(name, { build, theme = 'light', samples }) {
  test.describe(name, () => {
    const site = useSite(build);
    const openSlide = async (page) => {
      await visit(page, site.url);
      await expect(page.locator('.reveal.ready, .bespoke-marp-active')).toBeVisible();
      await page.keyboard.press('PageDown');
      await expectEmbed(page);
      await expect.poll(() => page.evaluate(() => document.getAnimations().length), 'the transition has ended').toBe(0);
    };

    for (const [screen, options] of Object.entries(SCREENS)) {
      pageTest(`the block plays, has no copy button and has the deck's theme, on a ${screen}`, options, async (page) => {
        await openSlide(page);
        await expectNoCopyButton(page);
        await playFirstStep(page, (button) => clickOnSlide(page, button));
        await expectTheme(page, theme);
      });

      pageTest(`the block has the slide's width and fits the window, on a ${screen}`, options, async (page) => {
        await openSlide(page);
        await expectWidth(page, page.getByRole('heading', { name: 'Fault tolerance' }), CODE_WIDTH);
        await expect(page.locator('quorum-cluster')).toBeInViewport({ ratio: 0.99 });
      });
    }
  });
  if (!samples) return;
  test.describe(`${name} with samples`, () => {
    testSamples(useSite((folders) => build({ ...folders, slides: [`## Samples\n\n${samplesMarkdown(samples)}`] })), '', samples);
  });
}

describeDeck('Marp CLI', { build: buildMarp, samples: { Marp: fence() } });
describeDeck('Pandoc slides', { build: buildPandocSlides });
describeDeck('Quarto slides', { build: buildQuartoSlides, samples: { 'Quarto-slides': fence() } });
describeDeck('reveal.js', { build: buildReveal, samples: { reveal: fence(), 'reveal-line-highlights': fence('quorum [1|3]') } });
describeDeck('reveal.js in black', { build: (folders) => buildReveal({ ...folders, theme: 'black' }), theme: 'dark' });

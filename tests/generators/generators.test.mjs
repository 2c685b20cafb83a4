// The code block of docs/embedding.md in real sites, under a sub-path, in both themes and on a phone.

import { pageTest, test } from '../browser/support.mjs';
import { describeDocs, expect, expectTheme, playFirstStep, SCREENS, useSite } from './checks.mjs';
import { buildMkDocs, buildReveal, buildVitePress } from './sites.mjs';

describeDocs('MkDocs Material', { build: buildMkDocs, toggleTheme: 'label[title="Dark mode"]' });
describeDocs('VitePress', { build: buildVitePress, toggleTheme: '.VPSwitchAppearance' });

test.describe('reveal.js', () => {
  const site = useSite(buildReveal);
  for (const [screen, options] of Object.entries(SCREENS)) {
    for (const [deck, theme] of [['white', 'light'], ['black', 'dark']]) {
      pageTest(`the block plays on a slide of the ${deck} theme, on a ${screen}`, options, async (page) => {
        // On a phone, reveal.js 6.0.2 throws this on about half of the loads of this deck, also without Quorum's script.
        if (screen === 'phone') page.expectedProblems = /Cannot set properties of undefined \(setting 'innerHTML'\)/;
        await page.goto(`${site.url}${deck}.html`);
        await expect(page.locator('.reveal.ready')).toBeVisible();
        await page.keyboard.press('PageDown');
        await playFirstStep(page);
        await expect(page.locator('quorum-cluster')).toBeInViewport({ ratio: 0.99 });
        await expectTheme(page, theme);
      });
    }
  }
});

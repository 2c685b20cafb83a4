// The code block of docs/embedding.md in real sites, under a sub-path, in both themes and on a phone.

import { illustratedMarkdown } from '../browser/notes-site.mjs';
import { pageTest, test } from '../browser/support.mjs';
import { app, expect, expectEmbed, expectNoCopyButton, expectTheme, expectWidth, isOutside, playFirstStep, SCREENS, useSite, visit } from './checks.mjs';
import { BLOCK } from './guide.mjs';
import { fence, samplesMarkdown, testSamples } from './samples.mjs';
import * as sites from './sites.mjs';

const INTRODUCTION = 'Three members tolerate one failure.';

/** Returns the Markdown of the course. The home page has no block, so the first one appears by client-side navigation. */
const pagesWith = (samples) => ({
  'index.md': '# Course\n\n[Read the notes](notes.md)\n',
  'notes.md': `# Fault tolerance\n\n${INTRODUCTION}\n\n${BLOCK}\n\n[Back to the course](index.md)\n\n\`\`\`\`markdown\n${BLOCK}\n\`\`\`\`\n`,
  'illustrated.md': `# Illustrated\n\n${INTRODUCTION}\n\n${illustratedMarkdown(BLOCK, 'Failover', 'https://example.org/notes-images/failover.gif')}\n`,
  'samples.md': `# Samples\n\n${samplesMarkdown(samples)}`,
});

/** Returns a function that clicks a theme switch. On a phone, the switch may be in a closed menu. */
const clicks = (selector) => (page) => page.locator(selector).first().dispatchEvent('click');

/**
 * Defines the tests of a site.
 *
 * `address` is the URL of a page, with `*` for its name. `samples` has the Markdown of each stored sample by its name.
 * `turnDark` uses the site's theme switch, if it has one. `isSinglePage` says that the site has client-side navigation.
 * `dropsHtml` says that the generator removes raw HTML by default. `more` defines further tests.
 */
function describeSite(name, { build, address = '*.html', samples, turnDark, isSinglePage = false, dropsHtml = false, more }) {
  test.describe(name, () => {
    const site = useSite((folders) => build({ ...folders, pages: pagesWith(samples) }));
    const openNotes = (page) => visit(page, site.url + address.replace('*', 'notes'));

    for (const [screen, options] of Object.entries(SCREENS)) {
      pageTest(`the block plays, has no copy button and follows the theme, on a ${screen}`, options, async (page) => {
        await openNotes(page);
        await expectEmbed(page);
        await expectNoCopyButton(page);
        await playFirstStep(page);
        await expect(page.locator('pre', { hasText: '```quorum' })).toBeVisible();
        await expectTheme(page, 'light');
        if (!turnDark) return;
        await turnDark(page);
        await expectTheme(page, 'dark');
        await expect(app(page).locator('#app .pg-scenario p'), 'the run continues').toContainText('S1 crashes.');
      });

      pageTest(`the block has the column's width on a ${screen}`, options, async (page) => {
        await openNotes(page);
        await expectEmbed(page);
        await expectWidth(page, page.locator('p', { hasText: INTRODUCTION }));
      });

      if (isSinglePage) pageTest(`the block plays after client-side navigation, on a ${screen}`, options, (page) => navigate(page, site));
    }
    pageTest('illustrated notes show the live block once', SCREENS.desktop, async (page) => {
      await visit(page, site.url + address.replace('*', 'illustrated'));
      await playFirstStep(page);
      await expectWidth(page, page.locator('p', { hasText: INTRODUCTION }));
      await expect(page.locator('img[src$="failover.gif"]')).toHaveCount(1);
      await expect(page.locator('img[src$="failover.gif"]')).toBeVisible({ visible: dropsHtml });
      await expect(page.getByText('Script', { exact: true })).toBeHidden();
      await page.screenshot({ path: test.info().outputPath('illustrated.png') });
    });
    testSamples(site, address.replace('*', 'samples'), samples);
    more?.(site);
  });
}

async function navigate(page, site) {
  await visit(page, site.url);
  await page.evaluate(() => { window.isFirstDocument = true; });
  await page.getByRole('link', { name: 'Read the notes' }).click();
  await playFirstStep(page);
  await page.getByRole('link', { name: 'Back to the course' }).click();
  await expect(page.locator('quorum-cluster')).toHaveCount(0);
  await page.goBack();
  await expectEmbed(page);
  expect(await page.evaluate(() => window.isFirstDocument), 'navigation was client-side').toBe(true);
}

/** Defines the test of samples that need other settings than a site above. */
function describeSamples(name, { build, address = 'samples.html', samples }) {
  test.describe(name, () => testSamples(useSite((folders) => build({ ...folders, pages: pagesWith(samples) })), address, samples));
}

describeSite('docsify', { build: sites.buildDocsify, address: '#/*', isSinglePage: true, samples: { docsify: fence() } });

describeSite('Docusaurus', {
  build: sites.buildDocusaurus,
  address: '*/',
  isSinglePage: true,
  turnDark: clicks('button[class*=toggleButton]'),
  samples: { Docusaurus: fence(), 'Docusaurus-numbered': fence('quorum title="Failover" showLineNumbers') },
});

describeSite('Hexo', { build: sites.buildHexo, samples: { Hexo: fence() } });

describeSite('Hugo', { build: sites.buildHugo, address: '*/', dropsHtml: true, samples: { 'Hugo-hook': fence() } });

describeSite('Jekyll', { build: sites.buildJekyll, samples: { Jekyll: fence() } });

describeSite('mdBook', { build: sites.buildMdBook, turnDark: clicks('#mdbook-theme-navy'), samples: { mdBook: fence() } });

describeSite('MkDocs Material', {
  build: sites.buildMkDocs,
  address: '*/',
  isSinglePage: true,
  turnDark: clicks('label[title="Dark mode"]'),
  samples: { MkDocs: fence() },
});

describeSite('Pandoc', { build: sites.buildPandoc, samples: { Pandoc: fence(), 'Pandoc-numbered': fence('{.quorum .numberLines}') } });

describeSite('Quarto website', {
  build: sites.buildQuarto,
  turnDark: clicks('.quarto-color-scheme-toggle'),
  samples: { Quarto: fence() },
  more: (site) => pageTest("the block follows the theme switch when the theme's font can't be loaded", SCREENS.desktop, async (page) => {
    page.expectedProblems = /fonts\.googleapis\.com|ERR_FAILED/;
    await page.route(isOutside, (route) => route.abort());
    await page.goto(`${site.url}notes.html`);
    await expectEmbed(page);
    await expectTheme(page, 'light');
    await page.locator('.quarto-color-scheme-toggle').click();
    await expectTheme(page, 'dark');
  }),
});

describeSite('Sphinx', {
  build: sites.buildSphinx,
  turnDark: clicks('.theme-toggle'),
  samples: { Sphinx: fence(), 'Sphinx-numbered': fence('{code-block} quorum', ':linenos:\n') },
});

describeSite('Starlight', {
  build: sites.buildStarlight,
  address: '*/',
  turnDark: (page) => page.locator('starlight-theme-select select').first().selectOption('dark', { force: true }),
  samples: { Starlight: fence(), 'Starlight-numbered': fence('quorum title="Failover" showLineNumbers') },
});

describeSite('VitePress', { build: sites.buildVitePress, isSinglePage: true, turnDark: clicks('.VPSwitchAppearance'), samples: { VitePress: fence() } });

describeSamples('Hugo without guessSyntax', { build: (site) => sites.buildHugo({ ...site, isGuessing: false }), address: 'samples/', samples: { Hugo: fence() } });

describeSamples('cmark-gfm', { build: sites.buildCmarkGfm, samples: { 'cmark-gfm': fence() } });

// quorum-blocks.js: details of reading a block and the page around it. blocks.test.mjs tries each generator's markup.

import { tools } from '../../scripts/tools.mjs';
import { BLOCKS_TAG, fence, NOTES, openNotes, shownEmbeds } from './notes-site.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

pageTest('leading blank lines stay in the script, so that an error has the right line number', NOTES, async (page) => {
  await openNotes(page, fence('\n\nstart 3 members'));
  await expect(page.locator('quorum-cluster')).toHaveAttribute('script', '\n\nstart 3 members');
});

pageTest('a block follows a switch to a style sheet whose font import fails', NOTES, async (page) => {
  page.expectedProblems = /404/;
  await page.route('**/dark.css', (route) => route.fulfill({ contentType: 'text/css', body: '@import "font.css"; body { background: black }' }));
  await openNotes(page, fence('a'), { head: `${BLOCKS_TAG}<link rel="disabled-stylesheet" href="dark.css">`, missing: /font\.css/ });
  await expect(page.locator('code')).toBeHidden();
  await expect(page.locator('quorum-cluster')).toHaveCSS('color-scheme', 'light');
  await page.locator('[href="dark.css"]').evaluate((link) => { link.rel = 'stylesheet'; });
  await expect(page.locator('quorum-cluster')).toHaveCSS('color-scheme', 'dark');
});

const ICON = '<img alt="Failover" src="data:image/gif;base64,R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==">';
const illustrated = (above) => `<p>${above}</p><details data-quorum><summary>Script</summary>${fence('a')}</details>`;

pageTest('illustrated notes show the live block instead of its image, but keep prose and other details', NOTES, async (page) => {
  await openNotes(page, `${illustrated(ICON)}${illustrated(`${ICON} Prose`)}<p>${ICON}</p><details><summary>Answer</summary>${fence('a')}</details>`);
  await expect(shownEmbeds(page).filter({ visible: true })).toHaveCount(2);
  await expect(page.locator('summary').filter({ visible: true })).toHaveText(['Answer']);
  await expect(page.locator('p:has(img)').filter({ visible: true })).toHaveText(['Prose', '']);
});

pageTest("illustrated notes keep their image if the block can't load", NOTES, async (page) => {
  page.expectedProblems = /404|can't load|request failed/;
  await openNotes(page, illustrated(ICON), { missing: /quorum-cluster\.js/ });
  await expect(page.getByText("This Quorum block can't load.")).toBeVisible();
  await expect(page.getByAltText('Failover')).toBeVisible();
});

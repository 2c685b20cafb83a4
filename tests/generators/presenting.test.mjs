// A clicker presents three code blocks in the decks of real generators.

import { advance, installClock } from '../browser/clock.mjs';
import { illustratedMarkdown, saveData } from '../browser/notes-site.mjs';
import { BLOCKS, CURRENT_SLIDE, currentApp, expectShown, present } from '../browser/presenting.mjs';
import { pageTest, test } from '../browser/support.mjs';
import { expect, SCREENS, useSite, visit } from './checks.mjs';
import { buildMarp, buildQuartoSlides, buildReveal } from './decks.mjs';

const PROJECTOR = { ...SCREENS.desktop, width: 1280, height: 720 };
const fence = ({ script }) => `\`\`\`quorum\n${script}\n\`\`\``;

async function openDeck(page, site) {
  await Promise.all([installClock(page), saveData(page)]);
  await visit(page, site.url);
  await advance(page, 1_000);
}

// Only Quarto needs a heading to start a slide.
for (const [name, build, heading] of [['reveal.js', buildReveal, ''], ['Quarto', buildQuartoSlides, '##\n\n'], ['Marp', buildMarp, '']]) {
  test.describe(name, () => {
    const site = useSite((folders) => build({ ...folders, slides: ['## First', ...BLOCKS.map((block) => heading + fence(block)), '## Last'] }));
    for (const keys of [['PageDown', 'PageUp'], ['ArrowRight', 'ArrowLeft']]) {
      pageTest(`${keys.join(' and ')} present three blocks`, PROJECTOR, async (page) => {
        await openDeck(page, site);
        await present(page, keys);
      });
    }

    pageTest('on paper, each slide has the pictures of its block', PROJECTOR, async (page) => {
      await visit(page, `${site.url}?print-pdf`);
      await expect(page.locator('.handout svg')).toHaveCount(6);
      await page.emulateMedia({ media: 'print' });
      const pages = page.locator('.pdf-page, [data-marpit-svg]');
      await expect(pages).toHaveCount(5);
      for (const i of [1, 2, 3]) {
        const [outer, inner] = await Promise.all([pages.nth(i), pages.nth(i).locator('.handout')].map((one) => one.boundingBox()));
        expect(inner.y + inner.height).toBeLessThanOrEqual(outer.y + outer.height);
      }
    });
  });

  test.describe(`${name} with illustrated notes`, () => {
    const slides = BLOCKS.map((block) => heading + illustratedMarkdown(fence(block), 'Alt text', 'https://example.org/notes-images/a.gif'));
    const site = useSite((folders) => build({ ...folders, slides: ['## First', ...slides, '## Last'] }));
    pageTest('the live block has the place of its image', PROJECTOR, async (page) => {
      await openDeck(page, site);
      await page.keyboard.press('PageDown');
      await expectShown(currentApp(page), 'One fails.>');
      await advance(page, 1_000);
      await expect(page.locator(CURRENT_SLIDE).locator('quorum-cluster')).toBeInViewport({ ratio: 0.99 });
      const slide = page.locator(CURRENT_SLIDE);
      await expect(slide.locator('img, summary').or(slide.getByText('Alt text')).filter({ visible: true })).toHaveCount(0);
      await page.screenshot({ path: test.info().outputPath('illustrated.png') });
      await page.keyboard.press('PageUp');
      await present(page, ['PageDown', 'PageUp']);
    });
  });
}

test.describe('Marp with a fragmented list', () => {
  const [block] = BLOCKS;
  const site = useSite((folders) => buildMarp({ ...folders, slides: [`* Above\n\n${fence(block)}\n\n* Below`, '## Last'] }));
  pageTest('the block comes between the items', PROJECTOR, async (page) => {
    await openDeck(page, site);
    const items = page.locator('[data-bespoke-marp-fragment=active]');
    await expectShown(currentApp(page), 'One fails.>');
    await page.keyboard.press('PageDown');
    for (const shown of block.shown) {
      await expect(items).toHaveText(['Above']);
      await page.keyboard.press('PageDown');
      await expectShown(currentApp(page), shown);
    }
    await page.keyboard.press('PageDown');
    await expect(items).toHaveText(['Above', 'Below']);
    await page.keyboard.press('PageUp');
    await expect(items).toHaveText(['Above']);
    await expectShown(currentApp(page), 'It returns.');
  });
});

test.describe('Marp with a figure', () => {
  const slides = ['', 'hide controls\n'].map((option) => fence({ script: `start 5 members\n${option}elect infra1\n# Down.\nview states\ncrash infra2` }));
  const site = useSite((folders) => buildMarp({ ...folders, slides }));
  pageTest('the controls cover neither the figure nor the status line', PROJECTOR, async (page) => {
    await openDeck(page, site);
    const app = currentApp(page);
    await expectShown(app, 'Down.>');
    await page.mouse.move(600, 300);
    await expect(app.locator('.playback-bar')).toHaveCSS('opacity', '1');
    const [figure, status, controls] = await Promise.all(['.figure-view', '.pg-status > p', '.playback-bar'].map((one) => app.locator(one).boundingBox()));
    expect(status.y).toBeGreaterThanOrEqual(figure.y + figure.height - 1);
    // The line's box is a little higher than its letters.
    expect(controls.y).toBeGreaterThanOrEqual(status.y + status.height * 0.75);
  });

  pageTest('the button of a block without controls is below the figure', PROJECTOR, async (page) => {
    await openDeck(page, { url: `${site.url}#2` });
    await expectShown(currentApp(page), 'Down.>');
    const [figure, button] = await Promise.all(['.figure-view', '#scenario-next'].map((one) => currentApp(page).locator(one).boundingBox()));
    expect(button.y).toBeGreaterThanOrEqual(figure.y + figure.height);
  });
});

test.describe("Quarto's speaker view", () => {
  const [block] = BLOCKS;
  const site = useSite((folders) => buildQuartoSlides({ ...folders, slides: [`##\n\n${fence(block)}`, '## Last'] }));
  pageTest('shows and plays the same step as the deck', PROJECTOR, async (page) => {
    await saveData(page);
    await visit(page, site.url);
    await expectShown(currentApp(page), 'One fails.>');
    const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
    const caption = (deck) => deck.locator(CURRENT_SLIDE).frameLocator('quorum-cluster:not([inert]) iframe').locator('.pg-scenario p');
    const copy = speaker.frameLocator('#current-slide iframe');
    await expect(caption(copy)).toHaveText('One fails.');
    await page.evaluate(() => [window.Reveal.next(), window.Reveal.next()]);
    await expect(caption(copy)).toHaveText('It returns.');
    await speaker.keyboard.press('PageUp');
    await expect(caption(page)).toHaveText('One fails.');
  });
});

test.describe("Marp's presenter view", () => {
  const [block] = BLOCKS;
  const site = useSite((folders) => buildMarp({ ...folders, slides: [fence(block), fence(block), '## Last'] }));
  pageTest("plays the steps in the audience's window, and in no other presentation", PROJECTOR, async (page) => {
    const other = await page.context().newPage();
    await installClock(page.context());
    for (const deck of [other, page]) {
      await openDeck(deck, site);
      await expectShown(currentApp(deck), 'One fails.>');
    }
    const [presenter] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('p')]);
    await advance(presenter, 1_000);
    await expectShown(currentApp(presenter), 'One fails.>');
    const press = async (deck, key, shown) => {
      await deck.keyboard.press(key);
      for (const one of [presenter, page]) await expectShown(currentApp(one), shown);
    };
    for (const shown of [...block.shown, 'One fails.>', 'One fails.…']) await press(presenter, 'PageDown', shown);
    for (const shown of ['One fails.>', 'It returns.', 'One fails.']) await press(page, 'PageUp', shown);
    await expectShown(currentApp(other), 'One fails.>');
  });
});

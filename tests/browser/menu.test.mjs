// The top bar, and its menu on a phone.

import assert from 'node:assert/strict';

import { isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { accessible, pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const phone = { address: '?lesson=leader-crashes', width: 390, height: 664, hasTouch: true, isMobile: true };

pageTest('the menu of a lesson needs no popover, and closes by its button, by a tap beside it and by Escape', phone, async (page) => {
  const [button, menu] = [page.getByRole('button', { name: 'Menu' }), page.locator('.topbar-menu')];
  await button.waitFor();
  assert.equal(await page.locator('[popover], [popovertarget]').count(), 0, 'Safari 16 and Firefox 115 know none');
  const step = await page.getByTestId('lesson-step').textContent();
  const { x, y } = await page.locator('#lesson-next').boundingBox();
  for (const close of [() => button.tap(), () => page.touchscreen.tap(x + 20, y + 10), () => page.keyboard.press('Escape')]) {
    assert.equal(await menu.isVisible(), false);
    await button.tap();
    await menu.waitFor();
    assert.equal(await button.getAttribute('aria-expanded'), 'true');
    await accessible(page);
    await close();
    await menu.waitFor({ state: 'hidden' });
  }
  assert.equal(await page.getByTestId('lesson-step').textContent(), step, 'the tap has pressed nothing below');

  await button.press('Enter');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Escape');
  await menu.waitFor({ state: 'hidden' });
  assert.ok(await button.evaluate((one) => one === document.activeElement));
  await button.tap();
  await page.keyboard.press('Shift+Tab');
  await expect(menu).toBeHidden();
  await button.tap();
  await page.locator('#language').tap();
  await expect(page.locator('html')).toHaveAttribute('lang', 'pt-BR');
  await expect(menu).toBeHidden();
  await expect(button).toBeFocused();
});

for (const [address, ...current] of [
  ['', 'Playground'], ['?lesson=you-are-infra3', 'Curso'], ['?workbench', 'Bancada'], ['?incident'], ['?proofs'], ['glossary/pt.html', 'Glossário'],
]) {
  pageTest(`/${address} has the whole navigation at every width`, { address, locale: 'pt-BR', hasTouch: true }, async (page) => {
    const navigation = page.getByRole('navigation', { name: 'Quorum' });
    for (const width of [1280, 992, 390, 320]) {
      await page.setViewportSize({ width, height: 664 });
      if (width < 992) await page.getByRole('button', { name: 'Menu' }).tap();
      await expect(navigation.locator('> *')).toHaveText(['Playground', 'Curso', 'Bancada', 'FAQ', 'Glossário'], { useInnerText: true });
      await expect(navigation.locator('[aria-current]')).toHaveText(current, { useInnerText: true });
      for (const item of await page.locator('.topbar-item:visible').all()) await expect(item).toBeInViewport({ ratio: 0.95 });
      expect((await page.locator('.topbar').boundingBox()).height).toBeLessThanOrEqual(address === '?workbench' ? 70 : 44);
      await page.keyboard.press('Escape');
    }
  });
}

pageTest('Course opens the home page from a link that has only a fragment', { paused: true }, async (page) => {
  await page.locator('#share').click();
  await expect(page.locator('#share-link')).toHaveValue(/#r=/);
  await page.goto(new URL(`./${new URL(await page.locator('#share-link').inputValue()).hash}`, page.url()).href);
  await isThere(page);
  await page.getByRole('link', { name: 'Course', exact: true }).click();
  await expect(page.getByRole('link', { name: 'Start etcd in high availability' })).toBeInViewport();
  await isThere(page);
});

pageTest('without a script, a static page shows its navigation on a phone', { ...phone, address: 'glossary/', javaScriptEnabled: false, alone: true, look: () => {} }, async (page) => {
  for (const name of ['FAQ', 'PT']) await expect(page.getByRole('link', { name, exact: true })).toBeInViewport();
});

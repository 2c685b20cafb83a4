// The menu of a lesson on a phone.

import assert from 'node:assert/strict';

import { accessible, pageTest } from './support.mjs';

const phone = { address: '?lesson=leader-crashes', width: 390, height: 664, hasTouch: true, isMobile: true };

pageTest('the menu of a lesson needs no popover, and closes by its button, by a tap beside it and by Escape', phone, async (page) => {
  const [button, menu] = [page.getByRole('button', { name: 'More' }), page.locator('#lesson-more')];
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
  await page.locator('#share').tap();
  await page.locator('#share-link').waitFor();
  assert.equal(await menu.isVisible(), false);
});

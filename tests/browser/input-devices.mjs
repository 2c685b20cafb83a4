// Keyboard and touch input as a person gives it.

import assert from 'node:assert/strict';

/** Moves the focus to `target` with Tab or Shift+Tab. */
export async function tabTo(page, target) {
  for (let presses = 0; presses < 60; presses++) {
    const key = await target.evaluate((one) => {
      if (one === document.activeElement) return null;
      return one.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING ? 'Shift+Tab' : 'Tab';
    });
    if (!key) return;
    await page.keyboard.press(key);
  }
  assert.fail(`Tab does not reach ${target}`);
}

/** Drags a finger between two points. */
export async function swipe(page, from, to) {
  const session = await page.context().newCDPSession(page);
  const at = (share) => [{ x: Math.round(from.x + (to.x - from.x) * share), y: Math.round(from.y + (to.y - from.y) * share) }];
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0) });
  for (let i = 1; i <= 10; i++) await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(i / 10) });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

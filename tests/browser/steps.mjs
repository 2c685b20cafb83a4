// Steps through a run by sentence.

import { tools } from '../../scripts/tools.mjs';

const { expect } = tools('@playwright/test');

/** Calls `step` until the status line contains `text`. Each step has to change the sentence. */
export async function stepTo(page, text, step = () => page.locator('#app [data-press=step-forward]').click()) {
  const status = page.locator('#app').getByTestId(/^(?:status|sentence)$/);
  for (let before; !(before = await status.textContent()).includes(text);) {
    await step();
    await expect(status).not.toHaveText(before);
  }
}

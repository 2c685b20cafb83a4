// Opens the tabs of the Share dialog.

const button = (page, name) => page.getByRole('button', { name, exact: true });

/** Opens the dialog, unless it is open, and then one of its tabs. */
export async function openShare(page, tab) {
  if (await page.locator('dialog.share').count() === 0) await page.locator('#share').click();
  await page.getByRole('tab', { name: tab, exact: true }).click();
}

/** Opens the Image tab with a still or a storyboard. A bare still has neither the log nor the status line. */
export async function openImage(page, kind, { isBare = false } = {}) {
  await openShare(page, 'Image');
  await button(page, kind).click();
  if (isBare) await page.getByLabel('status line').uncheck();
  await page.locator('.image-preview img').waitFor();
}

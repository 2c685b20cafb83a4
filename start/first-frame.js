// Replaces the playground's static first frame with the live app.

/**
 * Removes the first frame, if there is one, and moves its focus to the same button of the app. Call it after `quorum-ready`.
 * @returns {Promise<void>}
 */
export async function leaveFirstFrame() {
  const frame = document.getElementById('first-frame');
  if (!frame) return;
  // The stage has only been measured so far. On a slow device, Yew yields to the browser once more before it renders the members.
  await new Promise((done) => { setTimeout(done); });
  const focused = document.activeElement?.closest('#first-frame [data-press]')?.getAttribute('data-press');
  frame.remove();
  if (focused) /** @type {HTMLElement | null} */ (document.querySelector(`#app [data-press="${focused}"]`))?.focus({ preventScroll: true });
}

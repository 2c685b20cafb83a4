// Buttons in static HTML, which have a name in `data-press`. The app handles the latest press: see src/ui/pages/static_buttons.rs.

let isLoading = true;

/**
 * Passes a press to the app, which takes it now or when it has loaded.
 * @param {string} name
 */
export function press(name) {
  document.documentElement.dataset.pressed = name;
  dispatchEvent(new Event('quorum-press'));
}

/** @param {MouseEvent} event */
export const opensElsewhere = (event) => event.ctrlKey || event.metaKey || event.shiftKey;

const clearBusy = () => document.querySelector('[data-press][aria-busy]')?.removeAttribute('aria-busy');

/** Handles the buttons of the top bar, the first frame and the preview. */
export function handleStaticButtons() {
  addEventListener('quorum-ready', () => {
    isLoading = false;
    clearBusy();
  });
  document.addEventListener('click', (event) => {
    const button = /** @type {Element} */ (event.target).closest(':is(#welcome-bar, #first-frame, #preview) [data-press]');
    // Until there is a run to take along, a link is only a link.
    if (!button || (button.matches('a') && (isLoading || opensElsewhere(event)))) return;
    event.preventDefault();
    clearBusy();
    if (isLoading) button.setAttribute('aria-busy', 'true');
    press(button.getAttribute('data-press') ?? '');
  });
}

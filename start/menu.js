// The top bar's menu in narrow windows, on static pages and in the app. Safari 16 and Firefox 115 have no `popover`.

/**
 * Closes the menu, and returns its button if it was open.
 * @returns {HTMLElement | null}
 */
function closeMenu() {
  const button = /** @type {HTMLElement | null} */ (document.querySelector('.topbar-toggle[aria-expanded=true]'));
  button?.setAttribute('aria-expanded', 'false');
  return button;
}

/** Opens the menu with its button. Closes it on the next click, on Escape, and when the focus leaves it. */
export function handleMenu() {
  document.addEventListener('click', ({ target }) => {
    const closed = closeMenu();
    const button = closed ?? /** @type {HTMLElement | null} */ (/** @type {Element} */ (target).closest('.topbar-toggle'));
    button?.setAttribute('aria-expanded', String(!closed));
    button?.focus();
  }, true);
  document.addEventListener('keydown', (event) => {
    const button = event.key === 'Escape' && closeMenu();
    if (!button) return;
    // The app would also close a panel.
    event.stopPropagation();
    button.focus();
  }, true);
  document.addEventListener('focusin', ({ target }) => {
    if (!(/** @type {Element} */ (target).closest('.topbar-toggle, .topbar-menu'))) closeMenu();
  });
}

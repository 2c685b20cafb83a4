// Whether a page is light or dark around one of its elements. The element and the page in a frame both ask this.

/** An element and all that it is in. */
const around = (element) => (element ? [element, ...around(element.parentElement ?? element.parentNode?.host)] : []);

/** `light` or `dark` if the page has chosen one for the element, and `null` if it leaves that to the system. */
export function schemeOf(element) {
  const page = element.ownerDocument;
  // Some sites, Docusaurus among them, take their scheme away from frames. Then that of the next element around counts.
  const named = around(element)
    .map((one) => page.defaultView?.getComputedStyle(one).colorScheme)
    .concat(page.querySelector('meta[name=color-scheme]')?.content)
    .find((value) => /light|dark/.test(value));
  const chosen = ['light', 'dark'].filter((scheme) => named?.includes(scheme));
  return chosen.length === 1 ? chosen[0] : null;
}

/**
 * Calls `tell` with the scheme whenever that changes. Returns a function that ends this. Browsers have no event for it, so this
 * watches what a site's switch can change: an attribute around the element, a style sheet, or nothing but the system's choice.
 */
export function watchScheme(element, tell) {
  const page = element.ownerDocument;
  let known = schemeOf(element);
  const look = () => {
    const before = known;
    known = schemeOf(element);
    if (known !== before) tell(known);
  };
  const observer = new MutationObserver(look);
  for (const one of around(element)) observer.observe(one, { attributes: true });
  if (page.head) observer.observe(page.head, { attributes: true, childList: true, subtree: true });
  const system = page.defaultView.matchMedia('(prefers-color-scheme: dark)');
  system.addEventListener('change', look);
  page.head?.addEventListener('load', look, true);
  return () => {
    observer.disconnect();
    system.removeEventListener('change', look);
    page.head?.removeEventListener('load', look, true);
  };
}

// Detects whether CSS hides an element, as a slide deck does with its other slides. An IntersectionObserver ignores opacity and visibility.

/** The interval at which a hidden element is checked, since CSS can reveal it without any event. */
const POLL_MS = 200;

/**
 * Returns an element and its ancestors, across shadow roots and slots.
 * @param {Element | undefined} element
 * @returns {Element[]}
 */
const lineage = (element) => (element
  ? [element, ...lineage(element.assignedSlot ?? element.parentElement ?? /** @type {ShadowRoot | null} */ (element.parentNode)?.host)]
  : []);

/** @param {Element} element */
export function isShown(element) {
  const styles = lineage(element).map((one) => getComputedStyle(one));
  return styles[0].visibility === 'visible' && styles.every(({ display, opacity }) => display !== 'none' && opacity !== '0');
}

/**
 * Calls `onChange` whenever `isShown` changes. Returns a function that stops watching.
 * @param {Element} element
 * @param {(shown: boolean) => void} onChange
 */
export function watchShown(element, onChange) {
  let shown = isShown(element);
  let timer = 0;
  const check = () => {
    if (shown !== isShown(element)) onChange(shown = !shown);
    clearInterval(timer);
    if (!shown) timer = window.setInterval(check, POLL_MS);
  };
  const observer = new MutationObserver(check);
  const listeners = new AbortController();
  for (const one of lineage(element)) {
    observer.observe(one, { attributes: true });
    for (const type of ['transitionend', 'animationend']) one.addEventListener(type, check, { signal: listeners.signal });
  }
  check();
  return () => {
    observer.disconnect();
    listeners.abort();
    clearInterval(timer);
  };
}

// In a worker: runs the start of the program with a fake page. Chromium compiles a function when it is first called.
// That takes nine tenths of the start, and blocks the page. Functions that were compiled here are compiled for the
// page, too.

/** How many times faster than in the page time passes here, so that the rehearsal stays ahead. */
const haste = 40;
const { performance, setTimeout: wait } = globalThis;
const now = () => performance.now() * haste;
/** How many timers of the program have fired. */
let turns = 0;
const setTimeout = (act, ms = 0) => wait(() => {
  turns += 1;
  act();
}, ms / haste);

/**
 * A fake object: all its properties are fake objects, too, except for those in `known`, and so are the results of its
 * calls.
 */
const thing = (known = {}) => new Proxy(function thing() {}, {
  get(_, name) {
    if (Object.hasOwn(known, name)) return known[name];
    // As a number it is a size, as a text it is empty.
    if (name === Symbol.toPrimitive) return (as) => (as === 'string' ? '' : 400);
    if (name === 'length') return 0;
    // It is no promise, and has no neighbours, parents or children.
    if (/^then$|Child$|Sibling$|^parent|^(closest|active|shadow)/.test(name)) return undefined;
    return thing();
  },
  set: () => true,
  apply: () => thing(),
  construct: () => thing(),
});

/** A fake window of this size, which contains nothing but the text of a lesson. */
function stage({ address, lang, size: [width, height], text }) {
  const area = { x: 0, y: 0, left: 0, top: 0, right: width, bottom: height, width, height };
  const attributes = { lang };
  const element = () => thing({
    isConnected: true, getBoundingClientRect: () => area, getAttribute: (name) => attributes[name], textContent: text, cloneNode: element,
    closest: () => null, matches: () => false, querySelector: () => null, nodeValue: null,
  });
  const document = thing({
    documentElement: element(), body: element(), getElementById: element,
    createElement: element, createElementNS: element, createTextNode: element,
    querySelector: (selector) => (/^(html|script)/.test(selector) ? element() : null), hidden: false, activeElement: null,
  });
  const storage = { getItem: () => null, setItem() {}, removeItem() {} };
  // Observers report that every element has this size and is visible.
  const watch = class {
    constructor(tell) { this.tell = tell; }
    observe(target) { wait(() => this.tell([{ target, contentRect: area, isIntersecting: true }])); }
    disconnect() {}
  };
  return {
    document, location: new URL(address), history: thing(), parent: null, localStorage: storage, sessionStorage: storage,
    innerWidth: width, innerHeight: height, matchMedia: () => ({ matches: false }), ResizeObserver: watch, IntersectionObserver: watch,
    performance: { now }, setTimeout, requestAnimationFrame: (act) => setTimeout(() => act(now()), 16),
  };
}

/** How many timers are rehearsed: until the first leader is elected. */
const enough = 12;

/** Resolves after `enough` timers, or when the program waits for somebody to act. */
export async function rehearse(start, page) {
  const window = stage(page);
  for (const [name, value] of Object.entries(window)) Object.defineProperty(globalThis, name, { value });
  // Every object passes for an element of any kind.
  for (const kind of ['Window', 'Element', 'HTMLElement', 'HTMLDocument']) globalThis[kind] = { [Symbol.hasInstance]: () => true };
  await start();
  let before;
  do {
    before = turns;
    await new Promise((done) => { wait(done, 30); });
  } while (turns > before && turns < enough);
}

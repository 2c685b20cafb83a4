/**
 * `<quorum-cluster>`: a cluster in your page. `docs/embedding.md` is its manual, `quorum-cluster.d.ts` has its types.
 *
 * The element holds a frame with Quorum, and speaks with it in messages. Whoever has only an `<iframe>` can send the same.
 */

import { schemeOf, watchScheme } from '../start/scheme.js';
import { isShown, watchShown } from '../start/shown.js';

/** The version of the messages. */
const VERSION = 1;
/** The attributes that become parameters of the address. */
const PARAMETERS = ['playground', 'scenario', 'experiment', 'paper', 'view', 'logs', 'answers', 'lesson', 'step', 'alone', 'at', 'speed', 'play', 'show', 'allow', 'theme', 'lang', 'poster', 'title'];
/** It makes itself so high at most, in pixels. */
const MOST = 1_200;
/** The fraction of the window that Page Up and Page Down scroll. */
const PAGE_SCROLL = 0.875;
/**
 * The folder in which Quorum lies: that of this file. It is empty in the file for bundlers (scripts/package.mjs).
 * They would take `new URL('./', …)` for a file to pack.
 */
const HOME = import.meta.url.replace(/[?#].*/, '').replace(/[^/]*$/, '');
export { HOME as defaultHome };
/** What the element says if it does not know that folder. */
const HOMELESS = '<quorum-cluster> needs the attribute home when it is bundled. '
  + 'Copy node_modules/quorum-cluster to your site\'s static files, for example public/quorum, and set home="/quorum/".';
/**
 * As wide as it finds room, and 8 : 5, or higher where it has to be. The ratio is that of something inside: were it the element's
 * own, it would become wider with its height, and leave the page. A page whose policy forbids styles allows this one.
 */
const STYLE = globalThis.CSSStyleSheet && new CSSStyleSheet();
STYLE?.replaceSync(`
  :host { display: grid; grid-template: 100% / 100%; max-width: 100%; min-height: var(--quorum-height, 320px); overflow: hidden }
  :host::before { content: ''; grid-area: 1 / 1; padding-bottom: 62.5% }
  iframe { grid-area: 1 / 1; width: 512px; min-width: 100%; max-width: 100%; height: 100%; border: 0 }
  p { grid-area: 1 / 1; margin: 0; padding: 1em; border: 1px solid }

  /* A scenario is as high as the app asks, unless the page sets a height. The border lies over the iframe, and so takes no space. */
  :host([script]), :host([scenario]) { min-height: 0; border-radius: 12px }
  :host([script])::before, :host([scenario])::before { z-index: 1; padding: 0; border: 1px solid #8884; border-radius: inherit; pointer-events: none }
  :host([script]) iframe, :host([scenario]) iframe { height: var(--content-height, 400px); min-height: 100%; max-height: 100% }
`);

/**
 * Returns the URL fragment that carries a script.
 * @param {string} script
 */
function scriptFragment(script) {
  // `encodeURIComponent` throws on a lone surrogate.
  return `#s=${encodeURIComponent(script.replace(/\p{Surrogate}/gu, '\uFFFD'))}`;
}

/** The address of Quorum's page for a value of the attribute `home`. Throws an error that says what to change. */
function pageAt(home) {
  // A bundler that has packed the file for pages gives it an address on the disk.
  const isKnown = HOME && (!HOME.startsWith('file:') || location.protocol === 'file:');
  if (home === null && !isKnown) throw new Error(HOMELESS);
  let address;
  try {
    address = new URL(home ?? HOME, document.baseURI);
  } catch {
    throw new Error(`home="${home}" is not a valid URL. Set it to Quorum's folder on your site, such as home="/quorum/".`);
  }
  // Vite's development server has no page for a folder. Nor may a host on which this page is opened as index.html.
  const namesFiles = import.meta.env?.DEV || (address.origin === location.origin && location.pathname.endsWith('/index.html'));
  if (namesFiles && address.pathname.endsWith('/')) address.pathname += 'index.html';
  return address;
}

/** Site builders import this file on a server, too, where there is no browser. */
const Base = globalThis.HTMLElement ?? class {};

export class QuorumCluster extends Base {
  static observedAttributes = [...PARAMETERS, 'recording', 'script', 'home'];

  #frame = Object.assign(document.createElement('iframe'), { allowFullscreen: true });
  #note = document.createElement('p');
  /** Why it shows no cluster, if it cannot. */
  #trouble;
  #stopWatching;
  #calls = new Map();
  #number = 0;
  #isReady = false;
  /** Whether the iframe has asked for `visible` messages. Only a cross-origin iframe does. */
  #acceptsVisible = false;
  #waiting = [];
  /** Whether it will be loaded soon, or has never been. */
  #isPlanned = true;
  #hear = (event) => this.#heard(event);

  constructor() {
    super();
    const shadow = this.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = [STYLE];
    shadow.append(this.#frame);
    this.#note.setAttribute('role', 'alert');
  }

  connectedCallback() {
    addEventListener('message', this.#hear);
    this.#stopWatching = [watchScheme(this, () => this.#tellScheme()), watchShown(this, () => this.#tellShown())];
    this.#isPlanned = false;
    this.#load();
  }

  disconnectedCallback() {
    removeEventListener('message', this.#hear);
    this.#stopWatching.forEach((stop) => stop());
    this.#forget('The element was taken out of the page.');
    this.#frame.removeAttribute('src');
  }

  attributeChangedCallback() {
    if (!this.isConnected || this.#isPlanned) return;
    // Several attributes that change together load the frame once.
    this.#isPlanned = true;
    queueMicrotask(() => {
      this.#isPlanned = false;
      if (this.isConnected) this.#load();
    });
  }

  /** Lets time pass. */
  play() { return this.#call('play'); }
  /** Lets time stand still. */
  pause() { return this.#call('pause'); }
  /** Goes to a moment, in seconds. */
  seek(seconds) { return this.#call('seek', seconds); }
  /** Plays so fast: '1/50', '1', '10'. */
  speed(times) { return this.#call('speed', times); }
  /** Opens a step of the lesson, from 1. */
  step(number) { return this.#call('step', number); }
  /** Does what a statement of the script language says: 'crash leader'. */
  act(statement) { return this.#call('act', statement); }
  /** Opens a lesson by its name, or a run by its link or text. */
  load(what) { return this.#call('load', what); }
  /** The run as the end of a link, which `load` and the attribute `recording` take. */
  recording() { return this.#call('recording'); }

  /** Calls a method that only code blocks use: see blocks/app.js. */
  [Symbol.for('quorum-call')](method, argument) { return this.#call(method, argument); }

  /** Whether it plays a script or a built-in scenario. */
  get #isScenario() { return this.hasAttribute('script') || this.hasAttribute('scenario'); }

  #load() {
    this.#forget('Another run was loaded.');
    this.#trouble = undefined;
    let address;
    try {
      address = pageAt(this.getAttribute('home'));
    } catch ({ message }) {
      return this.#complain(message);
    }
    for (const name of PARAMETERS) {
      const value = this.getAttribute(name);
      if (value !== null) address.searchParams.set(name, value);
    }
    if (this.#isScenario) address.searchParams.set('playground', '');
    // For a file, Chromium's `location.origin` is not the origin of its messages.
    if (self.origin !== 'null') address.searchParams.set('host', self.origin);
    const script = this.getAttribute('script');
    address.hash = script === null ? this.getAttribute('recording') ?? '' : scriptFragment(script);
    // A lesson that is on no server comes as the end of a link, with all of it.
    const lesson = this.getAttribute('lesson') ?? '';
    if (lesson.startsWith('#')) {
      address.searchParams.set('lesson', '');
      address.hash = lesson;
    }
    this.#frame.title = this.getAttribute('title') ?? 'Quorum';
    // A frame that stays would only go to another place of its page.
    const frame = this.#frame.cloneNode();
    frame.src = address.href;
    frame.addEventListener('load', () => this.#tellScheme());
    this.shadowRoot.replaceChildren(frame);
    this.#frame = frame;
  }

  /** Shows in place of the cluster what to change. */
  #complain(message) {
    this.#trouble = this.#note.textContent = message;
    this.shadowRoot.replaceChildren(this.#note);
    // The script that has made the element may not listen yet.
    setTimeout(() => this.#trouble === message && this.dispatchEvent(new CustomEvent('error', { detail: { message } })));
  }

  /** Tells the frame whether the page is light or dark here. A frame of another origin cannot see that in every browser. */
  #tellScheme() {
    // It is no secret, and a frame that still loads has another origin.
    this.#frame.contentWindow?.postMessage({ quorum: VERSION, scheme: schemeOf(this) }, '*');
  }

  /** Tells the iframe whether CSS hides it, which a cross-origin iframe can't detect. */
  #tellShown() {
    if (this.#acceptsVisible) this.#frame.contentWindow?.postMessage({ quorum: VERSION, visible: isShown(this) }, '*');
  }

  /**
   * Repeats in the host page a key press that the iframe has not used.
   * @param {KeyboardEventInit} detail
   */
  #press(detail) {
    const isUnused = this.dispatchEvent(new KeyboardEvent('keydown', { ...detail, bubbles: true, composed: true, cancelable: true }));
    // The iframe has cancelled the real event, and a synthetic one doesn't scroll.
    const direction = { PageUp: -1, PageDown: 1 }[detail.key];
    if (isUnused && direction) scrollBy(0, direction * PAGE_SCROLL * innerHeight);
  }

  /**
   * Applies the height that the app asks for. A scenario takes it exactly; any other embed only grows.
   * @param {number} height in pixels
   */
  #resize(height) {
    if (this.#isScenario) {
      if (height > 0) this.#frame.style.setProperty('--content-height', `${height}px`);
      return;
    }
    // Nothing is cut off, unless the page gives it another least height.
    // On a slide with `display: none`, the iframe measures its content at a default size.
    const { clientHeight } = this.#frame;
    if (clientHeight > 0 && height > clientHeight) this.style.setProperty('--quorum-height', `${Math.min(height, MOST)}px`);
  }

  /** Nobody will answer these any more. */
  #forget(why) {
    for (const { failed } of this.#calls.values()) failed(new Error(why));
    this.#calls.clear();
    this.#waiting = [];
    this.#isReady = this.#acceptsVisible = false;
  }

  #call(method, argument) {
    if (!this.isConnected) return Promise.reject(new Error(`${method} needs the element to be in the document.`));
    if (this.#trouble) return Promise.reject(new Error(this.#trouble));
    const message = { quorum: VERSION, id: ++this.#number, method, argument };
    const answer = new Promise((done, failed) => this.#calls.set(message.id, { done, failed }));
    if (this.#isReady) this.#post(message);
    else this.#waiting.push(message);
    return answer;
  }

  #post(message) {
    this.#frame.contentWindow.postMessage(message, new URL(this.#frame.src).origin.replace(/^null$/, '*'));
  }

  #heard({ source, origin, data }) {
    if (!source || source !== this.#frame.contentWindow || !data?.quorum) return;
    const expected = new URL(this.#frame.src).origin;
    if (origin !== expected && origin !== 'null') return;
    const { event, id, answer, error, ...detail } = data;
    if (event === 'ready') {
      this.#isReady = true;
      // It tells what happens only to whoever has said something.
      this.#post({ quorum: VERSION, id: 0, method: 'connect' });
      this.#waiting.splice(0).forEach((message) => this.#post(message));
    }
    if (event === 'height') this.#resize(detail.height);
    if (event === 'key') return this.#press(detail);
    if (event === 'loading') {
      this.#acceptsVisible = true;
      return this.#tellShown();
    }
    if (event) {
      delete detail.quorum;
      this.dispatchEvent(new CustomEvent(event, { detail }));
      return;
    }
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    if (error === undefined) call?.done(answer ?? undefined);
    else call?.failed(new Error(error));
  }
}

// React and Vue assign an attribute to the property of its name, if there is one. Some attributes have the name of a method.
for (const name of ['play', 'speed', 'step', 'recording']) {
  const method = QuorumCluster.prototype[name];
  Object.defineProperty(QuorumCluster.prototype, name, {
    get: () => method,
    set(value) {
      if (typeof value === 'function') Object.defineProperty(this, name, { value, writable: true, configurable: true });
      else if (value === null || value === undefined) this.removeAttribute(name);
      else this.setAttribute(name, value);
    },
  });
}

globalThis.customElements?.get('quorum-cluster') ?? globalThis.customElements?.define('quorum-cluster', QuorumCluster);

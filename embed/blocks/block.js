// The life cycle of one code block: it shows its frame at once, loads the app when it nears the viewport, and shows that once it
// has started.

import { App } from './app.js';
import { followClicker } from './decks/clicker.js';
import { fillSlide } from './decks/room.js';
import { joinDeck, slideOf } from './decks/slide.js';
import { Frame, FRAME_CSS } from './frame.js';
import { Illustration } from './illustration.js';
import { readOutline } from './outline.js';
import { Overlay } from './overlay.js';
import { Handout, HANDOUT_CSS } from './print/handout.js';
import { requestPictures, startDrawing } from './print/pictures.js';
import { scheduleLoad } from './queue.js';
import { followTheme } from './theme.js';

/** @type {Set<string>} The failures that the console has. They are usually the same for all blocks. */
const logged = new Set();

export class Block {
  #lifetime = new AbortController();
  #home;
  #frame;
  #handout = new Handout();
  #illustration;
  #overlay;
  #app;
  #deck;
  /** @type {string | undefined} */
  #script;
  /** @type {(hasStarted: boolean) => void} */
  #endTurn = () => {};

  /**
   * @param {HTMLElement} element The outermost element of the code block.
   * @param {Promise<string>} home The URL of Quorum's folder, once `<quorum-cluster>` is defined.
   */
  constructor(element, home) {
    const { signal } = this.#lifetime;
    const slide = slideOf(element);
    this.#home = home;
    this.#illustration = new Illustration(element, signal);
    const frame = this.#frame = new Frame(Boolean(slide), () => this.#app.updateMode(), signal);
    const app = this.#app = new App({
      mode: () => frame.mode,
      onShown: () => this.#show(),
      onFailure: (reason) => this.#fail(reason),
      onProgress: () => this.#deck?.update(),
      onFullScreen: () => frame.toggleFullScreen().catch(reportError),
    }, signal);
    this.#overlay = new Overlay(element, [frame.element, this.#handout.element], FRAME_CSS + HANDOUT_CSS);
    followTheme(element, (theme) => { frame.element.dataset.theme = app.embed.style.colorScheme = theme; }, signal);
    if (slide) {
      const refit = fillSlide(slide, (height) => {
        frame.element.style.setProperty('--room', `${height}px`);
        this.#handout.fitInto(element.clientWidth, height);
      }, signal);
      this.#deck = joinDeck({ element, slide, app, onPrintView: () => this.#showHandout(refit) }, signal);
    }
    followClicker({ element, app, frame, deck: this.#deck }, signal);
    scheduleLoad(element, () => this.#load(), { isOnSlide: Boolean(slide), signal });
    home.catch(({ message }) => this.#fail(message));
  }

  /** Whether the page has removed the embed, but not the block. */
  get hasLostEmbed() {
    return !this.#overlay.isAttached;
  }

  /**
   * Sets the script. The run continues if it is the same, as when a highlighter has only recoloured the text.
   * @param {string} script
   */
  setScript(script) {
    if (script === this.#script) return;
    this.#script = script;
    const outline = readOutline(script);
    this.#frame.setOutline(outline);
    this.#handout.setOutline(outline);
    this.#app.setScript(script, outline.captions.length);
    this.#deck?.update();
    requestPictures(this.#handout, script, this.#lifetime.signal);
  }

  /** Removes the embed, and stops watching the page. */
  dispose() {
    this.#lifetime.abort();
    this.#endTurn(false);
    this.#overlay.remove();
  }

  /** @returns {Promise<boolean>} True once the app has started, or false if it fails or the block is disposed of first. */
  async #load() {
    const { signal } = this.#lifetime;
    const home = await this.#home.catch(() => undefined);
    if (signal.aborted || home === undefined || this.#frame.element.hidden) return false;
    this.#app.embed.setAttribute('home', home);
    this.#frame.addEmbed(this.#app.embed);
    this.#app.watchStart(signal);
    return new Promise((resolve) => { this.#endTurn = resolve; });
  }

  #show() {
    this.#frame.setNotice('');
    this.#overlay.showText(false);
    this.#illustration.showImage(false);
    this.#endTurn(true);
    if (!Reflect.get(navigator, 'connection')?.saveData) startDrawing(this.#home);
  }

  /** @param {string} reason */
  #fail(reason) {
    if (this.#lifetime.signal.aborted) return;
    const text = `This Quorum block can't load. ${reason}`;
    if (!logged.has(text)) console.error(text);
    logged.add(text);
    this.#frame.setNotice(text);
    this.#overlay.showText(!this.#frame.element.hidden);
    this.#illustration.showImage(true);
    // A clicker passes the block.
    this.#app.progress = { stop: 0, lastStop: 0, isUnderWay: false };
    this.#deck?.update();
    this.#endTurn(false);
  }

  /**
   * Shows the pictures on the screen too, for a deck's print view.
   * @param {() => void} refit
   */
  #showHandout(refit) {
    this.#frame.element.hidden = true;
    this.#handout.showOnScreen();
    refit();
    startDrawing(this.#home);
  }
}

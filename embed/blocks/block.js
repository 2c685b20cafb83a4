// The life cycle of one code block: it waits until it nears the viewport, loads its embed, and shows it once the app has started.

import { Overlay, removeLeftovers } from './overlay.js';
import { scheduleLoad } from './queue.js';
import { followTheme } from './theme.js';

export class Block {
  #element;
  #embed = document.createElement('quorum-cluster');
  #lifetime = new AbortController();
  /** @type {Overlay | undefined} Absent until the block loads. */
  #overlay;

  /**
   * @param {HTMLElement} element The outermost element of the code block.
   * @param {string} home The URL of Quorum's folder.
   */
  constructor(element, home) {
    this.#element = element;
    this.#embed.setAttribute('home', home);
    removeLeftovers(element);
    scheduleLoad(element, () => this.#load(), this.#lifetime.signal);
  }

  /** Whether the page has removed the embed, but not the block. */
  get hasLostEmbed() {
    return this.#overlay?.isAttached === false;
  }

  /**
   * Sets the script. The run continues if it is the same, as when a highlighter has only recoloured the text.
   * @param {string} script
   */
  setScript(script) {
    if (script !== this.#embed.getAttribute('script')) this.#embed.setAttribute('script', script);
  }

  /** Removes the embed, and stops watching the page. */
  dispose() {
    this.#lifetime.abort();
    this.#overlay?.remove();
  }

  /** @returns {Promise<boolean>} True once the app has started, or false if the block is disposed of first. */
  async #load() {
    const { signal } = this.#lifetime;
    if (signal.aborted) return false;
    followTheme(this.#element, (theme) => { this.#embed.style.colorScheme = theme; }, signal);
    const overlay = this.#overlay = new Overlay(this.#element, this.#embed);
    this.#embed.addEventListener('height', () => this.#centreSlide(), { signal });
    return new Promise((resolve) => {
      signal.addEventListener('abort', () => resolve(false));
      this.#embed.addEventListener('ready', () => {
        overlay.show();
        this.#centreSlide();
        resolve(true);
      }, { signal });
    });
  }

  /** Makes reveal.js centre the slide again. It doesn't notice that a slide's height has changed. */
  #centreSlide() {
    if (this.#element.closest('.reveal')) dispatchEvent(new Event('resize'));
  }
}

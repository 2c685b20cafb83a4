// The app in a block's iframe, and its place among the script's stops: see src/ui/tools/scenario_bar/stops.rs.

import { watchStart } from './diagnosis.js';

/** @import { QuorumCluster } from '../quorum-cluster.js' */

/**
 * Calls a method of the app that `<quorum-cluster>` doesn't offer: see src/ui/pages/host/api.rs.
 * @param {QuorumCluster} embed
 * @param {string} method
 * @param {string | number} [argument]
 * @returns {Promise<unknown>}
 */
export const callApp = (embed, method, argument) => Reflect.get(embed, Symbol.for('quorum-call')).call(embed, method, argument);

/**
 * @typedef {object} Progress
 * @property {number} stop The number of key presses that lead to the current step.
 * @property {number} lastStop
 * @property {boolean} isUnderWay Whether the current step hasn't reached its end.
 */

/**
 * @typedef {object} AppListener
 * @property {() => string} mode Returns the block's current mode.
 * @property {() => void} onShown Called when the app shows the script, or its errors.
 * @property {(reason: string) => void} onFailure Called when the app can't start.
 * @property {() => void} onProgress Called when the app reports its progress.
 * @property {() => void} onFullScreen Called when the user presses *Full screen* or leaves it with the same button.
 */

export class App {
  embed = Object.assign(document.createElement('quorum-cluster'), { inert: true });
  /** @type {Progress} It is the presenter's wish until the app has answered. */
  progress = { stop: 0, lastStop: 0, isUnderWay: false };
  /** @type {Progress | undefined} */
  #reported;
  #pendingCalls = 0;
  #isReady = false;
  #listener;

  /**
   * @param {AppListener} listener
   * @param {AbortSignal} signal
   */
  constructor(listener, signal) {
    this.#listener = listener;
    this.embed.addEventListener('ready', () => this.#start().catch(() => {}), { signal });
    this.embed.addEventListener('full-screen', listener.onFullScreen, { signal });
    this.embed.addEventListener('progress', (/** @type {Event} */ event) => this.#report(/** @type {CustomEvent<Progress>} */ (event).detail), { signal });
    this.embed.addEventListener('error', ({ detail }) => {
      if (!this.#isReady) listener.onFailure(detail.message);
      // A script with an error has no stops.
      else if (!this.#reported) this.#report({ stop: 0, lastStop: 0, isUnderWay: false });
    }, { signal });
  }

  /**
   * Sets the script, which restarts the app.
   * @param {string} script
   * @param {number} lastStop An estimate, which the app corrects.
   */
  setScript(script, lastStop) {
    this.embed.setAttribute('script', script);
    this.progress = { stop: Math.min(this.progress.stop, lastStop), lastStop, isUnderWay: false };
    [this.#reported, this.#isReady, this.embed.inert] = [undefined, false, true];
  }

  /**
   * Watches the start of the embed, which must be in the document.
   * @param {AbortSignal} signal
   */
  watchStart(signal) {
    watchStart(this.embed, this.#listener.onFailure, signal);
  }

  /** Tells the app the block's mode. */
  updateMode() {
    if (this.#isReady) this.#call('set-block-mode', this.#listener.mode()).catch(() => {});
  }

  /**
   * Moves to a stop. Before the app has started, it only remembers the stop.
   * @param {number} stop
   * @param {{ plays: boolean }} options Whether to play there from the stop before.
   */
  moveTo(stop, { plays }) {
    this.progress = { ...this.progress, stop, isUnderWay: plays && this.#isReady };
    if (this.#isReady) this.#call(plays ? 'play-to-stop' : 'go-to-stop', stop).catch(() => {});
  }

  async #start() {
    this.#isReady = true;
    await Promise.all([this.#call('set-block-mode', this.#listener.mode()), this.#call('go-to-stop', this.progress.stop)]);
    this.embed.inert = false;
    this.#listener.onShown();
  }

  /**
   * Calls the app. It fails only if the script has changed or the block is gone, which needs no handling.
   * @param {string} method
   * @param {string | number} argument
   */
  async #call(method, argument) {
    this.#pendingCalls++;
    try {
      await callApp(this.embed, method, argument);
      // The events that a call causes come after its response, but before the next one.
      await callApp(this.embed, 'connect');
    } finally {
      this.#pendingCalls--;
    }
    if (this.#reported) this.#report(this.#reported);
  }

  /** @param {Progress} progress */
  #report(progress) {
    this.#reported = progress;
    // An older report would undo the presenter's latest key press.
    if (this.#pendingCalls > 0) return;
    this.progress = progress;
    this.#listener.onProgress();
  }
}

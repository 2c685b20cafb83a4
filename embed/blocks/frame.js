// A block's place on the screen. It has its final size and shows the first caption before the app has loaded, and the app fits it.

import { slideScale } from './decks/scale.js';
import { div, textDiv } from './dom.js';

/** @import { Outline } from './outline.js' */

/** The largest cluster for which the frame grows. A larger one has another layout. */
const MAX_MEMBERS = 9;
/** The largest cluster whose ring fits beside the log in a text column. */
const MAX_MEMBERS_BESIDE_LOG = 6;

// The heights and the breakpoints are those of styles/playground/docked.css, with room for two clients or a figure.
export const FRAME_CSS = `
.screen { direction: ltr; display: grid; grid-template-columns: minmax(0, 1fr); font: 15px/20px system-ui, sans-serif; overflow-wrap: anywhere;
  color: #1d2128; --ground: #f4f3ef; --panel: #fdfcfa; --bar: #e3eafb; --bad: #b3261e }
.screen[data-theme=dark] { color: #e7eaf0; --ground: #0f1217; --panel: #161a21; --bar: #1c2742; --bad: #ff8a80 }
.screen[hidden], .notice:empty, .notice:not(:empty) + .frame { display: none }
.notice { margin-block: 8px; padding: 10px 14px; border-left: 4px solid var(--bad); background: var(--panel) }
.frame { container-type: inline-size; contain-intrinsic-inline-size: 512px; position: relative; overflow: hidden; border-radius: 12px; background: var(--ground) }
.canvas { position: relative; transform-origin: 0 0 }
.bar { display: grid; align-content: center; min-height: 40px; padding: 7px 140px 7px 12px; background: var(--bar) }
.title { font-size: 14px; font-weight: 700 }
.caption { grid-area: 2 / 1; align-self: center }
.caption ~ .caption { visibility: hidden }
.stage { display: grid; place-items: center; --ring: clamp(262px, var(--members) * 44px + 116px, 420px); --log: calc(var(--members) * 21px + 50px);
  height: calc(max(var(--log) + 240px, min(42cqw, 520px)) + 84px) }
.stage::before { content: ''; width: 56px; height: 56px; border: 3px dashed #8886; border-radius: 50% }
@container (width >= 896px) { .stage { --log: calc(var(--members) * 28px + 60px) } }
@container (width < 896px) { .many-members .stage { height: calc(var(--ring) + var(--log) + 117px) } }
@container (width < 560px) {
  .canvas.canvas .stage { height: calc(var(--ring) + var(--log) + 302px) }
  .bar { font-size: 14px }
}
@media (prefers-reduced-motion: no-preference) { .stage:has(~ [inert])::before { animation: 4s linear infinite turn } }
@keyframes turn { to { rotate: 1turn } }
quorum-cluster { position: absolute; inset: 0; height: 100% }
quorum-cluster[inert] { opacity: 0.01 }
.canvas:has(> quorum-cluster:not([inert])) > div { visibility: hidden }

.frame.scaled { height: var(--room); background: var(--panel) }
.scaled .canvas { display: grid; grid-template: auto minmax(0, 1fr) / 100% }
.scaled .bar { min-height: 0; padding: 6px 12px; background: none; font-size: 22px; font-weight: 700; line-height: 1.18 }
.scaled .title { position: absolute; bottom: 6px; font-size: 13px; font-weight: 400 }
.scaled.scaled.scaled .stage { height: auto; margin: 0 12px 70px; border-radius: 8px; background: var(--ground) }
.frame:fullscreen, .frame:fullscreen quorum-cluster { border-radius: 0 }
@media print { .screen { display: none } }`;

export class Frame {
  #bar = div('bar');
  #canvas = div('canvas', this.#bar, div('stage'));
  #frame = div('frame', this.#canvas);
  #notice = div('notice');
  element = div('screen', this.#notice, this.#frame);
  #isOnSlide;
  /** @type {Outline} */
  #outline = { title: '', captions: [], members: 0 };

  /**
   * @param {boolean} isOnSlide
   * @param {() => void} onModeChange Called when the frame enters or leaves full screen.
   * @param {AbortSignal} signal
   */
  constructor(isOnSlide, onModeChange, signal) {
    this.#isOnSlide = isOnSlide;
    this.#notice.setAttribute('role', 'alert');
    this.#frame.classList.toggle('scaled', isOnSlide);
    const observer = new ResizeObserver(() => this.#scale());
    observer.observe(this.#frame);
    signal.addEventListener('abort', () => observer.disconnect());
    this.#frame.addEventListener('fullscreenchange', () => {
      if (!this.isFullScreen) this.element.style.minHeight = '';
      this.#scale();
      onModeChange();
    });
  }

  get isFullScreen() {
    return this.#frame.matches(':fullscreen');
  }

  /** The argument of the app's method `set-block-mode`. */
  get mode() {
    if (this.isFullScreen) return 'full-screen';
    return this.#isOnSlide ? 'slide' : 'inline';
  }

  /** @param {Outline} outline */
  setOutline(outline) {
    const { title, captions, members } = this.#outline = outline;
    // The hidden captions make the bar as high as the app's.
    this.#bar.replaceChildren(textDiv('title', title), ...captions.map((caption) => textDiv('caption', caption)));
    this.#canvas.style.setProperty('--members', String(Math.min(members, MAX_MEMBERS)));
    this.#canvas.classList.toggle('many-members', members > MAX_MEMBERS_BESIDE_LOG);
    this.#scale();
  }

  /** @param {HTMLElement} embed */
  addEmbed(embed) {
    this.#canvas.append(embed);
  }

  /**
   * Shows the reason why the app can't load instead of the frame, or the frame again for an empty text.
   * @param {string} text
   */
  setNotice(text) {
    this.#notice.textContent = text;
  }

  async toggleFullScreen() {
    if (this.isFullScreen) return document.exitFullscreen();
    // The page keeps its scroll position.
    this.element.style.minHeight = `${this.element.offsetHeight}px`;
    return this.#frame.requestFullscreen();
  }

  /** Scales a slide's canvas up or down to the frame. */
  #scale() {
    const isScaled = this.#frame.classList.toggle('scaled', this.mode !== 'inline');
    const { style } = this.#canvas;
    if (!isScaled) {
      style.width = style.height = style.transform = '';
      return;
    }
    const { clientWidth: width, clientHeight: height } = this.#frame;
    if (width === 0 || height === 0) return;
    const scale = slideScale(width, height, this.#outline);
    Object.assign(style, { width: `${width / scale}px`, height: `${height / scale}px`, transform: `scale(${scale})` });
  }
}

// Draws the pictures of all blocks in advance, because `beforeprint` can't wait. One temporary iframe draws them while the page is idle.

import { callApp } from '../app.js';

/** @import { Handout } from './handout.js' */

/**
 * @typedef {object} Drawing The response of src/ui/tools/image_export/handout.rs.
 * @property {string[]} panels SVG documents.
 * @property {string} conclusion
 * @property {[string, string][]} fonts Each family with its file in Base64.
 */

/** The longest wait for an idle moment, in milliseconds. A block that plays leaves none. */
const IDLE_TIMEOUT_MS = 2_000;
/** The prefix of the app's font families in the host page, whose own fonts may have the same names. */
const FONT_PREFIX = 'Quorum ';

/** @type {Map<Handout, string>} The handouts without pictures, with their scripts. */
const waiting = new Map();
/** @type {Promise<string> | undefined} The URL of Quorum's folder, once drawing is allowed. */
let home;
let isDrawing = false;
let hasFonts = false;

/** @returns {Promise<unknown>} */
const idle = () => new Promise((resolve) => {
  // Safari has no `requestIdleCallback`.
  if (globalThis.requestIdleCallback === undefined) setTimeout(resolve, IDLE_TIMEOUT_MS / 10);
  else requestIdleCallback(resolve, { timeout: IDLE_TIMEOUT_MS });
});

/** @param {Drawing['fonts']} fonts */
function addFonts(fonts) {
  for (const [family, data] of hasFonts ? [] : fonts) {
    document.fonts.add(new FontFace(FONT_PREFIX + family, Uint8Array.from(atob(data), (byte) => byte.charCodeAt(0)), { weight: '400 700' }));
  }
  hasFonts = true;
}

/**
 * Parses a picture. Unlike an `<img>`, an inline SVG has text that a PDF can search, and shares the fonts.
 * @param {string} text
 */
function parsePicture(text) {
  const renamed = text.replaceAll(/ font-family="(?:&quot;)?([\w ]+)(?:&quot;)?,/g, ` font-family="${FONT_PREFIX}$1,`);
  const svg = new DOMParser().parseFromString(renamed, 'image/svg+xml').documentElement;
  if (!(svg instanceof SVGSVGElement)) throw new TypeError('The picture is not an SVG.');
  return svg;
}

/**
 * Adds an invisible embed to the page. One faint pixel remains, because browsers throttle an iframe that isn't rendered.
 * @param {string} url The URL of Quorum's folder.
 */
function addEmbed(url) {
  const embed = document.createElement('quorum-cluster');
  for (const [name, value] of Object.entries({ home: url, show: 'stage', play: 'no', theme: 'light' })) embed.setAttribute(name, value);
  embed.style.width = '800px';
  const holder = Object.assign(document.createElement('div'), { inert: true });
  holder.style.cssText = 'position: fixed; top: 0; left: 0; width: 1px; height: 1px; overflow: hidden; opacity: 0.01';
  holder.attachShadow({ mode: 'closed' }).append(embed);
  // Removing the embed rejects its calls.
  embed.addEventListener('error', () => holder.remove());
  document.body.append(holder);
  return { embed, holder };
}

async function drawWaiting() {
  if (isDrawing || !home || waiting.size === 0) return;
  isDrawing = true;
  const url = await home;
  await idle();
  const { embed, holder } = addEmbed(url);
  for (const [handout, script] of waiting) {
    try {
      const { panels, conclusion, fonts } = /** @type {Drawing} */ (await callApp(embed, 'draw-handout', script));
      await idle();
      addFonts(fonts);
      if (waiting.get(handout) === script) handout.setPictures(panels.map(parsePicture), conclusion);
    } catch {
      // The block keeps its captions. If its script has an error, the app shows that.
    }
    if (waiting.get(handout) === script) waiting.delete(handout);
  }
  holder.remove();
  isDrawing = false;
}

/**
 * Asks for the pictures of a script. They replace those of an earlier request.
 * @param {Handout} handout
 * @param {string} script
 * @param {AbortSignal} signal
 */
export function requestPictures(handout, script, signal) {
  // A new entry comes last, where a running loop still finds it.
  waiting.delete(handout);
  waiting.set(handout, script);
  signal.addEventListener('abort', () => waiting.delete(handout));
  drawWaiting().catch(() => {});
}

/**
 * Starts to draw the pictures that have been asked for, and later ones.
 * @param {Promise<string>} url The URL of Quorum's folder. The blocks report its error.
 */
export function startDrawing(url) {
  home = url;
  drawWaiting().catch(() => {});
}

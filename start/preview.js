// Shows the prerendered markup of a page until the app has loaded. src/ui/prerender/loading_previews.rs writes the files.

import { courseLink, element } from './dom.js';
import { coverApp } from './handover.js';
import { ringAt } from './ring-layout.js';

/** @typedef {{ title: string, html: number[], placeholder?: number[], layout?: string }} Step The numbers are indexes of `parts`. */

const parameters = new URLSearchParams(location.search);
const lesson = parameters.get('lesson');
const preview = element('#preview');
/** The single file has no release, and no previews beside it. */
const release = document.querySelector('meta[name=release]')?.getAttribute('content');

/** @param {string} path */
const load = (path) => fetch(`${path}?release=${release}`).then((response) => (response.ok ? response : Promise.reject(new Error(path))));

/** @param {string} key */
function stored(key) {
  try {
    return localStorage.getItem(`quorum.${key}`);
  } catch {
    return null;
  }
}

/**
 * Returns the lesson's value in a stored list of `name:value` entries.
 * @param {string} key
 */
const storedForLesson = (key) => stored(key)?.split(' ').find((word) => word.startsWith(`${lesson}:`))?.split(':')[1];

/** Returns the name of the preview for the URL. There is none if the page depends on a link, a stored run or a file. */
function previewName() {
  const route = document.documentElement.dataset.opens;
  if (!release || location.hash || parameters.has('show') || parameters.has('view')) return undefined;
  if (route === 'lesson' && courseLink(lesson)) return `lessons/${lesson}`;
  if (route === 'lesson') return /^questions\/[\w-]+$/.exec(lesson ?? '')?.[0];
  if (route === 'workbench') return stored('run') || parameters.get('workbench') || parameters.has('compare') ? undefined : route;
  return route === 'proofs' || route === 'incident' ? route : undefined;
}

/**
 * Moves the placeholder ring to where the stage will have its members.
 * @param {HTMLElement} stage
 * @param {import('./ring-layout.js').LayoutTable} table
 */
function placeRing(stage, table) {
  const ring = ringAt(table, stage.clientWidth, stage.clientHeight);
  ['center', 'axis-x', 'axis-y', 'radius'].forEach((name, k) => stage.style.setProperty(`--${name}`, String(ring[k])));
}

/** Measures the height that a question leaves for the picture above it. The style sheet uses that on phones. */
function fitAnswers() {
  const [main, picture, text] = ['main', '.asks .lesson-picture', '.lesson-text'].map((selector) => element(selector, preview));
  main.style.removeProperty('--picture');
  if (picture) main.style.setProperty('--picture', `${picture.clientHeight + text.clientHeight - text.scrollHeight}px`);
}

/**
 * @param {Step} step
 * @param {string[]} parts
 */
async function showStep({ title, html, placeholder, layout }, parts) {
  document.title = title;
  // Tab must not lead to the links behind the preview.
  element('#welcome-page').inert = true;
  coverApp(preview);
  document.documentElement.dataset.previewed = '';
  preview.innerHTML = html.map((i) => parts[i]).join('');
  for (const one of preview.querySelectorAll('[data-style]')) /** @type {HTMLElement} */ (one).style.cssText = one.getAttribute('data-style') ?? '';
  const absent = [stored('marks') && '.new-marks', parameters.has('alone') && '.topbar select'];
  if (parameters.get('alone') !== 'marked') absent.push('.lesson-question > .small');
  for (const selector of absent) if (selector) preview.querySelector(selector)?.remove();
  fitAnswers();
  void document.fonts.ready.then(fitAnswers);
  if (parameters.has('poster') && lesson) element('.forward', preview).focus({ preventScroll: true });
  const stage = element('.stage', preview);
  if (!placeholder || !stage) return;
  if (layout) {
    const table = await (await load(layout)).json();
    placeRing(stage, table);
    new ResizeObserver(() => placeRing(stage, table)).observe(stage);
  }
  stage.insertAdjacentHTML('beforeend', placeholder.map((i) => parts[i]).join(''));
}

/**
 * Loads a lesson's source into the page, where the app finds it.
 * @param {string} path Without the extension.
 */
async function preloadSource(path) {
  const block = Object.assign(document.createElement('script'), { type: 'text/plain', textContent: await (await load(`${path}.txt`)).text() });
  block.dataset.src = `${path}.md`;
  document.head.append(block);
}

/**
 * Shows the preview, at the step of the URL or of the stored progress. The app starts without it if it cannot be loaded.
 * @param {Promise<unknown>} styleSheet
 */
export async function showPreview(styleSheet) {
  const [name, code] = [previewName(), document.documentElement.lang.split('-')[0]];
  const file = name && load(`previews/${name}.${code}.json`).then((response) => response.json()).catch(() => undefined);
  /** @type {[{ source?: string, steps: Step[], parts: string[] } | undefined, unknown]} */
  const [loaded] = await Promise.all([file, styleSheet]);
  if (!loaded || element('#app').firstChild) return preview.remove();
  const number = [parameters.get('step'), storedForLesson('lessons')].map(Number).find((one) => Number.isInteger(one) && one > 0) ?? 1;
  const step = Math.min(number, loaded.steps.length) - 1;
  // The prerendered end screen has the score of a student who has answered nothing. An LMS stores the answers itself.
  const mayHaveAnswers = storedForLesson('scores') || parameters.get('alone') === 'marked';
  if (loaded.source && step === loaded.steps.length - 1 && mayHaveAnswers) return preview.remove();
  preview.dataset.step = String(step);
  void Promise.allSettled([showStep(loaded.steps[step], loaded.parts), loaded.source && preloadSource(loaded.source)]);
}

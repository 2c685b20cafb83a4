// Shows the student's progress in the course on the home page. src/ui/prerender/course_overview.rs renders the markup.

import { element } from '../dom.js';
import { press } from '../early-press.js';
import { finishedLessons } from './progress.js';

/** @typedef {ReturnType<typeof finishedLessons>} Finished */

/** The same query as in overview.css. In wider windows, the parts are side by side and always open. */
const isNarrow = matchMedia('(width < 60em)');

/**
 * Returns a text of `#welcome-words` with one element per language. CSS shows one of them.
 * @param {string} name
 * @param {Record<string, number>} [values]
 * @returns {HTMLElement[]}
 */
function translations(name, values = {}) {
  const { content } = /** @type {HTMLTemplateElement} */ (element('#welcome-words'));
  return [...content.querySelectorAll(`.${name}`)].map((text) => Object.assign(document.createElement('span'), {
    lang: text.getAttribute('lang'),
    textContent: text.textContent?.replace(/\{(\w+)\}/g, (_, key) => String(values[key])),
  }));
}

const parts = () => /** @type {HTMLDetailsElement[]} */ ([...document.querySelectorAll('.course .part')]);

/** @param {ParentNode} parent */
const lessonLinks = (parent) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll('a[data-lesson]')]);

/** @param {ParentNode} parent */
const unfinishedLinks = (parent) => lessonLinks(parent).filter((link) => !link.hasAttribute('data-done'));

/**
 * Ticks a finished lesson, and shows its score instead of its duration.
 * @param {HTMLElement} link
 * @param {Finished} finished
 */
function showLesson(link, finished) {
  const { lesson = '', minutes } = link.dataset;
  const score = finished.get(lesson);
  const result = score ? translations('lesson-score', { n: score.right, all: score.all }) : translations('lesson-done');
  link.toggleAttribute('data-done', finished.has(lesson));
  link.removeAttribute('data-next');
  link.nextElementSibling?.replaceChildren(...finished.has(lesson) ? result : [`${minutes} min`]);
}

/**
 * Shows the progress of a part, and points its button at its first unfinished lesson.
 * @param {HTMLElement} part
 * @param {boolean} isCurrent
 */
function showPart(part, isCurrent) {
  const [all, left] = [lessonLinks(part).length, unfinishedLinks(part)];
  const values = { n: all - left.length, all, minutes: left.reduce((sum, link) => sum + Number(link.dataset.minutes), 0) };
  for (const status of part.querySelectorAll('.part-status')) {
    status.replaceChildren(...values.n === 0 ? [`${values.minutes} min`] : translations(left.length > 0 ? 'part-left' : 'part-done', values));
  }
  const button = element('.btn', part);
  button.hidden = left.length === 0;
  button.classList.toggle('primary', isCurrent);
  button.setAttribute('href', left[0]?.getAttribute('href') ?? '#course');
  element('.part-verb', button).replaceChildren(...translations(values.n === 0 ? 'start-part' : 'next-short'));
  part.toggleAttribute('data-current', isCurrent);
  if (isCurrent) left[0].toggleAttribute('data-next', true);
}

/**
 * Returns the unfinished part in which the student has finished a lesson most recently. Without one, it is the first part,
 * or the only one left. After the first part, the student chooses.
 * @param {Finished} finished
 * @returns {HTMLElement | undefined}
 */
function currentPart(finished) {
  const unfinished = parts().filter((part) => unfinishedLinks(part).length > 0);
  const partOf = (/** @type {string} */ name) => unfinished.find((part) => lessonLinks(part).some((link) => link.dataset.lesson === name));
  return [...finished.keys()].toReversed().map(partOf).find(Boolean)
    ?? unfinished.find((part) => part === parts()[0] || unfinished.length === 1);
}

/**
 * Points the top bar's link at a returning student's next lesson, which saves scrolling.
 * @param {HTMLElement | undefined} next
 */
function showTopBarLink(next) {
  const link = element('#welcome-continue');
  link.classList.toggle('resumes', Boolean(next));
  link.setAttribute('href', next?.getAttribute('href') ?? '#course');
  link.replaceChildren(...(next ? ['next', 'next-short'] : ['nav-course']).map((name) => {
    const label = document.createElement('span');
    label.append(...translations(name));
    return label;
  }));
}

function expandParts() {
  for (const part of parts()) {
    part.open = !isNarrow.matches || part.hasAttribute('data-current');
    element('summary', part).tabIndex = isNarrow.matches ? 0 : -1;
  }
}

function showProgress() {
  // The app has removed the home page.
  if (!document.getElementById('welcome-page')) return;
  const [finished, links] = [finishedLessons(), lessonLinks(document)];
  for (const link of links) showLesson(link, finished);
  const current = currentPart(finished);
  for (const part of parts()) showPart(part, part === current);
  const puzzleCount = document.querySelectorAll('#puzzles [data-done]').length;
  document.getElementById('puzzles-status')?.replaceChildren(...puzzleCount > 0 ? translations('puzzles-done', { n: puzzleCount }) : []);
  const hasStarted = links.some((link) => link.hasAttribute('data-done'));
  const isChoosing = !current && parts().some((part) => unfinishedLinks(part).length > 0);
  showTopBarLink(hasStarted && !isChoosing ? unfinishedLinks(current ?? document)[0] : undefined);
  expandParts();
}

/** Passes Export and Import to the app, which owns the saved work: see src/ui/tools/work_file.rs. */
function handleProgressFiles() {
  element('#welcome-save').addEventListener('click', () => press('export-work'));
  element('#welcome-open').addEventListener('change', () => {
    element('#welcome-said').replaceChildren();
    press('import-work');
  });
  window.addEventListener('quorum-progress', showProgress);
}

/** Shows the course with the stored progress, and makes its controls work. */
export function showCourse() {
  showProgress();
  handleProgressFiles();
  const toggle = document.getElementById('puzzles-toggle');
  toggle?.addEventListener('click', () => toggle.setAttribute('aria-expanded', String(toggle.getAttribute('aria-expanded') === 'false')));
  element('.course').hidden = false;
  isNarrow.addEventListener('change', expandParts);
  // The student returns from a lesson, or works on one in another tab.
  window.addEventListener('pageshow', ({ persisted }) => persisted && showProgress());
  window.addEventListener('storage', ({ key }) => /^quorum\.(lessons|scores)$/.test(key ?? '') && showProgress());
}

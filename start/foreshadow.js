// A preview of the page until the program is loaded: the text of a lesson and the cluster, in the style of the program
// and where it will draw them. So people can read and go on meanwhile, and nothing moves when the program starts.

import { guide } from './guide.js';
import { handOver } from './hand-over.js';
import { standIn } from './poster.js';
import { say } from './words.js';

const root = document.documentElement;
const isQuestion = (name) => /^questions\/[\w-]+$/.test(name);

/** The text of a lesson of the course, or of a question: in the language of the page, or in English. */
async function text(name) {
  for (const code of new Set([root.lang.split('-')[0], 'en'])) {
    const file = `${isQuestion(name) ? name : `lessons/${name}`}/${code}`;
    // A page that is a single file contains the text.
    const there = document.querySelector(`script[data-src="${file}.md"]`);
    if (there) return there.textContent;
    const response = await fetch(`${file}.txt`);
    if (!response.ok) continue;
    const block = Object.assign(document.createElement('script'), { type: 'text/plain', textContent: await response.text() });
    block.dataset.src = `${file}.md`;
    // The program finds it here, and need not load it again.
    document.head.append(block);
    return block.textContent;
  }
  return '';
}

const bar = () => `<header class="topbar"><span class="brand">${document.querySelector('.brand').innerHTML}</span></header>`;

const stage = '<div class="stagewrap"><div class="stage"></div></div>';

const lesson = () => `<div class="page lesson">${bar()}<main>
  <section class="words"><div class="lesson-text" data-is=".lesson-text"></div><p class="visually-hidden" aria-live="polite"></p></section>
  <div class="lesson-foot"></div><div class="lesson-picture">${stage}</div><div class="lesson-tools" data-used="false"></div>
  <div class="lesson-say"></div><footer class="transport"></footer>
</main></div>`;

/** An embedded cluster. The embedding page says what is shown. */
const embedded = `<div class="page lesson embedded"><main class="lesson-world">${stage}
  <div class="say"></div><footer class="transport"></footer></main></div>`;

/** The hints of the first visit, as the program gives them. */
function hints() {
  try {
    if (localStorage.getItem('quorum.hints') || location.hash) return '';
  } catch {}
  const items = ['member', 'cut', 'time'].map((hint) => `<li>${say(hint)}</li>`);
  return `<aside class="hints"><ol>${items.join('')}</ol><span class="btn primary">${say('read')}</span></aside>`;
}

const workbench = () => `<div class="page">${bar()}<main class="stage"></main>${hints()}</div>`;

/**
 * Takes the preview away. The text disappears at once, but the picture a moment later, with `element`: the stage of the program is
 * empty until its size is known.
 */
function leave(element) {
  const picture = element.querySelector('.poster-ring');
  if (picture) {
    const { left, top, width, height } = picture.parentNode.getBoundingClientRect();
    picture.style.cssText = `position:fixed;left:${left}px;top:${top}px;width:${width}px;height:${height}px`;
    element.append(picture);
  }
  element.firstChild?.remove();
}

/**
 * Shows the preview in an element, once `styled`, the style sheet of the program, is loaded. `gone` of the result resolves when the
 * program has taken over.
 */
export async function foreshadow(element, styled) {
  const gone = handOver(element, () => leave(element));
  const wishes = new URLSearchParams(location.search);
  const name = wishes.get('lesson');
  const isKnown = isQuestion(name) || document.querySelector(`a[data-lesson="${CSS.escape(name ?? '')}"]`);
  const [words] = await Promise.all([isKnown ? text(name).catch(() => '') : '', styled]);
  // The course in index.html has no questions.
  if (isQuestion(name)) document.title = /^title: (.+)/m.exec(words)?.[1] ?? document.title;
  // Tab must not lead to the links behind the preview.
  document.getElementById('welcome-page').inert = true;
  element.innerHTML = name !== null ? lesson() : wishes.has('show') ? embedded : workbench();
  const drawRing = (members) => {
    const stage = element.querySelector('.stage');
    stage.innerHTML = '';
    // Whoever decides as one member does not see the ring.
    if (!element.querySelector('.decides')) standIn(stage, members, name !== null);
  };
  if (name === null) drawRing(5);
  else guide(element.firstChild, words, wishes, drawRing);
  return { gone };
}

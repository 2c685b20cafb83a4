// The static parts of the home page: the top bar, the first frame, the course and the FAQ. Their HTML is in index.html.

import { element } from './dom.js';
import { opensElsewhere, press } from './early-press.js';
import { changesTheme, remember } from './theme.js';
import { withVisitSettings } from './visit.js';
import { say } from './words.js';

const root = document.documentElement;
const at = (id) => document.getElementById(`welcome-${id}`);

/** Makes the top bar and the course work. */
export function show() {
  changesTheme(element('#theme'));
  // The workbench's theme button toggles the theme that the app knows of: see src/ui/app/preferences.rs.
  element('#theme').addEventListener('click', () => dispatchEvent(new Event('quorum-theme')));
  element('#language').onclick = ({ currentTarget: button }) => {
    const languages = [...button.children].map(({ lang }) => lang);
    root.lang = languages[(languages.indexOf(root.lang) + 1) % languages.length];
    remember('quorum.language', root.lang);
    leadToPages();
    if (element('#app').firstChild) press('language');
  };
  leadToPages();
  showProgress();
  at('save').onclick = ({ currentTarget: link }) => { link.href = URL.createObjectURL(new Blob([progress()])); };
  at('open').onchange = async ({ currentTarget: field }) => {
    const text = (await field.files[0]?.text() ?? '').trim();
    field.value = '';
    const isProgress = /^[\w./-]+:(done|\d+)( [\w./-]+:(done|\d+))*$/.test(text);
    if (isProgress) remember('quorum.lessons', text);
    at('said').textContent = say(isProgress ? 'opened' : 'no-progress');
    showProgress();
  };
  for (const list of document.querySelectorAll('.course')) list.hidden = false;
  // The browser has scrolled to the fragment while the lists were hidden, and the page was too short for that.
  const isNewVisit = performance.getEntriesByType('navigation')[0]?.type === 'navigate';
  if (location.hash === '#course' && isNewVisit) document.getElementById('course').scrollIntoView();

  for (const area of [at('bar'), at('page')]) {
    area.addEventListener('click', (event) => {
      // A lesson opens at once. In a new tab, its page does.
      const lesson = /^lessons\/([^/]+)\//.exec(event.target.closest('a[href]')?.getAttribute('href'))?.[1];
      if (!lesson || opensElsewhere(event)) return;
      event.preventDefault();
      location.href = withVisitSettings(`?lesson=${lesson}`);
    });
  }
  // Back from a lesson.
  addEventListener('pageshow', ({ persisted }) => persisted && at('page') && showProgress());
}

/** Has the links to lessons and questions lead to their pages in the language of the reader. */
function leadToPages() {
  const [code] = root.lang.split('-');
  for (const link of document.querySelectorAll('a:is([href^="lessons/"], [href^="questions/"], [href^="glossary/"])')) {
    link.setAttribute('href', link.getAttribute('href').replace(/[^/]*$/, code === 'en' ? '' : `${code}.html`));
  }
}

/** How far somebody is in the lessons, as the program writes it: see `src/ui/tools/lesson/progress.rs`. */
function progress() {
  try {
    return localStorage.getItem('quorum.lessons') ?? '';
  } catch {
    return '';
  }
}

/** Ticks the lessons that were done, and makes the button lead to the next one. */
function showProgress() {
  const done = new Set(progress().split(' ').filter((one) => one.endsWith(':done')).map((one) => one.slice(0, -5)));
  const links = [...document.querySelectorAll('.course a[data-lesson]')];
  for (const link of links) {
    link.toggleAttribute('data-done', done.has(link.dataset.lesson));
    link.removeAttribute('data-next');
  }
  const next = links.find((link) => !link.hasAttribute('data-done')) ?? links[0];
  if (!next) return;
  next.toggleAttribute('data-next', true);
  next.closest('details').open = true;
  if (next === links[0]) return;
  const begin = document.querySelector('.begin a');
  begin.href = next.getAttribute('href');
  const { number } = next.dataset;
  for (const words of begin.querySelectorAll('[lang]')) words.textContent = say('next', words.lang).replace('{n}', number);
  document.querySelector('.begin small').textContent = '';
  // The top bar has the same link, so that a returning student need not scroll.
  const link = at('continue');
  link.href = next.getAttribute('href');
  link.replaceChildren(...['next', 'next-short'].map((key) => {
    const words = document.createElement('span');
    words.append(...[...begin.children].map(({ lang }) => (
      Object.assign(document.createElement('span'), { lang, textContent: say(key, lang).replace('{n}', number) })
    )));
    return words;
  }));
  link.classList.add('resumes');
}

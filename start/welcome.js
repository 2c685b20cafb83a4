// The static parts of the home page: the top bar, the first frame, the course and the FAQ. Their HTML is in index.html.

import { showCourse } from './course/overview.js';
import { element } from './dom.js';
import { opensElsewhere, press } from './early-press.js';
import { changesTheme, remember } from './theme.js';
import { withVisitSettings } from './visit.js';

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
  showCourse();
  // The browser has scrolled to the fragment while the course was hidden, and the page was too short for that.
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
}

/** Has the links to lessons and questions lead to their pages in the language of the reader. */
function leadToPages() {
  const [code] = root.lang.split('-');
  for (const link of document.querySelectorAll('a:is([href^="lessons/"], [href^="questions/"], [href^="glossary/"])')) {
    link.setAttribute('href', link.getAttribute('href').replace(/[^/]*$/, code === 'en' ? '' : `${code}.html`));
  }
}

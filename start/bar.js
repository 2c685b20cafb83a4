// The top bar of the pages that need no program: theme, language, and the way to other pages.

import { nameFiles } from './links.js';
import { handleMenu } from './menu.js';
import { changesTheme, remember } from './theme.js';
import { keepVisitSettings } from './visit.js';

const site = document.querySelector('.brand').href;
nameFiles(site);
keepVisitSettings(site);
handleMenu();
changesTheme(document.getElementById('theme'));
// Whoever reads in a language gets the other pages in it, too.
for (const link of document.querySelectorAll('.topbar a')) {
  link.addEventListener('click', () => remember('quorum.language', link.lang || document.documentElement.lang));
}

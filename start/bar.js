// The top bar of the static pages: search, theme, language and navigation.

import { nameFiles } from './links.js';
import { handleMenu } from './menu.js';
import { handleSearch } from './search/open.js';
import { changesTheme, remember } from './theme.js';
import { keepVisitSettings } from './visit.js';

const site = document.querySelector('.brand').href;
nameFiles(site);
keepVisitSettings(site);
handleMenu();
handleSearch(site, site);
changesTheme(document.getElementById('theme'));
// Whoever reads in a language gets the other pages in it, too.
for (const link of document.querySelectorAll('.topbar a')) {
  link.addEventListener('click', () => remember('quorum.language', link.lang || document.documentElement.lang));
}

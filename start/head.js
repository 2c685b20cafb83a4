// The first script of index.html. Before anything is drawn, it puts the theme, the language and the route on the root element.

import { handleCrashes } from './crash.js';
import { routeOf } from './route.js';

const root = document.documentElement;
const isFramed = self !== parent;
const parameters = new URLSearchParams(location.search);
const meta = (/** @type {string} */ name) => document.querySelector(`meta[name=${name}]`)?.getAttribute('content');

/** @param {string} name */
function preference(name) {
  try {
    return localStorage.getItem(`quorum.${name}`);
  } catch {
    return null;
  }
}

// A lesson that was saved as a web page opens that lesson.
const opens = meta('opens');
if (opens && !location.search && !location.hash) location.replace(opens);

// An iframe follows its host page instead: see start/follow.js.
const theme = /^(light|dark)$/.exec(parameters.get('theme') ?? '')?.[0] ?? (isFramed ? null : preference('theme'));
if (theme) root.dataset.theme = theme;

// Regions are ignored, so pt-PT gets pt-BR.
const primary = (/** @type {string} */ tag) => tag.split(/\W/)[0].toLowerCase();
const language = primary(parameters.get('lang') ?? preference('language') ?? navigator.language);
root.lang = meta('languages')?.split(' ').find((tag) => primary(tag) === language) ?? root.lang;

if (preference('tour')) root.dataset.toured = '';
if (isFramed) root.dataset.framed = '';

const route = routeOf(location, isFramed);
if (route === 'home' || route === 'playground') root.dataset.playground = route === 'home' ? 'home' : 'alone';
if (route !== 'home') root.dataset.opens = route;

handleCrashes();

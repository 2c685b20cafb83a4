// Sets the theme of a static page before its first paint. start/head.js does the same.

import { followHost } from './follow.js';

let theme = /^(light|dark)$/.exec(new URLSearchParams(location.search).get('theme'))?.[0];
try {
  if (self === parent) theme ??= localStorage.getItem('quorum.theme');
} catch {}
if (theme) document.documentElement.dataset.theme = theme;
followHost();

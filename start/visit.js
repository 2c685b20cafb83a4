// Makes the `lang` and `theme` of a URL last for the visit, by adding them to the links that load another page of the site.

/**
 * Returns `href` with the current language and theme, as far as this page's URL sets them.
 * @param {string} href
 * @returns {string}
 */
export function withVisitSettings(href) {
  const [url, current] = [new URL(href, location.href), new URLSearchParams(location.search)];
  const { lang, dataset } = document.documentElement;
  // A static page has its language in its path.
  const settings = { lang: url.pathname === location.pathname ? lang.split('-')[0] : undefined, theme: dataset.theme };
  for (const [name, value] of Object.entries(settings)) {
    if (!value || !current.has(name)) continue;
    const others = url.search.slice(1).split('&').filter((pair) => pair && !pair.startsWith(`${name}=`));
    url.search = [...others, `${name}=${value}`].join('&');
  }
  return url.href;
}

/**
 * Updates each link just before it is followed, copied or opened in a tab.
 * @param {string} site The URL of the site's folder.
 */
export function keepVisitSettings(site) {
  const update = (/** @type {Event} */ { target }) => {
    const link = target instanceof Element && target.closest('a[href]:not([href^="#"])');
    if (!(link instanceof HTMLAnchorElement) || !link.href.startsWith(site)) return;
    const { href, search, hash } = new URL(withVisitSettings(link.href));
    // Other scripts recognise a link by its relative path.
    if (href !== link.href) link.setAttribute('href', link.getAttribute('href')?.split(/[?#]/)[0] + search + hash);
  };
  for (const type of ['pointerdown', 'focusin', 'click']) addEventListener(type, update, true);
}

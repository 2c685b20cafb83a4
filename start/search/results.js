// Renders search results as the options of a listbox.

/**
 * Creates an element. Strings become text nodes, so neither a query nor a document can add markup.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} attributes
 * @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function create(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/**
 * @typedef {object} Site
 * @property {string} folder The URL of the site's folder.
 * @property {string} app The URL of the app, without a query.
 * @property {boolean} isSingleFile Whether this is quorum.html, which has no static pages.
 */

/**
 * Returns the URL that opens a result. The single file has none for a glossary term.
 * @param {SearchResult} result
 * @param {Site} site
 * @param {string} language
 * @returns {string | undefined}
 */
function urlOf({ document: { kind, name }, appQuery }, { folder, app, isSingleFile }, language) {
  const [code] = language.split('-');
  const file = code === 'en' ? '' : `${code}.html`;
  if (!isSingleFile && kind === 'glossary') return `${folder}glossary/${file}#${name}`;
  if (!isSingleFile && kind === 'faq') return `${folder}questions/${name}/${file}`;
  // The app doesn't know in which language a static page was read.
  return appQuery && `${app}?${appQuery}${app === location.href.split(/[?#]/)[0] ? '' : `&lang=${code}`}`;
}

/**
 * @param {SearchResult} result
 * @param {{ labels: SearchLabels, site: Site, language: string }} context
 * @returns {HTMLAnchorElement}
 */
export function renderResult(result, { labels, site, language }) {
  const { document, snippet, keyword } = result;
  const { kind, title, step, minutes } = document;
  const href = urlOf(result, site, language);
  const marked = snippet.map(({ text, isMatch }) => (isMatch ? create('mark', {}, text) : text));
  const fallback = minutes ? labels.minutes.replace('{n}', String(minutes)) : labels.tryIt;
  const isWhole = kind === 'glossary' || (kind === 'faq' && site.isSingleFile);
  return create('a', { role: 'option', tabindex: '-1', 'data-kind': kind, ...href && { href } },
    create('small', {}, labels[kind]), ' ',
    create('b', {}, step ? `${title} › ${labels.step.replace('{n}', String(step))}` : title), ' ',
    create('span', isWhole ? {} : { class: 'site-search-excerpt' }, ...marked.length > 0 ? marked : [fallback]), ' ',
    keyword ? create('span', {}, `${labels.matches} `, create('mark', {}, keyword)) : '');
}

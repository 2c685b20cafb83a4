// Downloads the search engine and a language's index. Both are classic scripts, because a page from a `file:` URL can neither fetch
// nor import. Each leaves its contents on its own element.

/** @type {Map<string, Promise<any>>} */
const scripts = new Map();
/** @type {Map<string, Search>} */
const searches = new Map();

/**
 * Runs a script once, and returns its contents. After a failure, the next call tries again.
 * @param {string} src
 * @returns {Promise<any>}
 */
function loadScript(src) {
  const loading = scripts.get(src) ?? new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement('script'), { src, contents: undefined });
    const finish = () => {
      script.remove();
      // A captive portal may answer with something else.
      if (script.contents) return resolve(script.contents);
      scripts.delete(src);
      return reject(new Error(`${src} could not be loaded.`));
    };
    for (const type of ['load', 'error']) script.addEventListener(type, finish);
    document.head.append(script);
  });
  scripts.set(src, loading);
  return loading;
}

/**
 * @param {SearchConfig} config
 * @param {string} language A tag of `config.languages`.
 * @returns {Promise<Search>}
 */
export async function loadSearch({ engine, languages }, language) {
  const [createSearch, data] = await Promise.all([engine, languages[language].index].map(loadScript));
  const search = searches.get(language) ?? createSearch(data);
  searches.set(language, search);
  return search;
}

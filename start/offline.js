// A service worker that makes the page available offline. FILES and RELEASE describe a release; scripts/assemble.mjs
// fills them in.
//
// The cache holds one complete release. With a network, people get the newest page. If that belongs to another release,
// the cache is deleted, so that a page never has files of two releases. The new release is stored when the browser has
// installed its worker.

/** The server may have other copies of the page. */
const place = `quorum ${registration.scope} `;
const own = place + RELEASE;
/** The names of the first page in its folder. */
const pages = ['', 'index.html'];
/** How long the server may take to answer before the stored page is shown, in milliseconds. */
const patience = 4_000;

addEventListener('install', (event) => event.waitUntil(keep()));
addEventListener('activate', (event) => event.waitUntil(forgetOthers()));
addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(registration.scope)) return;
  const path = request.url.split(/[?#]/)[0].slice(registration.scope.length);
  if (request.mode !== 'navigate') event.respondWith(kept(request));
  else if (pages.includes(path)) event.respondWith(newest(request, path));
  else event.respondWith(other(request, path));
});

async function keep() {
  const cache = await caches.open(own);
  await cache.addAll(FILES);
  for (const name of pages) {
    const page = await fetch(`./${name}`).catch(() => null);
    const text = await page?.text();
    // The server may have a newer release by now, answer with a login, or have no page for a folder.
    if (!text?.includes(RELEASE)) continue;
    // Browsers refuse to open a stored response that came from a redirect, so this makes a new one.
    return cache.put('./', new Response(text, page));
  }
  await caches.delete(own);
  throw new Error('The files are of two releases.');
}

async function forgetOthers() {
  for (const name of await caches.keys()) if (name.startsWith(place) && name !== own) await caches.delete(name);
}

/** The page as the server has it now, or else the stored one. */
async function newest(request, path) {
  const old = await caches.match('./', { cacheName: own });
  try {
    const page = await fetch(registration.scope + path, { cache: 'no-cache', redirect: 'manual', signal: old && AbortSignal.timeout(patience) });
    // The browser itself follows a redirect to a login or to a new address.
    if (page.type === 'opaqueredirect') return await fetch(request);
    // A page that is no release, such as a login, does not delete the cache.
    const [, release] = /<meta name="release" content="(\w+)"/.exec(await page.clone().text()) ?? [];
    if (release && release !== RELEASE) await caches.delete(own);
    return page.ok ? page : old ?? page;
  } catch (error) {
    if (old) return old;
    throw error;
  }
}

/** Another page of the site. Without a network, questions are there that were read before, and the program opens others as lessons. */
async function other(request, path) {
  const cache = await caches.open(own);
  const name = registration.scope + path.replace(/\/index\.html$/, '/');
  try {
    const page = await fetch(request);
    if (page.ok && path.startsWith('questions/')) await cache.put(name, page.clone()).catch(() => {});
    return page;
  } catch (error) {
    const old = await cache.match(name, { ignoreVary: true });
    if (old) return old;
    const [, taught, asked, code] = /^(?:lessons\/([\w-]+)|(questions\/[\w-]+))\/(?:(\w\w)\.html|index\.html)?$/.exec(path) ?? [];
    const lesson = taught ?? asked;
    const first = registration.scope + (path.endsWith('.html') ? 'index.html' : '');
    if (lesson) return Response.redirect(`${first}?lesson=${lesson}${code ? `&lang=${code}` : ''}`);
    throw error;
  }
}

async function kept(request) {
  return await caches.match(request, { cacheName: own, ignoreSearch: true, ignoreVary: true }) ?? fetch(request);
}

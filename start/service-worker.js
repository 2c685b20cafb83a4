// The service worker, published as offline.js. It stores one complete release, and replaces it only by another complete one.
//
// Every file but the HTML pages has a content hash or the release in its URL, so a page never gets a file of an earlier release.

/// <reference lib="webworker" />

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));
const { scope } = worker.registration;
/** The origin may host other copies of the site. */
const cachePrefix = `quorum ${scope} `;
const cacheName = cachePrefix + RELEASE;
const HOME_PATHS = ['', 'index.html'];
/** The time after which the stored home page is shown instead of the server's. */
const TIMEOUT_MS = 4_000;

/** @param {Response} page */
const isOfThisRelease = async (page) => page.ok && (await page.clone().text()).includes(RELEASE);

async function install() {
  const cache = await caches.open(cacheName);
  // The HTTP cache may be stale.
  await cache.addAll(FILES.map((url) => new Request(url, { cache: 'no-cache' })));
  for (const path of HOME_PATHS) {
    // The server may have a newer release by now, answer with a login, or have no page for a folder.
    const page = await fetch(scope + path, { cache: 'no-cache' }).catch(() => undefined);
    if (!page || !await isOfThisRelease(page)) continue;
    // Browsers refuse to navigate to a stored response that came from a redirect, so this makes a new one.
    await cache.put(scope, new Response(await page.text(), page));
    // Otherwise the old worker would stay until all tabs are closed.
    return worker.skipWaiting();
  }
  await caches.delete(cacheName);
  throw new Error('The release changed during the installation.');
}

async function deleteOtherReleases() {
  for (const name of await caches.keys()) if (name.startsWith(cachePrefix) && name !== cacheName) await caches.delete(name);
}

/** @type {(request: Request, path: string) => Promise<Response>} Returns the server's home page, or else the stored one. */
async function homePage(request, path) {
  const stored = await caches.match(scope, { cacheName });
  try {
    const page = await fetch(scope + path, { cache: 'no-cache', redirect: 'manual', signal: stored && AbortSignal.timeout(TIMEOUT_MS) });
    // The browser itself follows a redirect to a login or to a new URL.
    if (page.type === 'opaqueredirect') return await fetch(request);
    return page.ok ? page : stored ?? page;
  } catch (error) {
    if (stored) return stored;
    throw error;
  }
}

/** @type {(request: Request, path: string) => Promise<Response>} Offline, returns an FAQ or glossary page that was read before, or redirects to the app. */
async function staticPage(request, path) {
  const cache = await caches.open(cacheName);
  const url = scope + path.replace(/\/index\.html$/, '/');
  try {
    const page = await fetch(request, { cache: 'no-cache' });
    if (/^(questions|glossary)\//.test(path) && await isOfThisRelease(page)) await cache.put(url, page.clone()).catch(() => {});
    return page;
  } catch (error) {
    const stored = await cache.match(url, { ignoreVary: true });
    if (stored) return stored;
    const [, lesson, question, code] = /^(?:lessons\/([\w-]+)|(questions\/[\w-]+))\/(?:(\w\w)\.html|index\.html)?$/.exec(path) ?? [];
    if (!lesson && !question) throw error;
    return Response.redirect(`${scope}${path.endsWith('.html') ? 'index.html' : ''}?lesson=${lesson ?? question}${code ? `&lang=${code}` : ''}`);
  }
}

worker.addEventListener('install', (event) => event.waitUntil(install()));
worker.addEventListener('activate', (event) => event.waitUntil(deleteOtherReleases()));
worker.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const path = request.url.split(/[?#]/)[0].slice(scope.length);
  if (request.mode === 'navigate') event.respondWith((HOME_PATHS.includes(path) ? homePage : staticPage)(request, path));
  // Previews are not stored: offline, the app starts at once.
  else if (path.startsWith('previews/')) event.respondWith(fetch(request).catch(() => new Response(null, { status: 204 })));
  else event.respondWith(caches.match(request, { cacheName, ignoreVary: true }).then((stored) => stored ?? fetch(request)));
});

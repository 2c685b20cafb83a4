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
/** The HTTP statuses with which a server, a proxy or a captive portal asks for a login. */
const LOGIN_STATUSES = new Set([401, 403, 407, 511]);

/** @type {(request: RequestInfo) => Promise<Response | undefined>} Looks up a stored file. A storage error counts as a miss. */
const findStored = (request) => caches.match(request, { cacheName, ignoreVary: true }).catch(() => undefined);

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

/** @type {(event: FetchEvent, path: string) => Promise<Response>} Returns the server's home page, or else the stored one. */
async function homePage({ request }, path) {
  const stored = await findStored(scope);
  if (!stored) return fetch(request, { cache: 'no-cache' });
  try {
    const page = await fetch(scope + path, { cache: 'no-cache', redirect: 'manual', signal: AbortSignal.timeout(TIMEOUT_MS) });
    // Only for the original request does the browser follow a redirect, or ask for a password.
    if (page.type === 'opaqueredirect' || LOGIN_STATUSES.has(page.status)) return await fetch(request, { cache: 'no-cache' });
    // The timeout also aborts the body, so it is read while the stored page can still replace it.
    return page.ok ? new Response(await page.arrayBuffer(), page) : stored;
  } catch {
    return stored;
  }
}

/** @type {(url: string, page: Response) => Promise<void>} */
async function storePage(url, page) {
  if (await isOfThisRelease(page)) await (await caches.open(cacheName)).put(url, page);
}

/** @type {(event: FetchEvent, path: string) => Promise<Response>} Offline, returns an FAQ or glossary page that was read before, or redirects to the app. */
async function staticPage(event, path) {
  const url = scope + path.replace(/\/index\.html$/, '/');
  try {
    const page = await fetch(event.request, { cache: 'no-cache' });
    // The browser renders the page as it arrives, without waiting for the copy.
    if (/^(questions|glossary)\//.test(path)) event.waitUntil(storePage(url, page.clone()).catch(() => {}));
    return page;
  } catch (error) {
    const stored = await findStored(url);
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
  if (request.mode === 'navigate') event.respondWith((HOME_PATHS.includes(path) ? homePage : staticPage)(event, path));
  // Previews are not stored: offline, the app starts at once.
  else if (path.startsWith('previews/')) event.respondWith(fetch(request).catch(() => new Response(null, { status: 204 })));
  else event.respondWith(findStored(request).then((stored) => stored ?? fetch(request)));
});

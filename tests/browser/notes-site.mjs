// A site with course notes, which has Quorum under a sub-path.

import { createServer } from 'node:http';
import { readFile } from 'node:fs/promises';
import path from 'node:path';

import { listen } from '../../scripts/server/files.mjs';
import { root } from '../../scripts/tools.mjs';

const HOME = '/course/quorum/';
const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };
const LAST_MODIFIED = new Date().toUTCString();

/** The block of docs/embedding.md. */
export const SCRIPT = /^```quorum\n(.*?)\n```$/ms.exec(await readFile(`${root}docs/embedding.md`, 'utf8'))[1];
export const BLOCKS_TAG = `<script type="module" src="${HOME}quorum-blocks.js"></script>`;
export const ELEMENT_TAG = `<script type="module" src="${HOME}quorum-cluster.js"></script>`;
/** Options for `pageTest`. The notes aren't Quorum's page, so axe doesn't check them. */
export const NOTES = { address: '?poster', width: 800, height: 600, look: () => {} };

/** A stand-in for the app that answers every call, and starts at once unless its script is `hang`. `post` sends the element an event. */
const STUB = `<!doctype html><script>
  window.post = (message) => parent.postMessage({ quorum: 1, ...message }, '*');
  document.documentElement.dataset.framed = '';
  addEventListener('message', ({ data }) => data.method && post({ id: data.id }));
  if (location.hash !== '#s=hang') post({ event: 'ready' });
</script>`;

/** Returns a code block as markdown-it renders it. */
export const fence = (script) => `<pre><code class="language-quorum">${script}\n</code></pre>`;

/** Returns the Markdown of `block` as *Download with images* writes it. */
export const illustratedMarkdown = (block, alt, url, stamp = '01234567-89abcdef') => `![${alt}](${url})\n\n<details data-quorum="${stamp}" markdown="1">\n<summary>Script</summary>\n\n${block}\n\n</details>`;

/**
 * Opens a page with `body` in a column of 624 px. Like Python's http.server, the server sends `Last-Modified` but no `Cache-Control`.
 *
 * `hasApp` serves the real app instead of the stub. `missing` is a pattern of paths that get a 404, `headers` are those of the page, and
 * `appHeaders` those of Quorum's files.
 * Returns the site's origin, and the paths of the files whose content it has sent.
 */
export async function openNotes(page, body, { head = BLOCKS_TAG, hasApp = false, missing, headers = {}, appHeaders = {} } = {}) {
  const sent = [];
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, 'http://localhost');
    const html = { 'content-type': 'text/html; charset=utf-8' };
    if (missing?.test(pathname)) return response.writeHead(404).end();
    if (!pathname.startsWith(HOME)) {
      return response.writeHead(200, { ...html, ...headers }).end(`<!doctype html><html lang="en"><title>Notes</title><link rel="icon" href="data:,">
        <style nonce="page">main { max-width: 624px }</style>${head}<main>${body}</main>`);
    }
    const file = pathname.slice(HOME.length) || 'index.html';
    if (file === 'index.html' && !hasApp) return response.writeHead(200, html).end(STUB);
    if (request.headers['if-modified-since'] === LAST_MODIFIED) return response.writeHead(304).end();
    sent.push(file);
    const content = await readFile(path.join(root, 'dist', file)).catch(() => null);
    const type = TYPES[path.extname(file)] ?? 'application/octet-stream';
    return response.writeHead(content ? 200 : 404, { 'content-type': type, 'last-modified': LAST_MODIFIED, 'access-control-allow-origin': '*', ...appHeaders }).end(content);
  });
  const origin = `http://127.0.0.1:${await listen(server, '127.0.0.1', 0)}`;
  page.once('close', () => server.close());
  await page.goto(`${origin}/course/notes/`);
  return { origin, sent };
}

/** Makes the pages that open from now on ask to save data. Their blocks then draw no pictures for paper. */
export const saveData = (page) => page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));

/** Returns the embeds whose apps are shown. */
export const shownEmbeds = (page) => page.locator('quorum-cluster:not([inert])');

/** Returns the app in the page's embed with this index. */
export const appIn = (page, index = 0) => page.frameLocator('quorum-cluster iframe').nth(index);

/** Resolves once the browser has laid out the page and notified its observers. */
export const afterLayout = (page) => page.evaluate(() => new Promise((resolve) => {
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve)));
}));

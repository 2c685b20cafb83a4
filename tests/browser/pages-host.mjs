// A host with the cache headers of GitHub Pages, which tests can update, take offline and slow down.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';

import { root } from '../../scripts/tools.mjs';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.wasm': 'application/wasm' };
export const OLD_HEADING = 'Where Kubernetes keeps its state';
export const NEW_HEADING = 'A corrected heading';
const read = (name) => readFileSync(path.join(root, 'dist', name));
export const oldRelease = /name="release" content="(\w+)"/.exec(read('index.html'))[1];
export const newRelease = `${oldRelease.slice(1)}x`;

/**
 * Serves dist/. After `deploy()`, it serves a release with another heading in one lesson, and with other names for the app's
 * files, whose old names are gone. If `sendPage(response, content, request)` is set, it answers the requests for HTML pages.
 */
export async function pagesHost() {
  const host = { isOnline: true, isUpdated: false, refuses: /^$/, deploy() { host.isUpdated = true; } };
  const hashed = /-([0-9a-f]{16})\.(wasm|js|css)/g;
  const server = createServer((request, response) => {
    if (!host.isOnline || host.refuses.test(request.url)) return response.destroy();
    const name = new URL(request.url, 'http://localhost').pathname.replace(/\/$/, '/index.html');
    try {
      if (host.isUpdated && name.match(hashed)) throw new Error('It is gone.');
      let content = read(name.replace('-new.', '.'));
      if (host.isUpdated && /\.(html|js|txt|json)$/.test(name)) {
        content = String(content).replaceAll(OLD_HEADING, NEW_HEADING).replaceAll(oldRelease, newRelease).replaceAll(hashed, '-$1-new.$2')
          .replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, '');
      }
      if (host.sendPage && name.endsWith('.html')) return host.sendPage(response.setHeader('content-type', 'text/html'), content, request);
      return response.writeHead(200, { 'content-type': TYPES[path.extname(name)] ?? 'text/plain', 'cache-control': 'max-age=600' }).end(content);
    } catch {
      return response.writeHead(name === '/favicon.ico' ? 204 : 404).end();
    }
  });
  await new Promise((done) => { server.listen(0, '127.0.0.1', done); });
  server.unref();
  return Object.assign(host, { url: `http://127.0.0.1:${server.address().port}/` });
}

/** Installs the server's service worker now, and waits until it is active or has failed. Returns its state. */
export const installWorker = (page) => page.evaluate(async () => {
  const registration = await navigator.serviceWorker.register('./offline.js');
  await registration.update().catch(() => {});
  const worker = registration.installing ?? registration.waiting ?? registration.active;
  while (!['activated', 'redundant'].includes(worker.state)) await new Promise((done) => { worker.addEventListener('statechange', done, { once: true }); });
  return worker.state;
});

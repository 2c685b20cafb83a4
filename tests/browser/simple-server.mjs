// A simple web server, as many people run it: it knows only the oldest file types, compresses nothing, and sends no
// header that it need not.

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import path from 'node:path';

const kinds = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.txt': 'text/plain' };

/** For `serveSimply`: a host that has no page for a folder, as S3. */
export const refusesFolders = (request, response) => /^[^?]*\/(\?|$)/.test(request.url) && response.writeHead(403).end();

/** Serves `folder` until the test ends. `first` sees each request before that, and returns true if it has answered it. */
export async function serveSimply(folder, first = () => false) {
  const server = createServer(async (request, response) => {
    if (first(request, response)) return;
    const { pathname } = new URL(request.url, 'http://localhost');
    const file = path.join(folder, pathname.endsWith('/') ? `${pathname}index.html` : pathname);
    try {
      const content = await readFile(file);
      response.setHeader('content-type', kinds[path.extname(file)] ?? 'application/octet-stream').end(content);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise((done) => { server.listen(0, '127.0.0.1', done); });
  server.unref();
  return `http://127.0.0.1:${server.address().port}/`;
}

// A server for the files of the built page: for `make run`, the tests, and the command of the npm package.

import { once } from 'node:events';
import { createServer } from 'node:http';

/** A file that has a hash in its name never changes. */
const hashed = /-[0-9a-f]{16}\.\w+$/;

/** Without a wish for a port, the first free one of these is taken, or else any. */
const usualPorts = Array.from({ length: 20 }, (_, i) => 8080 + i);

/**
 * A server for `folder` that does not listen yet. Files that also exist as .br or .gz are sent compressed.
 * `sirv` is that library: the scripts load it from their tools, and the npm package has it built in.
 */
export function fileServer(sirv, folder) {
  const files = sirv(folder, {
    // Looks for files at each request, so that a new build is served at once.
    dev: true,
    etag: true,
    brotli: true,
    gzip: true,
    setHeaders(response, pathname) {
      // A frame in a sandbox has no origin, and loads as if from another site.
      response.setHeader('access-control-allow-origin', '*');
      response.setHeader('cache-control', hashed.test(pathname) ? 'public, max-age=31536000, immutable' : 'no-cache');
    },
  });
  return createServer((request, response) => {
    try {
      // After this, the path cannot lead out of the folder.
      request.url = new URL(request.url, 'http://localhost').pathname;
    } catch {
      response.writeHead(400).end();
      return;
    }
    // A browser with a window asks for it when a page names no icon, as those around a frame in the tests.
    if (request.url === '/favicon.ico') {
      response.writeHead(204).end();
      return;
    }
    // No browser asks for parts of these files, and parts that make no sense would end the server.
    delete request.headers.range;
    files(request, response);
  });
}

/** Lets a server listen, and resolves to its port. Port 0 takes a free one. Rejects if a port that was named cannot be used. */
export async function listen(server, host, port) {
  for (const one of port === undefined ? [...usualPorts, 0] : [port]) {
    try {
      await once(server.listen(one, host), 'listening');
      break;
    } catch (error) {
      if (port !== undefined || error.code !== 'EADDRINUSE') throw error;
    }
  }
  return server.address().port;
}

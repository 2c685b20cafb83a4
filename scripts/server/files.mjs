// A server for the files of the built page: for `make run`, the tests, and the command of the npm package.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';

/** A file that has a hash in its name never changes. */
const hashed = /-[0-9a-f]{16}\.\w+$/;

/** Without a wish for a port, the first free one of these is taken, or else any. */
const usualPorts = Array.from({ length: 20 }, (_, i) => 8080 + i);

/**
 * Checks whether a URL path names a folder with an index.html.
 * @param {string} folder
 * @param {string} pathname
 */
function hasIndex(folder, pathname) {
  try {
    const index = path.join(folder, decodeURI(pathname), 'index.html');
    return index.startsWith(path.join(folder, path.sep)) && existsSync(index);
  } catch {
    return false;
  }
}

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
    let search;
    try {
      // After this, the path cannot lead out of the folder.
      ({ pathname: request.url, search } = new URL(request.url, 'http://localhost'));
    } catch {
      response.writeHead(400).end();
      return;
    }
    // A browser with a window asks for it when a page names no icon, as those around a frame in the tests.
    if (request.url === '/favicon.ico') {
      response.writeHead(204).end();
      return;
    }
    // Without its slash, the relative links of a folder's page would resolve against the parent folder.
    if (!request.url.endsWith('/') && hasIndex(folder, request.url)) {
      response.writeHead(302, { location: `./${path.posix.basename(request.url)}/${search}` }).end();
      return;
    }
    // No browser asks for parts of these files, and parts that make no sense would end the server.
    delete request.headers.range;
    // sirv doesn't handle read errors, so a file that a rebuild deletes would crash the server.
    response.on('pipe', (file) => file.on('error', () => response.destroy()));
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

// A static file server on 127.0.0.1 for the built page: used by scripts/shoot.mjs and the tests.

import path from 'node:path';

import { fileServer, listen } from './server/files.mjs';
import { root, tools } from './tools.mjs';

/** Serves `folder`; port 0 takes a free one. Resolves to the address and the server, or rejects when the port is taken. */
export async function serve(folder = path.join(root, 'dist'), port = 0) {
  const server = fileServer(tools('sirv'), folder);
  return { url: `http://127.0.0.1:${await listen(server, '127.0.0.1', port)}/`, server };
}

#!/usr/bin/env node
// Serves dist/ on 127.0.0.1 until it is stopped: at port PORT, or at 8080 or the next free one.

import path from 'node:path';

import { fileServer, listen } from './server/files.mjs';
import { root, tools } from './tools.mjs';

const server = fileServer(tools('sirv'), path.join(root, 'dist'));
try {
  const port = await listen(server, '127.0.0.1', process.env.PORT ? Number(process.env.PORT) : undefined);
  console.log(`\n  Quorum is at http://127.0.0.1:${port}/   (Ctrl+C stops it)\n`);
} catch (error) {
  console.error(`Failed: port ${process.env.PORT} cannot be used (${error.message}).`);
  console.error('What to do: PORT=… make run with a free port from 1024 to 65535, or without PORT to have one chosen.');
  process.exit(1);
}

// The file server of `make run` and the npm package.

import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { serve } from '../../scripts/static-server.mjs';
import { temporaryFolder } from './sandbox.mjs';

test('the server keeps running when a file is deleted during its request', async (t) => {
  const folder = temporaryFolder(t);
  for (const name of ['deleted.txt', 'kept.txt']) writeFileSync(path.join(folder, name), name);
  const { url, server } = await serve(folder);
  t.after(() => server.close().closeAllConnections());
  // This listener runs after the server has found the file, and before it opens it.
  server.once('request', () => rmSync(path.join(folder, 'deleted.txt')));
  await assert.rejects(fetch(`${url}deleted.txt`));
  assert.equal(await (await fetch(`${url}kept.txt`)).text(), 'kept.txt');
});

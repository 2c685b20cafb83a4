// The function that wasm-split calls to load a chunk.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { chunkLoader, manifest } from '../../start/modules.js';

test('a file that chunks share is instantiated once, and only a failed file is requested again', async (t) => {
  const files = Object.fromEntries(['shared', 'a', 'b'].map((name) => [name, { address: name }]));
  Object.assign(manifest, { files, chunks: { a: ['shared', 'a'], b: ['shared', 'b'] } });
  const [requests, results] = [[], []];
  t.mock.method(globalThis, 'fetch', async (url) => {
    if (requests.push(url) === 3) throw new TypeError('offline');
    return new Response(Buffer.from('0061736d01000000', 'hex'));
  });
  const instantiate = t.mock.method(WebAssembly, 'instantiate');
  const table = new Map([[7, (...result) => results.push(result)]]);
  const load = (chunk) => chunkLoader(chunk, () => ({ __indirect_function_table: table }))(7, chunk);

  await Promise.all([load('a'), load('b')]);
  await load('b');
  assert.deepEqual(results, [['b', false], ['a', true], ['b', true]]);
  assert.deepEqual(requests, ['shared', 'a', 'b', 'b']);
  // Node's own HTTP parser is a Wasm module too.
  assert.equal(instantiate.mock.calls.filter((call) => '__wasm_split' in call.arguments[1]).length, 3);
});

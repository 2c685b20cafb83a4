// The order of the functions in a published Wasm module.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { orderBySimilarity, withRanksAsNames } from '../../scripts/function-order.mjs';
import { sandbox, write } from './sandbox.mjs';

const noise = (seed, outputLength) => createHash('shake128', { outputLength }).update(String(seed)).digest();

test('similar functions that are too far apart for gzip become adjacent, and none is lost', () => {
  const bodies = Array.from({ length: 100 }, (_, i) => Buffer.concat([noise(i % 50, 1_000), noise(-i, 20)])).concat(Buffer.of(0, 11));
  const order = orderBySimilarity(bodies);
  assert.deepEqual(order.toSorted((a, b) => a - b), [...bodies.keys()]);
  const [before, after] = [bodies, order.map((i) => bodies[i])].map((list) => gzipSync(Buffer.concat(list)).length);
  assert.ok(after < 0.55 * before, `${after} of ${before}`);
});

test('each defined function is named after its rank', () => {
  // One import, and three functions that trap. The first and the last are equal, and the middle one is exported.
  const [nops, traps] = ['0900010101010101000b', '0900000000000000000b'];
  const sections = ['0061736d01000000', '010401600000', '020701016101610000', '030403000000', '07050101660002', `0a1f03${nops}${traps}${nops}`];
  const module = new WebAssembly.Module(withRanksAsNames(Buffer.from(sections.join(''), 'hex')));
  assert.throws(new WebAssembly.Instance(module, { a: { a() {} } }).exports.f, { stack: /at f000002 / });
});

test('the build fails if wasm-opt ignores the order', (t) => {
  const { folder, run } = sandbox(t);
  write(folder, '.tools/binaryen/node_modules/binaryen/package.json', '{}');
  write(folder, '.tools/binaryen/node_modules/binaryen/bin/wasm-opt', '');
  write(folder, 'in/quorum-page_bg.wasm', Buffer.from('0061736d01000000', 'hex'));
  const { status, output } = run(['node', '--eval', "import('./scripts/wasm-opt.mjs').then((it) => it.optimizeModules('in', 'out', 'log'))"]);
  assert.equal(status, 1);
  assert.match(output, /Failed: ordering the functions saved less than 2%/);
});

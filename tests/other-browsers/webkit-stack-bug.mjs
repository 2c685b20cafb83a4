// Reproduces WebKitGTK's stack corruption with a Wasm module that has no code of Quorum. README.md explains the bug.
// It fails if the workaround of webkit.mjs doesn't prevent the corruption.

import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';

import { binaryenTools } from '../../scripts/tools.mjs';
import { webkit } from './webkit.mjs';

/** Enough for a stack frame that is much larger than the red zone. */
const LOCALS = 200;
const LOOP_FUNCTIONS = 2_000;
const INSTANCES = 20;

const repeat = (count, text) => Array.from({ length: count }, (_, i) => text(i)).join('\n');

// `sum` sets its locals to 1, calls an empty function, and adds them up. Each other function loops just long enough to be compiled.
const SOURCE = `(module
  (func $empty)
  (func (export "sum") (result i32) (local ${'i32 '.repeat(LOCALS)})
    ${repeat(LOCALS, (i) => `(local.set ${i} (i32.const 1))`)}
    ${'(call $empty)'.repeat(10_000)}
    i32.const 0
    ${repeat(LOCALS, (i) => `local.get ${i} i32.add`)})
  ${repeat(LOOP_FUNCTIONS, (i) => `(func (export "loop${i}") (local $count i32)
    (loop $again (br_if $again (i32.lt_u (local.tee $count (i32.add (local.get $count) (i32.const 1))) (i32.const 400)))))`)})`;

/** In the page: calls `sum` while the other functions are being compiled, and returns its results. */
function sums(bytes) {
  const { sum, ...loops } = new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array(bytes))).exports;
  return Object.values(loops).map((loop) => {
    loop();
    return sum();
  });
}

const { default: binaryen } = await import(pathToFileURL(binaryenTools.resolve('binaryen')));
const bytes = binaryen.parseText(SOURCE).emitBinary();

async function countWrongSums(label, options) {
  const browser = await webkit(options);
  try {
    const results = [];
    for (let i = 0; i < INSTANCES; i++) results.push(...await browser.evaluate(`(${sums})([${bytes}])`));
    const wrong = results.filter((sum) => sum !== LOCALS).length;
    console.log(`${label}: ${wrong} of ${results.length} sums are wrong`);
    return wrong;
  } finally {
    await browser.close();
  }
}

// The corruption can also crash the web process.
await countWrongSums('WebKit with its defaults', { env: {} }).catch(({ message }) => console.log(`WebKit with its defaults: ${message}`));
assert.equal(await countWrongSums('WebKit as the tour runs it'), 0);

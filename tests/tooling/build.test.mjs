// scripts/build, with a stub of cargo.

import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { root } from '../../scripts/tools.mjs';
import { sandbox, write } from './sandbox.mjs';

test("the rustc wrapper, whose path cargo hashes into the module, doesn't depend on the checkout's folder", (t) => {
  const [first, second] = [1, 2].map(() => {
    const { folder, run } = sandbox(t, { nice: '', echo: 'echo "$@"', cargo: '"$RUSTC_WORKSPACE_WRAPPER" echo "$RUSTC_WORKSPACE_WRAPPER" > wrapper; exit 1' });
    cpSync(path.join(root, 'start'), path.join(folder, 'start'), { recursive: true });
    for (const name of ['node-tools', 'wasm-target']) write(folder, `scripts/install/${name}`, '#!/bin/sh\n');
    assert.match(run(['scripts/build']).output, /Compile the app/);
    return readFileSync(path.join(folder, 'wrapper'), 'utf8');
  });
  assert.match(first, / --cap-lints=warn$/m);
  assert.equal(first, second);
});

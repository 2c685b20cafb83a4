// The lint and the type check of new JavaScript, and their list of exempt files.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { exempt } from '../../scripts/testing/javascript.mjs';
import { root } from '../../scripts/tools.mjs';
import { sandbox, write } from './sandbox.mjs';

/** The last commit without these checks. */
const BEFORE_THE_CHECKS = 'e0337cb6';

test('every exempt file exists', () => {
  assert.deepEqual(exempt.filter((file) => !existsSync(path.join(root, file))), []);
});

test('every exempt file is older than the checks', (t) => {
  const { status, stdout } = spawnSync('git', ['ls-tree', '-r', '--name-only', BEFORE_THE_CHECKS], { cwd: root, encoding: 'utf8' });
  if (status === 0) assert.deepEqual(exempt.filter((file) => !stdout.split('\n').includes(file)), []);
  else t.skip('needs the history of the repository');
});

test('new files are linted, new source files are also type-checked, and exempt files are neither', (t) => {
  const { folder, run } = sandbox(t);
  for (const name of readdirSync(path.join(folder, 'scripts'))) {
    if (!/^(test|testing|lib\.sh|stages\.mjs|steps\.mjs|tools\.mjs)$/.test(name)) rmSync(path.join(folder, 'scripts', name), { recursive: true });
  }
  write(folder, 'scripts/setup', '#!/bin/sh\n');
  const flawed = 'export const isZero = (number) => number == 0;\n';
  for (const file of ['start/new.js', 'tests/new.test.mjs', 'scripts/bundle.mjs']) write(folder, file, flawed);
  write(folder, 'start/imports-exempt.js', "export { isZero } from '../scripts/bundle.mjs';\n");
  const env = { QUORUM_LINTS: 'deny', QUORUM_TOOLS: process.env.QUORUM_TOOLS ?? path.join(root, '.tools') };
  const [, lint, types] = run(['scripts/test', 'js-lint', 'js-types'], env).output.split(/^── js-\w+ failed/m);
  const namedFiles = (output) => [...new Set(output.match(/(start|tests|scripts)\/[\w./-]+\.m?js/g))].toSorted();
  assert.deepEqual(namedFiles(lint), ['start/new.js', 'tests/new.test.mjs']);
  assert.deepEqual(namedFiles(types), ['start/new.js']);
});

// The change detection that lets the build skip a step.

import assert from 'node:assert/strict';
import { renameSync, rmSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { sources, unlessUpToDate } from '../../scripts/fingerprint.mjs';
import { temporaryFolder, write } from './sandbox.mjs';

/** Creates a repository that has been built once. `builds` returns whether another build was needed. */
async function builtRepository(t) {
  const root = temporaryFolder(t);
  for (const name of ['lessons/keys/en.md', 'target/release.wasm', 'target/dev.wasm']) utimesSync(write(root, name, 'old'), 1, 1);
  const builds = async ({ wasm = 'target/release.wasm', options } = {}, during = () => {}) => {
    let hasBuilt = false;
    const inputs = [...sources(root), path.join(root, wasm)];
    await unlessUpToDate({ inputs, options, output: path.join(root, 'dist'), stamp: path.join(root, 'target/dist.stamp') }, async () => {
      during();
      write(root, 'dist/index.html', 'page');
      hasBuilt = true;
    });
    return hasBuilt;
  };
  assert.equal(await builds(), true);
  return { root, builds };
}

for (const [change, apply] of Object.entries({
  'a source file is modified but keeps its size': (root) => write(root, 'lessons/keys/en.md', 'new'),
  'a source file is added': (root) => write(root, 'lessons/keys/pt.md', ''),
  'a source file is renamed': (root) => renameSync(path.join(root, 'lessons/keys/en.md'), path.join(root, 'lessons/keys/pt.md')),
  'a top-level folder is added': (root) => write(root, 'images/logo.svg', ''),
  'a top-level folder is removed': (root) => rmSync(path.join(root, 'lessons'), { recursive: true }),
  'the module is recompiled': (root) => write(root, 'target/release.wasm', 'new'),
  'dist/ is removed': (root) => rmSync(path.join(root, 'dist'), { recursive: true }),
})) {
  test(`dist/ is rebuilt once after ${change}`, async (t) => {
    const { root, builds } = await builtRepository(t);
    apply(root);
    assert.deepEqual([await builds(), await builds()], [true, false]);
  });
}

test('dist/ is rebuilt for another profile or site', async (t) => {
  const { builds } = await builtRepository(t);
  for (const inputs of [{ wasm: 'target/dev.wasm' }, { options: 'https://example.org/' }]) {
    assert.deepEqual([await builds(inputs), await builds(inputs), await builds()], [true, false, true]);
  }
});

test('dist/ is not rebuilt after changes to tests, logs or hidden files', async (t) => {
  const { root, builds } = await builtRepository(t);
  for (const name of ['tests/new.rs', 'target/test-logs/native.log', '.git/index']) write(root, name, '');
  assert.equal(await builds(), false);
});

test('dist/ is rebuilt after a build that failed, or during which a file was edited', async (t) => {
  const { root, builds } = await builtRepository(t);
  write(root, 'lessons/keys/pt.md', '');
  await assert.rejects(builds({}, () => { throw new Error('disk full'); }), /disk full/);
  assert.equal(await builds({}, () => write(root, 'lessons/keys/en.md', 'edited')), true);
  assert.equal(await builds(), true);
});

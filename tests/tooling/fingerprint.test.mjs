// The change detection that lets the build skip assembling dist/.

import assert from 'node:assert/strict';
import { renameSync, rmSync, utimesSync } from 'node:fs';
import { test } from 'node:test';

import { fingerprint } from '../../scripts/fingerprint.mjs';
import { temporaryFolder, write } from './sandbox.mjs';

test('the fingerprint changes when a nested file is modified, added, renamed or removed', (t) => {
  const folder = temporaryFolder(t);
  const file = write(folder, 'lessons/keys/en.md', 'old');
  utimesSync(file, 1, 1);
  let last = fingerprint([folder]);
  assert.equal(fingerprint([folder]), last);
  for (const change of [
    () => write(folder, 'lessons/keys/en.md', 'new'),
    () => write(folder, 'lessons/keys/pt.md', ''),
    () => renameSync(file, `${file}.old`),
    () => rmSync(folder, { recursive: true }),
  ]) {
    change();
    assert.notEqual(fingerprint([folder]), last, String(change));
    last = fingerprint([folder]);
  }
});

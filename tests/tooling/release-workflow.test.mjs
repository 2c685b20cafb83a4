// The checks of .github/workflows/release.yml, with a stub of gh.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { root } from '../../scripts/tools.mjs';
import { sandbox } from './sandbox.mjs';

const WORKFLOW = readFileSync(path.join(root, '.github/workflows/release.yml'), 'utf8');

test('the release workflow stops early only if the release is published and immutable', (t) => {
  const [, script] = /name: Check that the release can still get its files\n +run: \|\n(.*?)\n +env:/s.exec(WORKFLOW);
  const check = (gh) => sandbox(t, { gh }).run(['bash', '-e', '-c', script], { GITHUB_REF_NAME: 'v1.0.0' });
  const { status, output } = check('echo true');
  assert.equal(status, 1);
  assert.match(output, /v1\.0\.0 is already published and immutable/);
  assert.equal(check('echo false').status, 0);
  assert.equal(check('echo release not found >&2; exit 1').status, 0);
});

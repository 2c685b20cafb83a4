// The loader of code blocks reads the same title, captions and number of members as the app. tests/runs/outlines.rs writes the table.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

import { readOutline } from '../../embed/blocks/outline.js';

test('each script has the outline in the table', () => {
  const lines = readFileSync(new URL('../outlines.txt', import.meta.url), 'utf8').trim().split('\n');
  assert.ok(lines.length > 300);
  for (const [script, title, captions, members] of lines.map((line) => JSON.parse(line))) {
    assert.deepEqual(readOutline(script), { title, captions, members }, script);
  }
});

test('a text that is no script still has a caption and a size', () => {
  assert.deepEqual(readOutline(''), { title: '', captions: [''], members: 3 });
  assert.deepEqual(readOutline('# Only a comment'), { title: 'Only a comment', captions: [''], members: 3 });
  assert.deepEqual(readOutline('start many\n# a\ncrush'), { title: '', captions: ['a'], members: 3 });
});

// Reads the example block and the table of site generators from docs/embedding.md, so that the tests do what the guide says.

import assert from 'node:assert/strict';
import { cp, readFile } from 'node:fs/promises';
import path from 'node:path';

import { root } from '../../scripts/tools.mjs';

const GUIDE = await readFile(path.join(root, 'docs/embedding.md'), 'utf8');
const SECTION = /^## Site generators\n.*?^## /ms.exec(GUIDE)[0];

/** The guide's first code block, with its fences. */
export const BLOCK = /^```quorum\n.*?^```$/ms.exec(GUIDE)[0];
export const SCRIPT = BLOCK.split('\n').slice(1, -1).join('\n');

/** The table's rows, by generator. */
export const ROWS = new Map([...SECTION.matchAll(/^\| (.+?) \| (\d.*?) \| `(.+?)` \| (.+) \|$/gm)]
  .map(([, generator, testedWith, folder, setup]) => [generator, { testedWith, folder, setup }]));

const codeIn = (text) => [...text.matchAll(/`(.+?)`/g)].map(([, code]) => code);

/**
 * Copies Quorum, as the zip has it, to the folder of `project` that a generator's row names, and returns the row's setup:
 * `lines`, the text to add to each file, and `options` for the build command.
 *
 * The parts of a setup are "In `file`: `line` and `line`", "In `file`: the lines below" and "Build with `options`". A reason may follow after ", or".
 */
export async function setUp(generator, project) {
  assert.ok(ROWS.has(generator), `the guide has a row for ${generator}`);
  const { folder, setup } = ROWS.get(generator);
  await cp(path.join(root, 'dist'), path.join(project, folder), { recursive: true, filter: (file) => !/\.(br|gz)$/.test(file) });
  const [lines, options] = [{}, []];
  for (const part of setup.split('<br>')) {
    const [first, ...others] = codeIn(part.split(', or ')[0]);
    if (part.startsWith('Build with')) options.push(...first.split(' '));
    else lines[first] = others.join('\n') || new RegExp(`^${generator} needs these lines:\\n\\n\`\`\`\\w+\\n(.*?)\\n\`\`\``, 'ms').exec(SECTION)[1];
  }
  assert.ok(Object.values(lines).join('\n').split('\n').length <= 10, `${generator} needs at most ten lines of setup`);
  return { lines, options };
}

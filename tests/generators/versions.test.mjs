// The versions in the guide's table of site generators.

import { readFileSync } from 'node:fs';
import path from 'node:path';

import { root } from '../../scripts/tools.mjs';
import { test } from '../browser/support.mjs';
import { expect } from './checks.mjs';
import { ROWS } from './guide.mjs';
import { runProgram } from './programs.mjs';

/** The package of each row, where it isn't the first word in lower case. */
const PACKAGES = { Docusaurus: '@docusaurus/core', 'Marp CLI': '@marp-team/marp-cli', 'MkDocs Material': 'mkdocs-material', Starlight: '@astrojs/starlight' };

const PINS = ['generators/package.json', 'generators/requirements.txt', 'generators/environment.yml', 'node/package.json']
  .map((file) => readFileSync(path.join(root, 'scripts', file), 'utf8')).join('');

test('the guide names the versions that the tests use', async () => {
  // Jekyll has the system's version.
  const { stdout: jekyll } = await runProgram(root, 'jekyll', '--version');
  const versions = new Map([...`${PINS}${jekyll}`.toLowerCase().matchAll(/([\w@/.-]+)[": =]+(\d+\.\d+)/g)].map(([, name, version]) => [name, version]));
  for (const [generator, { testedWith }] of ROWS) {
    expect(testedWith.split(',')[0], generator).toBe(versions.get(PACKAGES[generator] ?? generator.split(' ')[0].toLowerCase()));
  }
});

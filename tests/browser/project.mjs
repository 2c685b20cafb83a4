// A project of somebody who uses the package from npm.

import { execFile } from 'node:child_process';
import { mkdtemp } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

import { root } from '../../scripts/tools.mjs';

export const run = promisify(execFile);

export const emptyFolder = () => mkdtemp(path.join(os.tmpdir(), 'quorum-npm-'));

/** Packs dist/ into a folder, and returns the path of the file. */
export async function packInto(folder) {
  const { stdout } = await run('npm', ['pack', path.join(root, 'dist'), '--pack-destination', folder, '--offline', '--loglevel=error']);
  return path.join(folder, stdout.trim());
}

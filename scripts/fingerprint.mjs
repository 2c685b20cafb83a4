// Change detection for the build, by the names, sizes and modification times of files.

import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';

/**
 * Returns a hash that changes when a file in `paths` is added, removed or modified.
 * @param {string[]} paths Files and folders. They need not exist.
 * @returns {string}
 */
export function fingerprint(paths) {
  const hash = createHash('sha256');
  /** @param {string} file */
  const add = (file) => {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isDirectory()) {
      for (const name of readdirSync(file).toSorted()) add(path.join(file, name));
    } else {
      hash.update(`${file} ${stats?.size} ${stats?.mtimeMs}\n`);
    }
  };
  for (const file of paths) add(file);
  return hash.digest('hex');
}

// Change detection for the build, by the names, sizes and modification times of files.

import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';

/**
 * Returns a hash that changes when a file in `paths` is added, removed or modified.
 * @param {string[]} paths Files and folders. They need not exist.
 * @returns {string}
 */
function fingerprint(paths) {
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

/**
 * Lists the top-level files and folders that may affect dist/. It excludes rather than includes, so that a new one cannot be forgotten.
 * @param {string} root The repository.
 * @returns {string[]}
 */
export const sources = (root) => readdirSync(root)
  .filter((name) => !/^(\..*|target|tests|node_modules|release|dist|dist\.new)$/.test(name))
  .map((name) => path.join(root, name));

/**
 * Calls `build`, unless neither its inputs nor its output have changed since it last succeeded.
 * @param {object} step
 * @param {string[]} step.inputs The files and folders that `build` reads.
 * @param {string} [step.options] Anything else that affects the output.
 * @param {string} step.output The folder that `build` writes.
 * @param {string} step.stamp The file that records the last build. Its folder must exist after `build`.
 * @param {() => Promise<void>} build
 */
export async function unlessUpToDate({ inputs, options = '', output, stamp }, build) {
  // Taken before the build, so that a file that is edited meanwhile causes another one.
  const before = fingerprint(inputs);
  const current = () => `${before} ${options} ${fingerprint([output])}`;
  if (current() === await readFile(stamp, 'utf8').catch(() => '')) return;
  await build();
  await writeFile(stamp, current());
}

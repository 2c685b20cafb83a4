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

/** The top-level names that do not affect dist/. All others count, so that a new one cannot be forgotten. */
const ignored = /^(\..*|target|tests|node_modules|dist|dist\.new)$/;

/**
 * Calls `build`, unless neither its inputs nor dist/ have changed since it last succeeded.
 * @param {object} inputs
 * @param {string} inputs.root The repository.
 * @param {string[]} inputs.artifacts The files in target/ that the build reads, relative to `root`.
 * @param {string} [inputs.site] The URL of the site.
 * @param {() => Promise<void>} build Writes dist/.
 */
export async function unlessUpToDate({ root, artifacts, site = '' }, build) {
  const sources = readdirSync(root).filter((name) => !ignored.test(name));
  // Taken before the build, so that a file that is edited meanwhile causes another one.
  const inputs = fingerprint([...sources, ...artifacts].map((name) => path.join(root, name)));
  const currentStamp = () => `${inputs} ${site} ${fingerprint([path.join(root, 'dist')])}`;
  const stampFile = path.join(root, 'target/dist.stamp');
  if (currentStamp() === await readFile(stampFile, 'utf8').catch(() => '')) return;
  await build();
  await writeFile(stampFile, currentStamp());
}

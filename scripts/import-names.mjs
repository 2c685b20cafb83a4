// Makes the names of wasm-bindgen's imports compressible. Each ends in a hash, which costs eight bytes in the module and again in the script.

import { readFile, writeFile } from 'node:fs/promises';

const HASHED_IMPORT = /(__wbg_\w+?_)[0-9a-f]{16}/g;

/**
 * Replaces the hashes with counters of the same length, so that no offset in the module changes.
 * @param {string} script
 * @param {Buffer} module
 * @returns {{ script: string, module: Buffer }}
 */
export function withPlainImportNames(script, module) {
  /** @type {Map<string, string>} */
  const names = new Map();
  /** @type {Map<string, number>} */
  const overloads = new Map();
  for (const [name, stem] of script.matchAll(HASHED_IMPORT)) {
    if (names.has(name)) continue;
    const index = overloads.get(stem) ?? 0;
    overloads.set(stem, index + 1);
    names.set(name, stem + index.toString(16).padStart(16, '0'));
  }
  /** @type {(text: string) => string} */
  const renamed = (text) => text.replace(HASHED_IMPORT, (name) => names.get(name) ?? name);
  return { script: renamed(script), module: Buffer.from(renamed(module.toString('latin1')), 'latin1') };
}

/**
 * Renames the imports in wasm-bindgen's output, in place.
 * @param {string} folder
 */
export async function simplifyImportNames(folder) {
  const [scriptPath, modulePath] = [`${folder}/quorum-page.js`, `${folder}/quorum-page_bg.wasm`];
  const { script, module } = withPlainImportNames(await readFile(scriptPath, 'utf8'), await readFile(modulePath));
  await Promise.all([writeFile(scriptPath, script), writeFile(modulePath, module)]);
}

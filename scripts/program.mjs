// Writes the files of the program: its chunks, its scripts and its style sheet, each with a fingerprint in its name.

import { existsSync } from 'node:fs';
import { readFile, readdir, rm } from 'node:fs/promises';
import { resolve } from 'node:path';

import { chunksFor, filesOf } from '../start/chunks.js';
import { bundled, styled, writeHashed } from './bundle.mjs';

/** The names of the files of each chunk, as scripts/bindgen has listed them. A program in one piece has none. */
export async function chunksIn(from) {
  if (!existsSync(`${from}/chunks.txt`)) return {};
  const lines = (await readFile(`${from}/chunks.txt`, 'utf8')).split('\n').map((line) => line.split(' '));
  return Object.fromEntries(lines.map(([name, ...files]) => [name, files]));
}

/** @type {(folder: string, options: object) => Promise<string>} Bundles a script that imports `quorum-page`, the bindings in `folder`. */
export async function bundleWithModule(folder, options) {
  // wasm-split's own loader fetches fixed file names, so it can't serve hashed URLs, workers or quorum.html.
  const contents = `import { initSync } from 'quorum-page'; import { chunkLoader } from './start/modules.js';
    ${Object.keys(await chunksIn(folder)).map((name) => `export const __wasm_split_load_${name} = chunkLoader('${name}', initSync);`).join('')}`;
  const setup = (build) => build.onLoad({ filter: /__wasm_split\.js$/ }, () => ({ contents, resolveDir: resolve() }));
  return bundled({ alias: { 'quorum-page': resolve(folder, 'quorum-page.js') }, plugins: [{ name: 'chunks', setup }], ...options });
}

/**
 * Replaces the output of wasm-bindgen in `folder` by the files that browsers load. The caller fills in `preloads`.
 * @type {(folder: string) => Promise<Manifest>}
 */
export async function writeProgram(folder) {
  const generated = (await readdir(folder)).filter((name) => name !== 'index.html');
  // Only the build runs the prerenderer.
  const { prerender: _, ...chunks } = await chunksIn(folder);
  const program = { files: {}, chunks, preloads: [], style: '', script: '', worker: '' };
  for (const name of new Set(['program', ...Object.values(chunks).flat()])) {
    const wasm = await readFile(`${folder}/${name === 'program' ? 'quorum-page_bg' : name}.wasm`);
    // What two chunks have in common is a file of its own.
    const address = await writeHashed(folder, name.replace(/^split_/, '').replace(/^chunk_.*/, 'shared'), 'wasm', wasm);
    program.files[name] = { address, bytes: wasm.length };
  }
  program.style = await writeHashed(folder, 'style', 'css', styled(await bundled({ entryPoints: ['styles/index.css'] })));
  for (const [name, format] of [['script', 'esm'], ['worker', 'iife']]) {
    const options = { entryPoints: [`start/${name === 'script' ? 'program' : name}.js`], format, define: { PROGRAM: JSON.stringify(program) } };
    program[name] = await writeHashed(folder, name, 'js', await bundleWithModule(folder, options));
  }
  // Their contents are in the files above.
  for (const name of generated) await rm(`${folder}/${name}`, { recursive: true });
  return program;
}

/** The files without which a lesson in this language cannot start: the address of each, and what it is loaded as. */
export const ofLesson = (program, language) => [
  ...filesOf(program, chunksFor(program, { route: 'lesson', language })).map((name) => [program.files[name].address, 'fetch']),
  [program.script, 'script'],
  [program.style, 'style'],
];

/** The addresses of all files of the program. */
export const addressesOf = ({ files, script, worker, style }) => [...Object.values(files).map(({ address }) => address), script, worker, style];

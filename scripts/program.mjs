// Writes the files of the program: its chunks, its scripts and its style sheet, each with a fingerprint in its name.

import { existsSync } from 'node:fs';
import { readFile, readdir, rm } from 'node:fs/promises';
import { resolve } from 'node:path';

import { bundled, styled, writeHashed } from './bundle.mjs';

/** The program without the names of its functions, a tenth of what is sent: they are the custom section `name`. */
function withoutNames(program) {
  const parts = [program.subarray(0, 8)];
  for (let at = 8, end; at < program.length; at = end) {
    let [size, digit, from] = [0, 0, at + 1];
    do size += (program[from] & 127) << (7 * digit++); while (program[from++] & 128);
    end = from + size;
    const isNames = program[at] === 0 && program.toString('latin1', from, from + 5) === '\x04name';
    if (!isNames) parts.push(program.subarray(at, end));
  }
  return Buffer.concat(parts);
}

/** The names of the files of each chunk, as scripts/bindgen has listed them. A program in one piece has none. */
async function chunksIn(from) {
  if (!existsSync(`${from}/chunks.txt`)) return {};
  const lines = (await readFile(`${from}/chunks.txt`, 'utf8')).split('\n').map((line) => line.split(' '));
  return Object.fromEntries(lines.map(([name, ...files]) => [name, files]));
}

/**
 * The loader that wasm-split writes fetches each file by a fixed name. This plugin of esbuild has it ask start/modules.js
 * instead, which knows the addresses, and has the modules of a worker.
 */
const throughModules = {
  name: 'chunks',
  setup: (build) => build.onLoad({ filter: /__wasm_split\.js$/ }, async ({ path }) => {
    const loader = (await readFile(path, 'utf8'))
      .replace(/fetch\(new URL\("\.\/(\w+)\.wasm", import\.meta\.url\)\)/g, 'compiled("$1")')
      .replaceAll('WebAssembly.instantiateStreaming(src,', 'WebAssembly.instantiate(await src,')
      // The browser itself logs a request that has failed. One that ends because the page is left is no error.
      .replace('console.error(e);', 'if (!(e instanceof TypeError)) console.error(e);');
    if (/fetch\(|Streaming/.test(loader)) throw new Error('wasm-split writes another loader now: adapt scripts/program.mjs.');
    return { contents: `import { compiled } from ${JSON.stringify(resolve('start/modules.js'))};${loader}` };
  }),
};

/** Bundles a script that imports `quorum-page`, the bindings that wasm-bindgen has written into `folder`. */
export const bundleWithModule = (folder, options) => bundled({ alias: { 'quorum-page': resolve(folder, 'quorum-page.js') }, plugins: [throughModules], ...options });

/**
 * Replaces the output of wasm-bindgen in `folder` by the files that browsers load. Returns what start/ knows as PROGRAM: the
 * addresses of `script`, `worker`, `style` and `playgroundStyle`; the `files` of WebAssembly by their names, with `address` and `bytes`; and the files
 * of the `chunks`.
 */
export async function writeProgram(folder, isRelease) {
  const generated = (await readdir(folder)).filter((name) => name !== 'index.html');
  // Only the build runs the prerenderer.
  const { prerender: _, ...chunks } = await chunksIn(folder);
  const program = { files: {}, chunks, style: '', playgroundStyle: '', script: '', worker: '' };
  for (const name of new Set(['program', ...Object.values(chunks).flat()])) {
    const compiled = await readFile(`${folder}/${name === 'program' ? 'quorum-page_bg' : name}.wasm`);
    const wasm = isRelease ? withoutNames(compiled) : compiled;
    // What two chunks have in common is a file of its own.
    const address = await writeHashed(folder, name.replace(/^split_/, '').replace(/^chunk_.*/, 'shared'), 'wasm', wasm);
    program.files[name] = { address, bytes: wasm.length };
  }
  program.style = await writeHashed(folder, 'style', 'css', styled(await bundled({ entryPoints: ['styles/index.css'] })));
  program.playgroundStyle = await writeHashed(folder, 'playground', 'css', styled(await bundled({ entryPoints: ['styles/playground/index.css'] })));
  for (const [name, format] of [['script', 'esm'], ['worker', 'iife']]) {
    const options = { entryPoints: [`start/${name === 'script' ? 'program' : name}.js`], format, define: { PROGRAM: JSON.stringify(program) } };
    program[name] = await writeHashed(folder, name, 'js', await bundleWithModule(folder, options));
  }
  // Their contents are in the files above.
  for (const name of generated) await rm(`${folder}/${name}`, { recursive: true });
  return program;
}

/** The files without which a lesson in this language cannot start: the address of each, and what it is loaded as. */
export const ofLesson = ({ files, chunks, script, style }, language) => [
  ...[...new Set(['program', ...chunks.lesson ?? [], ...(language !== 'en' && chunks.translations) || []])].map((name) => [files[name].address, 'fetch']),
  [script, 'script'],
  [style, 'style'],
];

/** The addresses of all files of the program. */
export const addressesOf = ({ files, script, worker, style, playgroundStyle }) => [...Object.values(files).map(({ address }) => address), script, worker, style, playgroundStyle];

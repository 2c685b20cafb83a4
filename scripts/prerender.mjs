// Runs the prerenderer (src/ui/prerender) in the Wasm module that was just compiled.

import { readFileSync } from 'node:fs';
import { readFile, readdir } from 'node:fs/promises';

import { hash, writeInto } from './bundle.mjs';
import { bundleWithModule, chunksIn } from './program.mjs';
import { Failure } from './steps.mjs';

const CACHE = 'target/prerendered.txt';

/**
 * @typedef {object} StaticPage
 * @property {'question' | 'still-question' | 'list' | 'lesson' | 'glossary'} kind
 * @property {string} path The page's URL, relative to the site's root.
 * @property {string} language The language tag.
 * @property {[string, string][]} translations The tag and the `path` of each language.
 * @property {string} title
 * @property {string} description
 * @property {string} summary The first sentence of the description.
 * @property {string} picture The SVG for the link preview.
 * @property {string} body
 */

/**
 * @typedef {object} Prerendered
 * @property {string} home index.html, filled in.
 * @property {string} homePicture
 * @property {StaticPage[]} pages
 * @property {Record<string, string>} previews File contents by their paths in the site.
 * @property {Manifest['preloads']} preloads
 * @property {import('./site/search.mjs').SearchSource[]} search
 */

/**
 * Reads the files of the course and the FAQ, by their paths.
 * @returns {Promise<Record<string, string>>}
 */
export async function readContent() {
  const folders = await Promise.all(['lessons', 'questions'].map(async (folder) => (
    (await readdir(folder, { recursive: true })).map((name) => `${folder}/${name}`)
  )));
  const paths = folders.flat().filter((path) => /\.(md|json)$/.test(path)).toSorted();
  return Object.fromEntries(await Promise.all(paths.map(async (path) => [path, new TextDecoder().decode(await readFile(path))])));
}

/**
 * Calls the module's `prerender` function.
 * @param {string} script The bindings.
 * @param {Map<string, Buffer<ArrayBuffer>>} binaries The Wasm files by their base names.
 * @param {string} input
 * @returns {Promise<string>}
 */
async function runModule(script, binaries, input) {
  // The comment names the script in stack traces, instead of its long URL.
  const app = await import(`data:text/javascript,${encodeURIComponent(`${script}\n//# sourceURL=prerender.js`)}`);
  for (const [name, bytes] of binaries) app.modules.set(name, new WebAssembly.Module(bytes));
  await app.start({ module_or_path: app.modules.get('quorum-page_bg') });
  try {
    return await app.prerender(input);
  } catch (error) {
    throw typeof error === 'string' ? new Failure(error, 'Correct that file, and build again.') : error;
  }
}

/**
 * Reads the module, and returns a function that prerenders the site from the text of index.html and the result of `readContent`.
 * After a change to only styles or scripts, that function returns the previous result.
 * @param {string} folder The output of wasm-bindgen.
 * @returns {Promise<(template: string, files: Record<string, string>) => Promise<Prerendered>>}
 */
export async function loadPrerenderer(folder) {
  const contents = `export { default as start, prerender } from 'quorum-page'; import { manifest, modules } from './start/modules.js';
    export { modules }; manifest.chunks = ${JSON.stringify(await chunksIn(folder))};`;
  const script = await bundleWithModule(folder, { stdin: { contents, resolveDir: '.' }, format: 'esm' });
  const names = (await readdir(folder)).filter((name) => name.endsWith('.wasm')).toSorted();
  const binaries = new Map(names.map((name) => [name.slice(0, -'.wasm'.length), readFileSync(`${folder}/${name}`)]));
  const cached = await readFile(CACHE, 'utf8').catch(() => '');
  return async (template, files) => {
    const input = JSON.stringify({ template, files });
    const key = hash(input, ...binaries.values());
    // The key comes last, so that a file that was cut off does not match.
    if (cached.endsWith(key)) return JSON.parse(cached.slice(0, -key.length));
    const output = await runModule(script, binaries, input);
    await writeInto('.', CACHE, output + key);
    return JSON.parse(output);
  };
}

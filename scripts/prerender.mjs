// Runs the prerenderer (src/ui/prerender) in the Wasm module that was just compiled.

import { readFile, readdir } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';

import { bundleWithModule } from './program.mjs';
import { Failure } from './steps.mjs';

/**
 * @typedef {object} StaticPage
 * @property {'question' | 'still-question' | 'list' | 'lesson'} kind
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
 */

/**
 * Reads the files of the course and the FAQ, by their paths.
 * @returns {Promise<Record<string, string>>}
 */
export async function readContent() {
  const folders = await Promise.all(['lessons', 'questions'].map(async (folder) => (
    (await readdir(folder, { recursive: true })).map((name) => `${folder}/${name}`)
  )));
  const paths = folders.flat().filter((path) => /\.(md|json|txt)$/.test(path)).toSorted();
  return Object.fromEntries(await Promise.all(paths.map(async (path) => [path, await readFile(path, 'utf8')])));
}

/**
 * @param {string} folder The output of wasm-bindgen.
 * @param {string} template The text of index.html.
 * @param {Record<string, string>} files The result of `readContent`.
 * @returns {Promise<Prerendered>}
 */
export async function prerender(folder, template, files) {
  const contents = "export { default as start, prerender } from 'quorum-page'; export { modules } from './start/modules.js';";
  const script = await bundleWithModule(folder, { stdin: { contents, resolveDir: '.' }, format: 'esm' });
  // The comment names the script in stack traces, instead of its long URL.
  const app = await import(`data:text/javascript,${encodeURIComponent(`${script}\n//# sourceURL=${pathToFileURL(folder)}`)}`);
  for (const name of await readdir(folder)) {
    if (name.endsWith('.wasm')) app.modules.set(name.slice(0, -'.wasm'.length), await WebAssembly.compile(await readFile(`${folder}/${name}`)));
  }
  await app.start({ module_or_path: app.modules.get('quorum-page_bg') });
  try {
    return JSON.parse(await app.prerender(JSON.stringify({ template, files })));
  } catch (error) {
    throw typeof error === 'string' ? new Failure(error, 'Correct that file, and build again.') : error;
  }
}

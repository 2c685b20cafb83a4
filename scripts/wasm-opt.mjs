// Shrinks the Wasm modules with Binaryen's wasm-opt.

import { cp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import path from 'node:path';

import { withRanksAsNames } from './function-order.mjs';
import { Stage } from './stages.mjs';
import { Failure } from './steps.mjs';
import { binaryenTools } from './tools.mjs';

/** The features that rustc uses. wasm-opt must not use others, which a supported browser may lack. */
const FEATURES = ['bulk-memory', 'multivalue', 'mutable-globals', 'nontrapping-float-to-int', 'reference-types', 'sign-ext'];
/** These passes remove repetitions that compression handles better, so they would make the download larger. */
const SKIPPED_PASSES = ['code-folding', 'inlining-optimizing', 'local-cse', 'merge-similar-functions'];
const PASSES = ['-Oz', ...SKIPPED_PASSES.map((name) => `--skip-pass=${name}`)];
/** The size in bytes below which a module is not worth the seconds that wasm-opt needs to start. */
const MIN_BYTES = 40_000;
/** The input of wasm-bindgen, and the chunk that only the build runs. */
const UNPUBLISHED = new Set(['quorum-page.wasm', 'split_prerender.wasm']);

/**
 * Copies the output of wasm-bindgen, and optimises the modules in the copy.
 * @param {string} from
 * @param {string} into
 * @param {string} log
 * @returns {Promise<void>}
 */
export async function optimizeModules(from, into, log) {
  const stage = new Stage('Optimise with wasm-opt', log);
  await rm(into, { recursive: true, force: true });
  await cp(from, into, { recursive: true });
  const names = (await readdir(into)).filter((name) => name.endsWith('.wasm') && !UNPUBLISHED.has(name));
  const modules = await Promise.all(names.map(async (name) => ({ file: `${into}/${name}`, bytes: (await stat(`${into}/${name}`)).size })));
  const queue = modules.filter(({ bytes }) => bytes >= MIN_BYTES).toSorted((a, b) => b.bytes - a.bytes).values();
  const wasmOpt = [process.execPath, path.join(path.dirname(binaryenTools.resolve('binaryen/package.json')), 'bin/wasm-opt')];
  /** @type {(file: string, passes: string[]) => Promise<void>} */
  const rewrite = async (file, passes) => {
    const { ok } = await stage.run([...wasmOpt, file, '--output', file, ...FEATURES.map((name) => `--enable-${name}`), ...passes]);
    if (!ok) throw new Failure(`wasm-opt could not optimise ${file}.`, `Read its output in ${log}. 'scripts/build --local' builds without it.`);
  };
  await Promise.all(Array.from({ length: availableParallelism() }, async () => {
    for (const { file } of queue) {
      await rewrite(file, PASSES);
      await writeFile(file, withRanksAsNames(await readFile(file)));
      // Without the levels of -Oz, the module would be written less compactly.
      await rewrite(file, ['--reorder-functions-by-name', '--optimize-level=2', '--shrink-level=2']);
    }
  }));
  stage.end('ok');
}

// Shrinks the Wasm modules with Binaryen's wasm-opt.

import { cp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';

import { withRanksAsNames } from './function-order.mjs';
import { Stage } from './stages.mjs';
import { Failure } from './steps.mjs';
import { binaryenTools } from './tools.mjs';

/** These passes remove repetitions that compression handles better, so they would make the download larger. */
const SKIPPED_PASSES = ['code-folding', 'inlining-optimizing', 'local-cse', 'merge-similar-functions'];
const PASSES = ['-Oz', ...SKIPPED_PASSES.map((name) => `--skip-pass=${name}`)];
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
  const queue = modules.toSorted((a, b) => b.bytes - a.bytes).values();
  const wasmOpt = [process.execPath, path.join(path.dirname(binaryenTools.resolve('binaryen/package.json')), 'bin/wasm-opt')];
  /** @type {(file: string, passes: string[]) => Promise<void>} */
  const rewrite = async (file, passes) => {
    const { ok } = await stage.run([...wasmOpt, file, '--output', file, ...passes]);
    if (!ok) throw new Failure(`wasm-opt could not optimise ${file}.`, `Read its output in ${log}. 'scripts/build --local' builds without it.`);
  };
  await Promise.all(Array.from({ length: availableParallelism() }, async () => {
    for (const { file } of queue) {
      await rewrite(file, PASSES);
      const unordered = await readFile(file);
      await writeFile(file, withRanksAsNames(unordered));
      // Without the levels of -Oz, the module would be written less compactly.
      await rewrite(file, ['--reorder-functions-by-name', '--optimize-level=2', '--shrink-level=2', '--strip-producers', '--strip-target-features']);
      if (file.endsWith('_bg.wasm') && gzipSync(await readFile(file)).length > 0.98 * gzipSync(unordered).length) {
        throw new Failure('ordering the functions saved less than 2% of the first module.', 'Repair scripts/function-order.mjs, or remove that step.');
      }
    }
  }));
  stage.end('ok');
}

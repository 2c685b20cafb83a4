#!/usr/bin/env node
// Runs tests that are compiled to WebAssembly, in headless Chromium: cargo starts it for `scripts/test wasm`.
//
//   node scripts/run-wasm.mjs PROGRAM.wasm [FILTER]
//
// Each function that the program exports, except `start`, is a test, and runs in a fresh instance of the program. A
// test that panics has failed. Prints what the program writes to the console, and exits as `cargo test` does.

import { execFileSync } from 'node:child_process';
import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

import { launch } from './browser.mjs';
import { serve } from './static-server.mjs';

const [program, filter = ''] = process.argv.slice(2);
const name = path.basename(program, '.wasm');
const folder = path.join('target', 'run-wasm', name);
await rm(folder, { recursive: true, force: true });
// scripts/cargo-wasm may have set flags that only suit WebAssembly.
delete process.env.CARGO_ENCODED_RUSTFLAGS;
execFileSync('cargo', ['run', '--quiet', '--profile', 'tool', '--package', 'quorum-bindgen', program, folder]);
await writeFile(path.join(folder, 'index.html'), '<!doctype html><title>Tests</title>');

const { url, server } = await serve(folder);
const browser = await launch();
const counts = { ok: 0, FAILED: 0 };
try {
  const page = await browser.newPage();
  page.on('console', (message) => console.log(message.text()));
  await page.goto(url);
  const tests = await page.evaluate(async (script) => {
    const { default: load, initSync, start, ...tests } = await import(script);
    return Object.keys(tests);
  }, `./${name}.js`);
  for (const test of tests.filter((test) => test.includes(filter))) {
    const problem = await page.evaluate(async ([script, test]) => {
      const { default: load, ...tests } = await import(`./${script}.js?${test}`);
      await load({ module_or_path: `./${script}_bg.wasm` });
      tests[test]();
    }, [name, test]).then(() => undefined, (error) => error.message);
    const result = problem ? 'FAILED' : 'ok';
    counts[result] += 1;
    console.log(`test ${test} ... ${result}${problem ? `\n${problem}` : ''}`);
  }
} finally {
  await browser.close();
  server.close();
}
console.log(`\ntest result: ${counts.FAILED ? 'FAILED' : 'ok'}. ${counts.ok} passed; ${counts.FAILED} failed`);
process.exitCode = counts.FAILED || !counts.ok ? 1 : 0;

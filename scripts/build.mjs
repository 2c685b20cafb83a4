// Builds the page into dist/: cargo compiles the program, scripts/bindgen cuts it into chunks and writes the JavaScript that calls it,
// and assemble.mjs puts the page together. Only what has changed is compiled again.
//
//   --local  optimises and compresses less, since the download size does not matter on localhost
//   --dev    compiles an edit in seconds, but the program is large and slow, and has no chunks

import { cp, rename, rm } from 'node:fs/promises';
import { resolve } from 'node:path';

import { assemble } from './assemble.mjs';
import { sources, unlessUpToDate } from './fingerprint.mjs';
import { address } from './site/head.mjs';
import { commandStage, Stage } from './stages.mjs';
import { steps } from './steps.mjs';
import { optimizeModules } from './wasm-opt.mjs';

const isRelease = !process.argv.includes('--dev');
const isPublished = isRelease && !process.argv.includes('--local');
const target = 'wasm32-unknown-unknown';
const releaseProfile = isPublished ? 'page' : 'local';
/** The profile of Cargo.toml, and the folder that cargo makes for it. */
const [profile, folder] = isRelease ? [releaseProfile, releaseProfile] : ['dev', 'debug'];
const program = `target/wasm-bindgen/${isRelease ? 'page' : 'debug'}`;
const optimized = 'target/wasm-opt';
/** The modules and bindings from which dist/ is assembled. */
const modules = isPublished ? optimized : program;
const [wasm, bindgen] = [`target/${target}/${folder}/quorum-page.wasm`, 'target/tool/quorum-bindgen'];
// Cargo hashes the wrapper's path into every symbol. With an absolute one, the download's size would depend on the checkout's folder.
const env = { RUSTC_WORKSPACE_WRAPPER: 'cap-lints', PATH: `${resolve('scripts/rustc')}:${process.env.PATH}` };

/** @param {string} name */
const log = (name) => `target/build-logs/${name}.log`;

async function compile() {
  await commandStage('Install the WebAssembly target', log('wasm-target'), ['scripts/install/wasm-target'], { isOptional: true });
  // The relocations tell scripts/bindgen what each function reaches, and wasm-bindgen and wasm-opt read the target's features.
  const kind = isRelease ? ['split', '--', '-C', 'link-args=--emit-relocs --keep-section=target_features'] : ['page'];
  const cargo = ['scripts/cargo-wasm', 'rustc', '--profile', profile, '--bin', 'quorum-page', '--features', ...kind];
  await commandStage('Compile the app', log('app'), cargo, { env });
}

async function installTools() {
  await commandStage('Install the npm packages', log('npm'), ['scripts/install/node-tools'], { isOptional: true });
  if (isPublished) await commandStage('Install wasm-opt', log('binaryen'), ['scripts/install/node-tools', 'binaryen'], { isOptional: true });
  if (process.env.SITE) await commandStage('Install the preview tools', log('cards'), ['scripts/install/node-tools', 'cards'], { isOptional: true });
  // The program needs both processors at first, and only one in its last minute.
  const cargo = ['nice', '-n', '19', 'cargo', 'build', '--profile', 'tool', '--package', 'quorum-bindgen'];
  await commandStage('Compile wasm-bindgen', log('bindgen'), cargo, { env });
}

async function generateBindings() {
  await rm(program, { recursive: true, force: true });
  await commandStage('Generate the bindings', log('bindings'), [bindgen, wasm, program, ...isRelease ? ['--split'] : []]);
}

async function assembleDist() {
  const assembling = new Stage('Assemble dist/', log('assemble'));
  await rm('dist.new', { recursive: true, force: true });
  await cp(modules, 'dist.new', { recursive: true });
  await cp('index.html', 'dist.new/index.html');
  await assemble('dist.new', isRelease, isPublished);
  await rm('dist', { recursive: true, force: true });
  await rename('dist.new', 'dist');
  assembling.end('ok', isPublished ? '' : 'for local use: `make build` makes it smaller for publishing');
}

await steps(async () => {
  // Compiling takes minutes, so a wrong SITE is reported first.
  address(process.env.SITE);
  // Most of the time, cargo uses only one processor.
  await Promise.all([compile(), installTools()]);
  await unlessUpToDate({ inputs: [wasm, bindgen], output: program, stamp: `${program}.stamp` }, generateBindings);
  if (isPublished) {
    const inputs = [program, 'scripts/wasm-opt.mjs', 'scripts/function-order.mjs', 'scripts/binaryen'];
    await unlessUpToDate({ inputs, output: optimized, stamp: `${optimized}.stamp` }, () => optimizeModules(program, optimized, log('wasm-opt')));
  }
  await unlessUpToDate({ inputs: [...sources('.'), modules], options: process.env.SITE, output: 'dist', stamp: 'target/dist.stamp' }, assembleDist);
});

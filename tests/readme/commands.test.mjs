// Runs the commands of README.md and embed/README.md as they are written, in a fresh clone of the last commit.
//
// The toolchain is a copy without the WebAssembly target, and rustup fails. Each test uses what the earlier ones have built.

import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { launch, open } from '../../scripts/browser.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { write } from '../tooling/sandbox.mjs';

const { expect } = tools('@playwright/test');

const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-readme-'));
after(() => rmSync(folder, { recursive: true, force: true }));
const [clone, toolchain, project] = ['clone', 'toolchain', 'project'].map((name) => path.join(folder, name));

execFileSync('git', ['clone', '--quiet', root, clone]);
// Debian's package of the source may be months behind the toolchain, so the copy keeps rustup's.
execFileSync(path.join(root, 'scripts/install/rust-src'));
const sysroot = execFileSync('rustc', ['--print', 'sysroot'], { encoding: 'utf8' }).trim();
cpSync(sysroot, toolchain, { recursive: true, filter: (file) => !/^share|^lib.rustlib.wasm32/.test(path.relative(sysroot, file)) });
write(toolchain, 'bin/rustup', '#!/bin/sh\necho "error: could not download" >&2\nexit 1\n');
const listToolchain = () => readdirSync(toolchain, { recursive: true }).toSorted();
const toolchainFiles = listToolchain();

/** The environment of a newcomer: without the settings and the tools of the test runner. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(QUORUM_|CARGO_(INCREMENTAL|PROFILE|TERM)|RUSTC_|NODE_TEST|MAKE)/.test(name))),
  PATH: [path.join(toolchain, 'bin'), ...process.env.PATH.split(':').filter((place) => !place.startsWith(process.env.QUORUM_TOOLS))].join(':'),
  CARGO_INSTALL_ROOT: folder,
};

/** The commands in shell blocks and in code spans that no test has taken yet. */
const commands = new Set(['README.md', 'embed/README.md'].flatMap((file) => {
  const text = readFileSync(path.join(clone, file), 'utf8');
  const lines = [...text.matchAll(/^```sh\n([^]*?)\n```/gm)].flatMap(([, block]) => block.split('\n').map((line) => line.replace(/ +#.*/, '')));
  return lines.concat(text.match(/(?<=`)(make|cargo|npm|npx|node) [^`]+/g) ?? []);
}));

/** Returns the first remaining command that starts with `start`. */
function take(start) {
  const command = [...commands].find((one) => one.startsWith(start));
  assert.ok(commands.delete(command), `no README has "${start}"`);
  return command;
}

function run(command, options) {
  const { status, stdout } = spawnSync('sh', ['-c', `exec 2>&1; ${command}`], { cwd: clone, env, encoding: 'utf8', ...options });
  assert.equal(status, 0, `${command}\n${stdout}`);
  return stdout;
}

/** Runs a command until it prints a URL, and commits a write in the playground there. Returns the command's output. */
async function servesPlayground(t, command, cwd) {
  const server = spawn('sh', ['-c', `exec 2>&1; ${command}`], { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  const url = await new Promise((resolve, reject) => {
    server.once('close', () => reject(new Error(`${command}\n${output}`)));
    server.stdout.on('data', (text) => {
      output += text;
      const found = /http:\/\/127\.0\.0\.1:\d+\//.exec(output);
      if (found) resolve(found[0]);
    });
  });
  t.after(() => process.kill(-server.pid));
  const browser = await launch();
  t.after(() => browser.close());
  const page = await open(browser, url);
  await page.locator('#app [data-press=write-a]').click();
  await expect(page.locator('#app .pg-client.first .pg-response')).toContainText('OK', { timeout: 60_000 });
  assert.deepEqual(page.problems, []);
  return output;
}

/** Adds the durations of a command's stages to the report. */
const reportStages = (t, output) => output.match(/^ {2}ok .*/gm).forEach((line) => t.diagnostic(line));

test('make run builds and serves the site', async (t) => {
  reportStages(t, await servesPlayground(t, take('make run'), clone));
});

test('make test passes', (t) => reportStages(t, run(take('make test'))));

test('make release writes the single file', (t) => {
  rmSync(path.join(clone, 'dist'), { recursive: true, force: true });
  reportStages(t, run(take('make release')));
  assert.ok(existsSync(path.join(clone, 'release/quorum.html')));
});

test('the npm package works in a project outside the checkout', async (t) => {
  mkdirSync(project);
  run('npm init --yes', { cwd: project });
  run(take('npm install').replace('path/to', `${clone}/release`), { cwd: project });
  rmSync(path.join(clone, 'dist'), { recursive: true });
  run(take('mkdir'), { cwd: project });
  assert.ok(existsSync(path.join(project, 'public/quorum/quorum-cluster.js')));
  await servesPlayground(t, take('npx'), project);
});

test('cargo install installs the CLI, and nothing else, from a git URL', () => {
  run(take('cargo install').replace('URL', pathToFileURL(clone)), { cwd: folder });
  assert.deepEqual(readdirSync(path.join(folder, 'bin')), ['quorum-headless']);
  run('../bin/quorum-headless lesson lessons/keys');
});

test('cargo doc opens the documentation of the library', () => {
  // In the checkout, where the suite `documentation` has done most of the work.
  const BROWSER = write(folder, 'browser', '#!/bin/sh\necho "browser: $1"\n');
  assert.match(run(take('cargo doc'), { cwd: root, env: { ...process.env, BROWSER } }), /browser: .*doc\/quorum\/index\.html/);
});

test('the commands have added no file to the toolchain', () => assert.deepEqual(listToolchain(), toolchainFiles));

test('every command has been run', () => assert.deepEqual([...commands], []));

// A temporary copy of the scripts, with a PATH that has only POSIX tools and the test's stubs.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

import { root } from '../../scripts/tools.mjs';

const posixTools = ['awk', 'bash', 'cat', 'cmp', 'cp', 'cut', 'dirname', 'env', 'grep', 'id', 'mkdir', 'mv', 'rm', 'sed', 'sh', 'sleep', 'touch', 'tr'];

/** Creates an empty folder that is deleted after the test. Its name has a space, as many home folders on macOS have. */
export function temporaryFolder(t) {
  const folder = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'quorum tooling-')));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Writes an executable file, and returns its path. */
export function write(folder, name, content) {
  const file = path.join(folder, name);
  mkdirSync(path.dirname(file), { recursive: true });
  rmSync(file, { force: true });
  writeFileSync(file, content, { mode: 0o755 });
  return file;
}

/** `stubs` maps a program's name to the body of a shell script, or to null if the program is missing. */
export function sandbox(t, stubs = {}) {
  const folder = temporaryFolder(t);
  cpSync(path.join(root, 'scripts'), path.join(folder, 'scripts'), { recursive: true });
  write(folder, 'Cargo.toml', 'rust-version = "1.100"\n');
  write(folder, 'package.json', '{ "engines": { "node": ">=26" } }\n');
  const bin = path.join(folder, 'bin');
  mkdirSync(bin);
  for (const name of posixTools) {
    symlinkSync(process.env.PATH.split(':').map((place) => path.join(place, name)).find(existsSync), path.join(bin, name));
  }
  symlinkSync(process.execPath, path.join(bin, 'node'));
  for (const [name, body] of Object.entries({ cargo: '', cc: '', npm: '', rustc: 'echo rustc 1.100.0', ...stubs })) {
    if (body === null) rmSync(path.join(bin, name), { force: true });
    else write(bin, name, `#!/bin/sh\n${body}\n`);
  }
  const run = ([program, ...args], env) => {
    const { status, stdout, stderr } = spawnSync(program, args, { cwd: folder, env: { PATH: bin, HOME: folder, ...env }, encoding: 'utf8' });
    return { status, output: stdout + stderr };
  };
  return { folder, run };
}

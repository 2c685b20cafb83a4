// Runs the generators that scripts/install/generators installs.

import { symlink } from 'node:fs/promises';
import path from 'node:path';

import { root } from '../../scripts/tools.mjs';
import { run } from '../browser/project.mjs';

const TOOLS = process.env.QUORUM_TOOLS || path.join(root, '.tools');
const CONDA = path.join(TOOLS, 'generators-conda');
export const NODE_MODULES = path.join(TOOLS, 'generators/node_modules');

/** The environment of a generator, without telemetry and update checks. */
const env = {
  ...process.env,
  ASTRO_TELEMETRY_DISABLED: '1',
  ASTRO_DISABLE_UPDATE_CHECK: 'true',
  DENO_NO_UPDATE_CHECK: '1',
  NO_UPDATE_NOTIFIER: '1',
  // The cache is in node_modules, which the projects share.
  DOCUSAURUS_NO_PERSISTENT_CACHE: 'true',
};

/** Runs a program on the `PATH` in the folder `cwd`. */
export function runProgram(cwd, program, ...args) {
  const running = run(program, args, { cwd, env });
  // Marp waits for the end of its standard input.
  running.child.stdin.end();
  return running;
}

/** Runs a program from conda-forge. Quarto needs the variables that activating the environment sets. */
export const runConda = (cwd, ...command) => runProgram(cwd, 'micromamba', 'run', '--prefix', CONDA, ...command);

export const runPython = (cwd, ...args) => runProgram(cwd, path.join(TOOLS, 'generators-python/bin/python'), ...args);

/** Runs the command of an npm package. */
export const runNode = (cwd, command, ...args) => runProgram(cwd, process.execPath, path.join(NODE_MODULES, '.bin', command), ...args);

/** Lets a project import the generators' npm packages. */
export const linkNodeModules = (project) => symlink(NODE_MODULES, path.join(project, 'node_modules'));

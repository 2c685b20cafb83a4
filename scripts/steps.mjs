// What the steps of a build have in common.

import { spawn } from 'node:child_process';

/** An error that says what to do. */
export class Failure extends Error {
  constructor(what, toDo) {
    super(`Failed: ${what}\nWhat to do: ${toDo}`);
  }
}

/** Runs a program to its end. */
export function run(command, args, env = {}) {
  return new Promise((done, reject) => {
    const child = spawn(command, args, { stdio: ['ignore', 'inherit', 'inherit'], env: { ...process.env, ...env } });
    child.once('error', reject);
    child.once('exit', (code) => (code === 0 ? done() : reject(new Failure(`${command} ended with an error.`, 'Read what it printed above, then start again.'))));
  });
}

/** Runs steps. One that fails ends the script with its error. */
export async function steps(all) {
  try {
    await all();
  } catch (error) {
    console.error(`\n${error instanceof Failure ? error.message : error.stack}`);
    process.exit(1);
  }
}

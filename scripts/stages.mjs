// Terminal output of the build and the tests: one line per stage with its duration, and progress while it runs. The output of a
// stage's commands goes to a log file, and is printed only if the stage fails.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, writeSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';

import { Failure } from './steps.mjs';

/**
 * @typedef {object} Result
 * @property {boolean} ok Whether the command exited with status 0.
 * @property {string} output Its stdout and stderr, without colours and progress bars.
 *
 * @typedef {object} RunOptions
 * @property {Record<string, string>} [env] Additional environment variables.
 * @property {(line: string) => string | undefined} [progress] Derives a progress text from a line of output.
 * @property {boolean} [interactive] Whether the command may prompt for a password. Its steps then get lines of their own.
 */

/** A terminal redraws one status line. Anything else gets a new line now and then. */
const isTerminal = Boolean(process.stdout.isTTY) && process.env.TERM !== 'dumb';
const progressMs = isTerminal ? 250 : Number(process.env.QUORUM_PROGRESS_MS ?? 30_000);

/** The environment of all commands. */
const commandEnv = {
  CARGO_TERM_PROGRESS_WHEN: 'always',
  CARGO_TERM_PROGRESS_WIDTH: '120',
  // For a nested script that uses this module: its progress becomes that of the outer stage.
  QUORUM_PROGRESS_MS: '1000',
};

/** @type {Set<Stage>} */
const running = new Set();
/** @type {NodeJS.Timeout | undefined} */
let ticker;
let isPrompting = false;

function showProgress() {
  if (isPrompting || running.size === 0) return;
  const stages = [...running].map(({ title, progress, seconds }) => `${title} (${seconds} s)${progress && `: ${progress}`}`);
  const line = ` ...  ${stages.join(' | ')}`;
  process.stdout.write(isTerminal ? `\r\x1b[K${line.slice(0, (process.stdout.columns || 80) - 1)}` : `${line}\n`);
}

/**
 * Prints a text above the status line.
 * @param {string} text
 */
export function print(text) {
  process.stdout.write(`${isTerminal ? '\r\x1b[K' : ''}${text}\n`);
}

/**
 * Parses a progress line of cargo or of a nested script. These lines are not logged.
 * @param {string} line
 * @returns {string | undefined}
 */
function parseProgress(line) {
  const cargo = /^ *Building \[[ =>]*\] (\d+\/\d+)/.exec(line);
  if (cargo) return `${cargo[1]} compiled`;
  if (/^ *(Downloading \d+ crates?|Fetch \[)/.test(line)) return 'downloading crates';
  return /^ \.\.\. {2}(.+?)( \| .*)?$/.exec(line)?.[1].replace(/ \(\d+ s\)/, '');
}

/**
 * Returns the last lines of a command's output, without cargo's list of the crates that it has compiled.
 * @param {string} output
 * @param {number} [count]
 */
export function excerpt(output, count = 80) {
  const lines = output.trimEnd().split('\n').filter((line) => !/^ +(Compiling|Checking|Downloaded|Downloading|Blocking) /.test(line));
  return lines.slice(-count).join('\n');
}

/** A part of the build or of the tests. It runs from its construction until `end`. */
export class Stage {
  progress = '';
  #started = performance.now();
  #hasLog = false;

  /**
   * @param {string} title
   * @param {string} log The file for the output of the stage's commands.
   */
  constructor(title, log) {
    this.title = title;
    this.log = log;
    running.add(this);
    ticker ??= setInterval(showProgress, progressMs).unref();
  }

  /** @returns {number} */
  get seconds() {
    return Math.round((performance.now() - this.#started) / 1_000);
  }

  /**
   * Runs a command to its end. A command that cannot be started fails like any other.
   * @param {string[]} command The program and its arguments.
   * @param {RunOptions} [options]
   * @returns {Promise<Result>}
   */
  async run([program, ...args], { env, progress, interactive = false } = {}) {
    mkdirSync(path.dirname(this.log), { recursive: true });
    const log = openSync(this.log, this.#hasLog ? 'a' : 'w');
    this.#hasLog = true;
    let output = '';
    /** @param {string} text A line with its terminator. */
    const receive = (text) => {
      const line = stripVTControlCharacters(text).trimEnd();
      const bar = parseProgress(line);
      const step = /^==> (.+)/.exec(line)?.[1];
      if (step && interactive) print(` ...  ${this.title}: ${step}`);
      this.progress = bar ?? step ?? progress?.(line) ?? this.progress;
      if (bar !== undefined || (line === '' && !text.endsWith('\n'))) return;
      output += `${line}\n`;
      writeSync(log, `${line}\n`);
    };

    // Through a shell, so that stdout and stderr share a pipe and keep their order.
    const child = spawn('/bin/sh', ['-c', 'exec "$@" 2>&1', 'sh', program, ...args], {
      stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
      env: { ...process.env, ...commandEnv, ...env },
    });
    if (interactive) isPrompting = true;
    let partial = '';
    child.stdout.setEncoding('utf8').on('data', (/** @type {string} */ chunk) => {
      const lines = (partial + chunk).split(/(?<=\n|\r(?!\n))/);
      partial = /[\r\n]$/.test(lines.at(-1) ?? '') ? '' : lines.pop() ?? '';
      for (const line of lines) receive(line);
    });
    const [status, signal] = await once(child, 'close');
    if (interactive) isPrompting = false;
    receive(partial);
    if (signal) receive(`${program} ended with ${signal}.\n`);
    closeSync(log);
    return { ok: status === 0, output };
  }

  /**
   * Ends the stage and prints its line.
   * @param {'ok' | 'warn' | 'FAIL'} status
   * @param {string} [note]
   */
  end(status, note = '') {
    this.discard();
    print(`${status.padStart(4)}  ${this.title.padEnd(32)} ${String(this.seconds).padStart(4)} s  ${note}`.trimEnd());
  }

  /** Ends the stage without a line, because it had nothing to do. */
  discard() {
    running.delete(this);
  }
}

/**
 * Runs one command as a stage of the build.
 * @param {string} title
 * @param {string} log
 * @param {string[]} command
 * @param {RunOptions & { isOptional?: boolean }} [options] An optional stage gets no line if its command prints nothing.
 * @throws {Failure} If the command fails.
 */
export async function commandStage(title, log, command, { isOptional = false, ...options } = {}) {
  const stage = new Stage(title, log);
  const { ok, output } = await stage.run(command, options);
  if (!ok) {
    stage.end('FAIL');
    // The shell scripts explain their own failures.
    const [explanation = '', what = `the stage "${title}".`, toDo = `Fix the error above. The whole output is in ${log}.`] =
      /^Failed: (.+)\nWhat to do: (.+)$/m.exec(output) ?? [];
    const details = excerpt(output.replace(explanation, ''));
    if (details) print(`\n${details}`);
    throw new Failure(what, toDo);
  }
  if (isOptional && output === '') stage.discard();
  else if (hasRustWarnings(output)) stage.end('warn', `see ${log}`);
  else stage.end('ok');
}

/**
 * Checks whether cargo's output reports lints. Cargo's own warnings, such as a retried download, do not count.
 * @param {string} output
 */
export const hasRustWarnings = (output) => /^warning: .+ generated \d+ warnings?/m.test(output);

// Turns the output of test tools into counts, and into the details of their failures.

import { excerpt } from '../stages.mjs';

/** @import { Result } from '../stages.mjs' */

/**
 * @typedef {object} Outcome
 * @property {number} passed
 * @property {number} failed
 * @property {boolean} [isWarning] Whether the suite has findings that do not fail the run.
 * @property {string} [note] A few words for the suite's line.
 * @property {string} [details] The part of the output that explains a failure.
 */

/**
 * Returns the outcome of a command that is one check by itself.
 * @param {Result} result
 * @returns {Outcome}
 */
export function ofCheck({ ok, output }) {
  return { passed: Number(ok), failed: Number(!ok), details: excerpt(output) };
}

/**
 * Returns the outcome of a lint: a finding fails the run only if `isError`.
 * @param {Result} result
 * @param {{ isError: boolean, log: string }} options
 * @returns {Outcome}
 */
export function ofLint(result, { isError, log }) {
  return result.ok || isError ? ofCheck(result) : { passed: 0, failed: 0, isWarning: true, note: `see ${log}` };
}

/**
 * Returns "1 test", "2 tests" and so on.
 * @param {number} count
 */
export const formatTestCount = (count) => `${count} ${count === 1 ? 'test' : 'tests'}`;

/**
 * Sums the first group of all matches.
 * @param {string} output
 * @param {RegExp} pattern
 */
const sum = (output, pattern) => [...output.matchAll(pattern)].reduce((total, [, count]) => total + Number(count), 0);

/**
 * @param {Result} result
 * @param {{ passed: RegExp, failed: RegExp, noise: RegExp }} patterns The counts, and the lines that explain no failure.
 * @returns {Outcome}
 */
function ofTests({ ok, output }, patterns) {
  const passed = sum(output, patterns.passed);
  // A suite that crashed before it could count, or that ran nothing, has failed too.
  const failed = sum(output, patterns.failed) || Number(!ok || passed === 0);
  const details = excerpt(output.split('\n').filter((line) => !patterns.noise.test(line)).join('\n').replace(/\n{3,}/g, '\n\n'), 200);
  return { passed, failed, details, note: failed > 0 ? `${failed} of ${formatTestCount(passed + failed)}` : formatTestCount(passed) };
}

/** @param {Result} result */
export const ofCargo = (result) => ofTests(result, {
  passed: /^test result: \w+\. (\d+) passed/gm,
  failed: /^test result: .* (\d+) failed/gm,
  noise: /^test .* \.\.\. (ok|ignored.*)$|^test result: ok|^running \d+ tests?$|^ +(Running|Finished) /,
});

/** @param {Result} result */
export const ofPlaywright = (result) => ofTests(result, {
  passed: /^ +(\d+) passed/gm,
  failed: /^ +(\d+) (?:failed|interrupted|did not run)/gm,
  noise: /^ +(✓|ok) +\d+ /,
});

/** @param {Result} result The output of `node --test` with the spec reporter. */
export const ofNodeTest = (result) => ofTests(result, {
  passed: /^ℹ pass (\d+)/gm,
  failed: /^ℹ (?:fail|cancelled) (\d+)/gm,
  noise: /^ *[✔ℹ▶] /,
});

// The test runner behind scripts/test. It continues after a failure, and its last line counts what ran. A check without tests of its
// own, such as formatting, counts as one test.

import { commandStage, print, Stage } from '../stages.mjs';
import { Failure, steps } from '../steps.mjs';
import { seed } from './seeds.mjs';
import { isFull, suites } from './suites.mjs';

/** @import { Outcome } from './outcome.mjs' */
/** @import { Suite } from './suites.mjs' */

const logs = 'target/test-logs';

/**
 * Returns the suites that the arguments ask for, with those that they need, in the order of the table.
 * @param {string[]} names
 * @returns {Suite[]}
 */
function select(names) {
  if (names.length === 0) return suites.filter(({ isDefault }) => isDefault);
  if (names.join() === 'soak') return suites.filter(({ isForRelease }) => !isForRelease);
  if (names.join() === 'release') return suites;
  const known = suites.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown) throw new Failure(`There is no suite "${unknown}".`, `Pass soak or release alone, or some of these: ${known.join(', ')}.`);
  const needed = suites.filter(({ name }) => names.includes(name)).map(({ needs }) => needs);
  return suites.filter(({ name }) => names.includes(name) || needed.includes(name));
}

/** @type {Map<string, Outcome>} */
const outcomes = new Map();

/** @param {Suite[]} list */
async function runInOrder(list) {
  for (const { name, needs, run } of list) {
    // The failure of what it needs has been counted already.
    if (needs && outcomes.get(needs)?.failed) continue;
    const stage = new Stage(name, `${logs}/${name}.log`);
    const outcome = await run(stage);
    outcomes.set(name, outcome);
    if (outcome.failed > 0) stage.end('FAIL', outcome.note);
    else if (outcome.isWarning) stage.end('warn', outcome.note);
    else stage.end('ok', outcome.note);
  }
}

function printSummary() {
  let [passed, failed] = [0, 0];
  for (const [name, outcome] of outcomes) {
    passed += outcome.passed;
    failed += outcome.failed;
    if (outcome.failed > 0) print(`\n── ${name} failed. The whole output is in ${logs}/${name}.log\n\n${outcome.details}`);
  }
  const failedSuites = [...outcomes].filter(([, outcome]) => outcome.failed > 0).map(([name]) => name);
  if (seed > 0 && failed > 0) print(`\nTo repeat this with the same seeds, run on this commit: QUORUM_SEED=${seed} scripts/test ${failedSuites.join(' ')}`);
  if (!isFull) print('\nThis was a quick run. .ci/run adds clippy, the doctests and the slow tests.');
  print(`\n${passed} passed, ${failed} failed in ${Math.round(process.uptime())} s`);
  if (failed > 0) process.exitCode = 1;
}

await steps(async () => {
  const selected = select(process.argv.slice(2));
  await commandStage('setup', `${logs}/setup.log`, ['scripts/setup', 'test'], { isOptional: true, interactive: process.stdin.isTTY });
  /** @param {Suite['lane']} lane */
  const runLane = (lane) => runInOrder(selected.filter((suite) => suite.lane === lane));
  await runLane('first');
  await Promise.all([runLane('rust'), runLane('web')]);
  await runLane('last');
  printSummary();
});

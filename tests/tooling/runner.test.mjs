// scripts/test with a stub of cargo: its output, its counts, and when a lint fails the run.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { ofPlaywright } from '../../scripts/testing/outcome.mjs';
import { root } from '../../scripts/tools.mjs';
import { sandbox, write } from './sandbox.mjs';

function runSuites(t, suites, stubs, env) {
  const { folder, run } = sandbox(t, { 'clippy-driver': '', ...stubs });
  write(folder, 'scripts/setup', '#!/bin/sh\n');
  return { folder, ...run(['scripts/test', ...suites], env) };
}

/** A cargo that compiles, and then prints the results of tests. */
const cargoWith = (results, status = 0) => ({
  cargo: `printf '   Compiling quorum v0.1.0\\n    Building [==>  ] 1/2: quorum\\r' >&2
    case "$*" in *--no-run*) exit ;; esac
    printf '${results}'; exit ${status}`,
});

test('a run that passes prints one line per suite, and keeps the rest in the log', (t) => {
  const { folder, status, output } = runSuites(t, ['native'], cargoWith('test a ... ok\\ntest result: ok. 2 passed; 0 failed\\n'));
  assert.equal(status, 0);
  assert.match(output, /^ {2}ok {2}compile +\d+ s\n {2}ok {2}native +\d+ s {2}2 tests\n\n3 passed, 0 failed in \d+ s\n$/);
  const log = readFileSync(path.join(folder, 'target/test-logs/native.log'), 'utf8');
  assert.equal(log, '   Compiling quorum v0.1.0\ntest a ... ok\ntest result: ok. 2 passed; 0 failed\n');
});

test('a failure prints its details, but not the tests that passed', (t) => {
  const results = 'test good ... ok\\ntest bad ... FAILED\\nassertion failed: 1 == 2\\ntest result: FAILED. 1 passed; 1 failed\\n';
  const { status, output } = runSuites(t, ['native'], cargoWith(results, 101));
  assert.equal(status, 1);
  assert.match(output, /FAIL {2}native[^]*assertion failed: 1 == 2[^]*\n2 passed, 1 failed/);
  assert.doesNotMatch(output, /good|Compiling/);
});

test('a suite fails if it runs no test, or crashes after some have passed', (t) => {
  assert.equal(runSuites(t, ['native'], cargoWith('')).status, 1);
  assert.equal(runSuites(t, ['native'], cargoWith('test result: ok. 2 passed; 0 failed\\n', 101)).status, 1);
});

test('a compile error is printed once, and the suites that need the build are skipped', (t) => {
  const { status, output } = runSuites(t, ['clippy', 'native'], { cargo: 'echo "error[E0308]: mismatched types"; exit 101' });
  assert.equal(status, 1);
  assert.equal(output.match(/E0308/g).length, 1);
  assert.doesNotMatch(output, /native/);
});

test('a command that is killed without output is explained', (t) => {
  assert.match(runSuites(t, ['compile'], { cargo: 'kill -9 $$' }).output, /cargo ended with SIGKILL/);
});

test('progress is shown while cargo compiles', (t) => {
  // The stub ends when the runner has printed its progress.
  const cargo = "printf '    Building [=> ] 12/164: syn\\r'; until grep -q 12/164 printed; do sleep 0.05; done";
  const { folder, run } = sandbox(t, { cargo });
  write(folder, 'scripts/setup', '#!/bin/sh\n');
  assert.equal(run(['sh', '-c', 'scripts/test compile > printed'], { QUORUM_PROGRESS_MS: '20' }).status, 0);
  assert.match(readFileSync(path.join(folder, 'printed'), 'utf8'), /^ \.\.\. {2}compile \(\d+ s\): 12\/164 compiled$/m);
});

for (const [version, lints, status, line] of [['1.100.1', 'deny', 1, 'FAIL'], ['1.100.1', undefined, 0, 'warn'], ['1.101.0', 'deny', 0, 'warn']]) {
  test(`with Rust ${version} ${lints ? 'in' : 'outside'} CI, lints and formatting ${status ? 'fail' : 'only warn'}`, (t) => {
    const cargo = '[ "$1" != fmt ] || exit 1; echo "warning: \\`quorum\\` (lib) generated 1 warning"';
    const result = runSuites(t, ['clippy', 'format'], { cargo, rustc: `echo rustc ${version}` }, { QUORUM_LINTS: lints });
    assert.equal(result.status, status);
    for (const suite of ['clippy', 'format']) assert.match(result.output, new RegExp(`^${line} {2}${suite} `, 'm'));
  });
}

test("cargo's own warnings are not lints", (t) => {
  assert.equal(runSuites(t, ['clippy'], { cargo: 'echo warning: spurious network error' }, { QUORUM_LINTS: 'deny' }).status, 0);
});

test('a toolchain without clippy fails only in CI', (t) => {
  assert.match(runSuites(t, ['clippy'], { 'clippy-driver': null }).output, /warn {2}clippy.*rustup component add clippy[^]* 0 failed/);
  assert.equal(runSuites(t, ['clippy'], { 'clippy-driver': null }, { QUORUM_LINTS: 'deny' }).status, 1);
});

test('a quick run skips the slow tests, clippy and wasm-opt, and says so; CI skips nothing', (t) => {
  const cargo = 'echo "$* with $RUSTC_WORKSPACE_WRAPPER" >> commands; echo "test result: ok. 1 passed; 0 failed"';
  const { folder, run } = sandbox(t, { cargo, 'clippy-driver': '', make: 'exec scripts/test' });
  for (const name of ['setup', 'build', 'chaos']) write(folder, `scripts/${name}`, `#!/bin/sh\necho ${name} "$@" >> commands\n`);
  write(folder, 'scripts/testing/javascript.mjs', "export const lintJavaScript = () => ({ ok: true, output: '' }), typeCheckJavaScript = lintJavaScript;");
  write(folder, 'scripts/testing/slow-tests.txt', '# A comment\nslow::test\n');
  write(folder, 'tests/tooling/empty.test.mjs', '');
  write(folder, '.ci/run', readFileSync(path.join(root, '.ci/run')));
  const [quick, full] = ['scripts/test', '.ci/run'].map((script) => {
    const commands = write(folder, 'commands', '');
    return run([script]).output + readFileSync(commands, 'utf8');
  });
  for (const pattern of [/-- --exact --skip=slow::test with/, /build --local/, /a quick run/]) assert.deepEqual([pattern.test(quick), pattern.test(full)], [true, false], `${pattern}`);
  for (const pattern of [/full-tests/, /ok {2}clippy/, /test --doc/, /chaos some/]) assert.deepEqual([pattern.test(quick), pattern.test(full)], [false, true], `${pattern}`);
  assert.match(run(['scripts/test'], { QUORUM_TESTS: 'all' }).output, /Set it to quick or full/);
});

test('every suite runs in a workflow, unless it needs Debian', () => {
  const weekly = readFileSync(path.join(root, '.github/workflows/weekly.yml'), 'utf8').match(/(?<=^ {10}- ).+/gm).flatMap((line) => line.split(' '));
  const list = "import('./scripts/testing/suites.mjs').then(({ suites }) => console.log(suites.filter((one) => !one.isDefault).map((one) => one.name).join()))";
  const others = execFileSync(process.execPath, ['-e', list], { cwd: root, env: { QUORUM_TESTS: 'full' }, encoding: 'utf8' }).trim().split(',');
  // `native` runs again with new seeds, and the suites for a release include the runs of `narrator-soak` and `comparison`.
  assert.deepEqual([...others, 'native'].toSorted(), ['browser-ci', ...weekly, 'narrator-soak', 'comparison', 'real-etcd', 'other-browsers', 'readme', 'generators'].toSorted());
});

test('the soak runs every suite except those for a release', (t) => {
  const { folder, run } = sandbox(t);
  write(folder, 'scripts/setup', '#!/bin/sh\n');
  write(folder, 'scripts/testing/table.mjs', readFileSync(path.join(root, 'scripts/testing/suites.mjs')));
  write(folder, 'scripts/testing/suites.mjs', `import { suites as table } from './table.mjs';
    export const isFull = true, suites = table.map((suite) => ({ ...suite, run: () => ({ passed: 1, failed: 0 }) }));`);
  const [soak, release] = ['soak', 'release'].map((level) => run(['scripts/test', level]).output.match(/(?<=^ {2}ok {2})\S+/gm));
  assert.deepEqual(release.filter((name) => !soak.includes(name)).toSorted(), ['browser-release', 'comparison-release', 'generators', 'narrator-release', 'other-browsers', 'readme', 'real-etcd']);
  assert.equal(release.length, soak.length + 7);
});

test('seeds are fixed unless QUORUM_SEED is set, and then a failure says how to repeat it', (t) => {
  const cargo = 'case "$*" in *--no-run*) exit ;; esac; echo "proptest $PROPTEST_RNG_SEED narrator $QUORUM_NARRATOR_SEED"; exit 1';
  const { folder, run } = sandbox(t, { cargo, playwright: 'echo "walks $QUORUM_WALK $QUORUM_HISTORY_SEED"; exit 1' });
  for (const name of ['setup', 'build']) write(folder, `scripts/${name}`, '#!/bin/sh\n');
  write(folder, 'target/debug/quorum-headless', '#!/bin/sh\necho "$@"\n');
  const [fixed, fresh] = [undefined, '7'].map((QUORUM_SEED) => {
    const suites = ['chaos', 'narrator-soak', 'browser-soak'];
    return run(['scripts/test', ...suites], { QUORUM_SEED }).output + suites.map((name) => readFileSync(`${folder}/target/test-logs/${name}.log`, 'utf8')).join('');
  });
  assert.match(fixed, /--seeds 0\.\.1000 [^]*proptest 1 narrator 0\nwalks 1 1\n/);
  assert.match(fresh, /--seeds 70000\.\.71000 [^]*proptest 8 narrator 70000\nwalks 8 70001\n/);
  assert.match(fresh, /QUORUM_SEED=7 scripts\/test( narrator-soak| browser-soak){2}\n/);
  assert.match(run(['scripts/test'], { QUORUM_SEED: 'new' }).output, /Set it to a number/);
});

test('an unknown suite is an error that lists the known ones', (t) => {
  const { status, output } = runSuites(t, ['nativ']);
  assert.equal(status, 1);
  assert.match(output, /There is no suite "nativ".\nWhat to do: .*native/);
});

test('browser tests that did not run count as failed', () => {
  const { passed, failed } = ofPlaywright({ ok: false, output: '  1 failed\n  2 did not run\n  30 passed (1.0m)\n' });
  assert.deepEqual([passed, failed], [30, 3]);
});

test('a single test is counted in the singular', () => {
  assert.equal(ofPlaywright({ ok: true, output: '  1 passed (1.0s)\n' }).note, '1 test');
  assert.equal(ofPlaywright({ ok: false, output: '  1 failed\n' }).note, '1 of 1 test');
});

test('the watchdog kills a test binary that only reports a slow test, and passes on the status of others', (t) => {
  const { run } = sandbox(t);
  const watch = (seconds, script) => run(['node', 'scripts/testing/watchdog.mjs', seconds, 'sh', '-c', script]);
  const hung = watch('0.5', 'while :; do echo test stuck has been running for over 60 seconds; sleep 0.1; done');
  assert.equal(hung.status, 1);
  assert.match(hung.output, /error: killed sh/);
  assert.deepEqual(watch('100', 'echo done; exit 101'), { status: 101, output: 'done\n' });
});

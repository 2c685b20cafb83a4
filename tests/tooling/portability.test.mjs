// `make run` and `make test` on machines unlike the developers': without GNU tools, or without a prerequisite.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { root } from '../../scripts/tools.mjs';
import { sandbox, temporaryFolder, write } from './sandbox.mjs';

/** The shell code that the two commands and CI run. The other scripts are for `make soak` or for maintainers, and may need Debian. */
const portableFiles = [
  'Makefile', '.ci/run', 'scripts/lib.sh', 'scripts/build', 'scripts/setup', 'scripts/test', 'scripts/chaos', 'scripts/cargo-wasm',
  'scripts/rustc/cap-lints', 'scripts/rustc/quick-tests', 'scripts/rustc/full-tests',
  'scripts/install/chromium', 'scripts/install/node-tools', 'scripts/install/rust-src', 'scripts/install/wasm-target',
];

const unportable = {
  'a program that macOS lacks': /(^|[\s(;|&])(timeout|nproc|realpath|tac|flock|setsid|sha256sum|md5sum|stdbuf)\s/,
  'a GNU option': /tail --pid|sed -[a-zA-Z]*[ir]\b|readlink -f|stat -c|date -d|grep -[a-zA-Z]*P|xargs -[a-z]*[rd]|\b(cp|mv|rm|mkdir|ln|sort|head|tail|cut|tr|sed|grep|mktemp) --\w/,
  'bash 4': /(declare|local) -[Ang]|\b(mapfile|readarray|coproc|globstar|EPOCHSECONDS|BASHPID)\b|wait -n|\$\{\w+(,|\^|@[A-Z])|&>>|\|&|;;&|\[\[ -v |\w\[-\d+\]/,
  // With `set -u`, bash 3.2 takes an empty array for an unset variable.
  'an empty array': /=\(\)/,
};

test('the two commands use neither GNU tools nor bash 4', () => {
  const found = portableFiles.flatMap((file) => readFileSync(path.join(root, file), 'utf8').split('\n')
    .filter((line) => !line.trim().startsWith('#'))
    .flatMap((line) => Object.entries(unportable).filter(([, pattern]) => pattern.test(line)).map(([kind]) => `${file}: ${kind}: ${line}`)));
  assert.deepEqual(found, []);
});

for (const [condition, stubs, message] of [
  ['no cargo', { cargo: null }, 'Rust is not installed'],
  ['rustup without a toolchain', { rustc: 'exit 1' }, 'rustc does not start'],
  ['an old Rust', { rustc: 'echo rustc 1.99.0' }, 'Rust 1.99.0 is older than 1.100'],
  ['no Node', { node: null }, 'Node is not installed'],
  ['an old Node', { node: 'echo v25.9.0' }, 'Node 25.9.0 is older than 26'],
  ['no npm', { npm: null }, 'npm is not installed'],
  ['no C compiler', { cc: null }, 'Rust needs a C compiler'],
  ["macOS's cc without the developer tools", { cc: 'exit 1' }, 'Rust needs a C compiler'],
]) {
  test(`${condition} is named before anything is compiled`, (t) => {
    const { run } = sandbox(t, stubs);
    for (const script of ['scripts/build', 'scripts/test']) {
      const { status, output } = run([script]);
      assert.equal(status, 1);
      assert.match(output, new RegExp(`^\nFailed: ${message}.*\nWhat to do: .+\n$`));
    }
  });
}

test('newer versions of Rust and Node are accepted', (t) => {
  const { run } = sandbox(t, { rustc: 'echo rustc 1.102.0-nightly', node: 'echo v28.1.0' });
  assert.equal(run(['scripts/test']).status, 0);
});

test('rustup installs the WebAssembly target where there is no timeout program', (t) => {
  const lib = 'sysroot/lib/rustlib/wasm32-unknown-unknown/lib';
  const { folder, run } = sandbox(t, {
    rustc: '[ "$1" = --version ] && echo rustc 1.100.0 || echo "$HOME/sysroot"',
    rustup: `[ "$*" = 'target add wasm32-unknown-unknown' ] && mkdir -p ${lib} && touch ${lib}/libtest-0.rlib`,
  });
  assert.equal(run(['scripts/install/wasm-target']).status, 0);
  assert.ok(existsSync(path.join(folder, lib)));
});

for (const [condition, rustup, sourceFolder] of [['is missing', null, 'sysroot'], ['fails', 'exit 1', '.tools/rustc-1.100.0']]) {
  test(`when rustup ${condition}, the WebAssembly target is built under .tools/, and cargo uses it`, (t) => {
    const [empty, std] = ['empty', 'test'].map((name) => `target/wasm32-unknown-unknown/release/build/${name}/0/out`);
    const { folder, run } = sandbox(t, {
      rustup,
      rustc: '[ "$1" = --version ] && echo rustc 1.100.0 || echo "$HOME/sysroot"',
      cargo: `if [ "$1" = check ]; then printf %s "$CARGO_ENCODED_RUSTFLAGS"; exit; fi
        [ -e "\${__CARGO_TESTS_ONLY_SRC_ROOT:-$HOME/sysroot/lib/rustlib/src/rust/library}/Cargo.lock" ] &&
        grep -Fqx '[workspace]' Cargo.toml && mkdir -p ${empty} ${std} && touch ${empty}/libempty-0.rlib ${std}/libtest-0.rlib`,
    });
    write(folder, 'sysroot/lib/rustlib/components', '');
    for (const file of ['Cargo.lock', 'std/Cargo.toml']) write(folder, `${sourceFolder}/lib/rustlib/src/rust/library/${file}`, '');
    const toolchain = () => readdirSync(path.join(folder, 'sysroot'), { recursive: true });
    const before = toolchain();
    assert.equal(run(['scripts/install/wasm-target']).status, 0);
    assert.deepEqual(toolchain(), before);
    const [sysroot, library] = [path.join(folder, '.tools/rustc-1.100.0'), 'lib/rustlib/wasm32-unknown-unknown/lib/libtest-0.rlib'];
    assert.ok(existsSync(path.join(sysroot, library)));
    assert.deepEqual(run(['scripts/install/wasm-target']), { status: 0, output: '' }, 'it is built once');

    const flags = (env) => run(['scripts/cargo-wasm', 'check'], env).output.split('\u001F');
    assert.deepEqual(flags(), [`--sysroot=${sysroot}`]);
    assert.deepEqual(flags({ RUSTFLAGS: ' -C  debuginfo=1' }), ['-C', 'debuginfo=1', `--sysroot=${sysroot}`]);
    write(folder, `sysroot/${library}`, '');
    assert.deepEqual(flags(), [''], "the toolchain's own target wins");
  });
}

test('with_timeout ends a command that hangs, and passes on the status of one that does not', (t) => {
  const { run } = sandbox(t);
  const status = (command) => run(['bash', '-c', `source scripts/lib.sh; with_timeout ${command}`]).status;
  assert.equal(status('0.1 sleep 1000'), 1);
  assert.equal(status('100 sh -c "exit 7"'), 7);
});

test('make test refuses a snap before anything is compiled', (t) => {
  const { folder, run } = sandbox(t, { cargo: 'touch compiled' });
  const { status, output } = run(['scripts/test'], { CHROMIUM: write(folder, 'chromium', '#!/bin/sh\nexec /snap/bin/chromium "$@"\n') });
  assert.equal(status, 1);
  assert.match(output, /Failed: .*chromium is a snap.*\nWhat to do: Install Chrome or Edge/);
  assert.ok(!existsSync(path.join(folder, 'compiled')));
});

test("a deny-by-default lint does not stop the build's compiler", (t) => {
  const folder = temporaryFolder(t);
  const rustc = ['rustc', '--crate-type=lib', '--emit=metadata', write(folder, 'lint.rs', 'pub const BYTE: u8 = 256;')];
  const compile = ([program, ...args]) => spawnSync(program, args, { cwd: folder, encoding: 'utf8' });
  assert.equal(compile(rustc).status, 1);
  const hasClippy = compile(['clippy-driver', '--version']).status === 0;
  for (const wrapper of ['cap-lints', 'quick-tests', ...hasClippy ? ['full-tests'] : []]) {
    const { status, stderr } = compile([path.join(root, 'scripts/rustc', wrapper), ...rustc]);
    assert.equal(status, 0, stderr);
    assert.match(stderr, /overflowing_literals/);
  }
});

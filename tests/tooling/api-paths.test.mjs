// The comparison of public paths, on the rustdoc JSON of small crates.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

import { pathProblems } from '../../scripts/testing/api-paths.mjs';

// Like the API check, this needs the tested Rust version, because the format is unstable.
const { QUORUM_RUST: rust, QUORUM_TESTED_RUST: testedRust } = process.env;
const options = { skip: rust !== undefined && !rust.startsWith(`${testedRust}.`) };

function rustdoc(input) {
  const flags = '- -o - --edition=2024 -Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow';
  return JSON.parse(execFileSync('rustdoc', flags.split(' '), { input, env: { ...process.env, RUSTC_BOOTSTRAP: '1' } }));
}

const problems = (crate, before, after) => pathProblems(crate, before, after).map((line) => line.slice(crate.length + 2).split(/\.| in an/)[0]);

test('a new documented item is reported, except in a stable crate', options, () => {
  const before = rustdoc('pub struct S; pub trait T {} pub mod m {} #[doc(hidden)] pub fn revealed() {}');
  const after = rustdoc(`
    pub struct S; impl S { pub fn method() {} }
    pub trait T { fn provided() {} }
    pub mod m { pub use crate::private::*; pub use std::fmt::Debug; }
    mod private { pub const C: u8 = 0; }
    pub mod new { pub struct Inner; }
    pub fn m() {}
    pub fn revealed() {}`);
  const added = ['S::method()', 'T::provided()', 'm()', 'm::C', 'm::Debug', 'new', 'revealed()'];
  assert.deepEqual(problems('quorum_view', before, after), added.map((path) => `${path} is new`));
  assert.deepEqual(problems('quorum_raft', before, after), []);
  assert.deepEqual(problems('quorum_new', undefined, before), ['S is new', 'T is new', 'm is new']);
  assert.deepEqual(problems('quorum_new', undefined, rustdoc('#![doc(hidden)] pub struct S;')), []);
});

test('hidden items, private items, variants, fields and moves are not additions', options, () => {
  const before = rustdoc('#[non_exhaustive] pub struct S {} #[non_exhaustive] pub enum E { A } pub fn moved() {}');
  const after = rustdoc(`
    #[non_exhaustive] #[derive(Clone)] pub struct S { pub field: u8 }
    #[non_exhaustive] pub enum E { A, B }
    impl S { #[doc(hidden)] pub fn a() {} pub(crate) fn b() {} }
    #[doc(hidden)] impl S { pub fn c() {} }
    #[doc(hidden)] pub mod internal { pub fn d() {} }
    mod private { pub fn e() {} pub fn f() {} #[doc(hidden)] pub fn g() {} pub fn moved() {} }
    #[doc(hidden)] pub use private::f;
    pub use private::{g, moved};`);
  assert.deepEqual(problems('quorum_view', before, after), []);
});

test('a missing released path is reported, even a hidden one or a re-export from another crate', options, () => {
  const before = rustdoc('#[doc(hidden)] pub fn old() {} pub use std::fmt::Debug; fn private() {}');
  assert.deepEqual(problems('quorum_raft', before, rustdoc('')), ['Debug was released', 'old() was released']);
});

test('a new module or type named quorum is reported, even a hidden one', options, () => {
  const before = rustdoc('pub mod quorum {} pub mod m {}');
  const after = rustdoc('pub mod quorum {} pub mod m { #[doc(hidden)] pub mod quorum {} pub fn quorum() {} pub mod has_quorum {} }');
  assert.deepEqual(problems('quorum_raft', before, after), ["m::quorum is ambiguous with the crate's name after a glob import"]);
});

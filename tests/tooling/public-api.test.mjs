// The interpretation of cargo-semver-checks' reports.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { breakingChanges, exportedTypes, growingEnums } from '../../scripts/testing/public-api.mjs';

const section = (lint, ...items) => `--- failure ${lint}: title ---\n\nDescription:\nSome text.\n\nFailed in:\n${items.map((item) => `  ${item}\n`).join('')}\n`;

test('only new variants of enums that are documented to grow are allowed', () => {
  const output = section('enum_variant_added', 'variant Action:Fly in action.rs:1', 'variant ActionKind:Fly in action.rs:2')
    + section('enum_variant_missing', 'variant Action::Heal, previously in file action.rs:3')
    + section('constructible_struct_adds_field', 'field Frame.meter in frame.rs:4');
  assert.deepEqual(breakingChanges({ ok: false, output }, ['Action']), [
    'enum_variant_added: variant ActionKind:Fly in action.rs:2',
    'enum_variant_missing: variant Action::Heal, previously in file action.rs:3',
    'constructible_struct_adds_field: field Frame.meter in frame.rs:4',
  ]);
  assert.deepEqual(breakingChanges({ ok: false, output: section('enum_variant_added', 'variant Action:Fly in action.rs:1') }, ['Action']), []);
});

test('a failure of the tool itself is not taken for a compatible API', () => {
  assert.deepEqual(breakingChanges({ ok: false, output: 'error: unsupported rustdoc format' }, []), ['error: unsupported rustdoc format']);
  assert.deepEqual(breakingChanges({ ok: true, output: 'Summary no semver update required' }, []), []);
});

test('an enum may grow if its documentation says so and its name is unambiguous', () => {
  const grows = 'An action.\n\nLater versions may add variants, so match it with a `_` arm.';
  const items = [['Action', grows], ['Role', 'A role.'], ['Mark', grows], ['Mark', null]].map(([name, docs]) => ({ name, docs, inner: { enum: {} } }));
  assert.deepEqual(growingEnums({ index: { ...items, other: { name: 'Action', docs: null, inner: { variant: {} } } } }), ['Action']);
});

test('of an internal crate, only the types that the facade exports are compared', () => {
  const types = exportedTypes(`pub use quorum_kv as kv;
    pub use quorum_raft::quorum::*;
    pub use quorum_base::{Phrase,
      Value};
    pub use quorum_base::codec::Codec;`);
  assert.deepEqual([...types], [['base', ['Phrase', 'Value', 'Codec']]]);
  const output = section('struct_missing', 'struct quorum_base::Phrase, previously in file a.rs:1', 'struct quorum_base::PhraseBook, previously in file a.rs:2');
  assert.deepEqual(breakingChanges({ ok: false, output }, [], types.get('base')), ['struct_missing: struct quorum_base::Phrase, previously in file a.rs:1']);
});

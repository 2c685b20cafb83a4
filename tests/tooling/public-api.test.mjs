// The interpretation of cargo-semver-checks' reports.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { breakingChanges, currentName, growingEnums } from '../../scripts/testing/public-api.mjs';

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

test('an enum that may grow keeps that right when it is renamed', () => {
  const index = { 1: { inner: { enum: {} } }, 2: { inner: { use: { name: 'Part', source: 'crate::UiPart' } } } };
  assert.deepEqual(['Part', 'Action'].map((name) => currentName(name, { index })), ['UiPart', 'Action']);
});

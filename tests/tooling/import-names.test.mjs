// The renaming of wasm-bindgen's imports.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { withPlainImportNames } from '../../scripts/import-names.mjs';

test('overloads stay distinct, and the module keeps its other bytes', () => {
  const [first, second] = ['__wbg_set_value_0123456789abcdef', '__wbg_set_value_fedcba9876543210'];
  const [newFirst, newSecond] = ['__wbg_set_value_0000000000000000', '__wbg_set_value_0000000000000001'];
  const binary = (...names) => Buffer.from(`\0\xff${names.join('a\x80')}`, 'latin1');
  const { script, module } = withPlainImportNames(`{ ${first}: 1, ${second}: 2, ${first} }`, binary(second, first));
  assert.equal(script, `{ ${newFirst}: 1, ${newSecond}: 2, ${newFirst} }`);
  assert.deepEqual(module, binary(newSecond, newFirst));
});

// The search for an installed browser, in temporary file systems.

import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { findBrowser } from '../../scripts/find-browser.mjs';
import { temporaryFolder, write } from './sandbox.mjs';

const snapWrapper = '#!/bin/sh\nexec /snap/bin/chromium "$@"\n';
const find = (root, env) => findBrowser({ PATH: path.join(root, 'usr/bin'), HOME: path.join(root, 'home'), ...env }, root);

test('Chrome, Chromium and Edge are found in the usual places', (t) => {
  for (const place of [
    'usr/bin/chromium', 'usr/bin/chromium-browser', 'usr/bin/google-chrome-stable', 'usr/bin/microsoft-edge',
    'opt/google/chrome/chrome', 'usr/lib64/chromium-browser/headless_shell',
    'Applications/Google Chrome.app/Contents/MacOS/Google Chrome', 'Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
    'home/Applications/Chromium.app/Contents/MacOS/Chromium',
  ]) {
    const root = temporaryFolder(t);
    const browser = write(root, place, '');
    assert.equal(find(root), browser);
  }
});

test('CHROMIUM comes first, then the headless shell', (t) => {
  const root = temporaryFolder(t);
  const [, shell, own] = ['usr/bin/chromium', 'usr/bin/chromium-headless-shell', 'own'].map((name) => write(root, name, ''));
  assert.equal(find(root), shell);
  assert.equal(find(root, { CHROMIUM: own }), own);
});

test('a CHROMIUM that is not a program is an error, even if another browser is installed', (t) => {
  const root = temporaryFolder(t);
  write(root, 'usr/bin/chromium', '');
  for (const wrong of [path.join(root, 'missing'), root]) assert.throws(() => find(root, { CHROMIUM: wrong }), /CHROMIUM is .*not a program/);
});

test('a snap is refused with a hint, unless there is another browser', (t) => {
  const root = temporaryFolder(t);
  write(root, 'usr/bin/chromium-browser', snapWrapper);
  assert.throws(() => find(root), /chromium-browser is a snap.*\nWhat to do: Install Chrome or Edge/);
  symlinkSync(write(root, 'usr/bin/snap', ''), path.join(root, 'usr/bin/chromium'));
  assert.throws(() => find(root), /chromium is a snap/);
  const chrome = write(root, 'usr/bin/google-chrome', '');
  assert.equal(find(root), chrome);
});

test('without a browser, the hint fits the system', (t) => {
  const root = temporaryFolder(t);
  assert.throws(() => find(root), /none is installed.\nWhat to do: Install one, or set CHROMIUM/);
  assert.throws(() => find(root, { WSL_DISTRO_NAME: 'Ubuntu' }), /Install one inside WSL/);
});

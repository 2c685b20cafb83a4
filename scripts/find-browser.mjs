// Finds an installed Chrome, Chromium or Edge for the tests.

import { accessSync, constants, readFileSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';

import { Failure } from './steps.mjs';

/** Program names on PATH. The headless shell comes first, because it opens a page in a third of the time. */
const names = [
  'chromium-headless-shell', 'chrome-headless-shell', 'chromium', 'chromium-browser',
  'google-chrome', 'google-chrome-stable', 'microsoft-edge', 'microsoft-edge-stable',
];

/** Programs that Linux packages install outside PATH. */
const linuxPaths = ['/usr/lib64/chromium-browser/headless_shell', '/opt/google/chrome/chrome', '/opt/microsoft/msedge/msedge'];

const macApps = ['Chromium', 'Google Chrome', 'Microsoft Edge'];

/** @param {string} file */
function isExecutable(file) {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/**
 * Checks whether a program is a snap, or a script that starts one, as Ubuntu's `chromium-browser` is.
 * @param {string} file
 */
function isSnap(file) {
  const target = realpathSync(file);
  if (target.startsWith('/snap/') || path.basename(target) === 'snap') return true;
  return statSync(target).size < 65_536 && /\/snap\/bin\/|\bsnap run\b/.test(readFileSync(target, 'latin1'));
}

/**
 * Lists the places where a browser may be, best first.
 * @param {NodeJS.ProcessEnv} env
 * @param {string} root
 */
function usualPlaces({ PATH = '', HOME }, root) {
  const onPath = names.flatMap((name) => PATH.split(path.delimiter).filter(Boolean).map((folder) => path.join(folder, name)));
  const apps = [root, ...(HOME ? [HOME] : [])]
    .flatMap((folder) => macApps.map((app) => path.join(folder, 'Applications', `${app}.app`, 'Contents/MacOS', app)));
  return [...onPath, ...linuxPaths.map((file) => path.join(root, file)), ...apps];
}

/**
 * Returns the path of the browser: HEADLESS_SHELL, CHROMIUM, or the first one in the usual places.
 * @param {NodeJS.ProcessEnv} [env]
 * @param {string} [root] The root of the file system, which tests replace.
 * @returns {string}
 * @throws {Failure} If there is none, or only a snap.
 */
export function findBrowser(env = process.env, root = '/') {
  const variable = ['HEADLESS_SHELL', 'CHROMIUM'].find((name) => env[name]);
  const installed = (variable ? [env[variable] ?? ''] : usualPlaces(env, root)).filter(isExecutable);
  const usable = installed.find((file) => !isSnap(file));
  if (usable) return usable;
  if (installed.length > 0) {
    throw new Failure(
      `${installed[0]} is a snap, which cannot read the tests' temporary files.`,
      'Install Chrome or Edge from its .deb package, or set CHROMIUM to a browser that is not a snap.',
    );
  }
  if (variable) throw new Failure(`${variable} is ${env[variable]}, which is not a program.`, `Set ${variable} to the full path of the browser's executable, or unset it.`);
  throw new Failure(
    'The tests need Chrome, Chromium or Edge, and none is installed.',
    `Install one${env.WSL_DISTRO_NAME ? ' inside WSL' : ''}, or set CHROMIUM to the full path of its executable.`,
  );
}

// Lints and type-checks the JavaScript files that are not listed in javascript-exempt.txt.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { tools } from '../tools.mjs';

/** @import { Result, Stage } from '../stages.mjs' */

/** The files that are older than these checks. */
export const exempt = readFileSync(new URL('javascript-exempt.txt', import.meta.url), 'utf8').split('\n').filter((line) => /^[^#]/.test(line));

/**
 * Lists the files to check. It does not ask git, so that it also finds untracked files and works in an unpacked archive.
 * @param {string} [folder]
 * @returns {string[]}
 */
function checkedFiles(folder = '.') {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (/^(\.git|\.tools|target|dist|dist\.new)$/.test(file) || entry.name === 'node_modules') return [];
    if (entry.isDirectory()) return checkedFiles(file);
    return /\.[cm]?[jt]s$/.test(file) && !exempt.includes(file) ? [file] : [];
  });
}

/**
 * Runs oxlint on all new files, including tests.
 * @param {Stage} stage
 * @returns {Promise<Result>}
 */
export function lintJavaScript(stage) {
  const config = path.join(import.meta.dirname, 'oxlintrc.json');
  return stage.run(['oxlint', '--config', config, '--deny-warnings', '--report-unused-disable-directives', ...checkedFiles()]);
}

/**
 * Runs tsc in strict mode on all new files outside tests/.
 * @param {Stage} stage
 * @returns {Promise<Result>}
 */
export async function typeCheckJavaScript(stage) {
  const typeRoot = path.dirname(path.dirname(tools.resolve('@types/node/package.json')));
  const { ok, output } = await stage.run([
    'tsc', '--ignoreConfig', '--allowJs', '--checkJs', '--strict', '--noEmit', '--skipLibCheck', '--pretty', 'false',
    '--target', 'es2023', '--module', 'preserve', '--moduleDetection', 'force', '--typeRoots', typeRoot, '--types', 'node',
    ...checkedFiles().filter((file) => !file.startsWith('tests/')),
  ]);
  // tsc also checks the exempt files that new ones import. Continuation lines of a diagnostic are indented.
  const errors = output.split(/^(?=\S)/m).filter((error) => !exempt.some((file) => error.startsWith(`${file}(`))).join('');
  writeFileSync(stage.log, errors);
  return { ok: ok || (errors === '' && output !== ''), output: errors };
}

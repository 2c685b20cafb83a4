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
    if (/^(\.git|\.tools|target|release|dist|dist\.new)$/.test(file) || entry.name === 'node_modules') return [];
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
  const folderOf = (/** @type {string} */ name) => path.dirname(tools.resolve(`${name}/package.json`));
  const compilerOptions = {
    allowJs: true, checkJs: true, strict: true, noEmit: true, skipLibCheck: true,
    target: 'es2023', module: 'preserve', moduleDetection: 'force',
    typeRoots: [path.dirname(folderOf('@types/node'))], types: ['node'],
    // The tools are not in a node_modules folder above the scripts. tsc accepts this option only from a file.
    paths: { 'playwright-core': [folderOf('playwright-core')], minisearch: [path.join(tools.resolve('minisearch'), '../../es/index.d.ts')] },
  };
  const files = checkedFiles().filter((file) => !file.startsWith('tests/')).map((file) => path.resolve(file));
  const config = `${stage.log}.tsconfig.json`;
  writeFileSync(config, JSON.stringify({ compilerOptions, files }));
  const { ok, output } = await stage.run(['tsc', '--project', config, '--pretty', 'false']);
  // tsc also checks the exempt files that new ones import. Continuation lines of a diagnostic are indented.
  const errors = output.split(/^(?=\S)/m).filter((error) => !exempt.some((file) => error.startsWith(`${file}(`))).join('');
  writeFileSync(stage.log, errors);
  return { ok: ok || (errors === '' && output !== ''), output: errors };
}

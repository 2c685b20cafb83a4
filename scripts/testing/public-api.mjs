// Compares the public API of the library crates with the released one: nothing may break, and only the stable crates may grow.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';

import { pathProblems } from './api-paths.mjs';

/** @import { Result, Stage } from '../stages.mjs' */

/** The last release, which is the baseline of cargo-semver-checks. */
const RELEASE = '30e06466';
/** The release that fixes the API of the internal crates, and the last one whose hidden items are offered. It never advances. */
const FROZEN = '551ebc13';
/** The internal crates that are no longer compared. */
const UNCHECKED = new Set(['quorum_homework_view', 'quorum_incident_view', 'quorum_view']);
/** The sentence by which an enum's documentation allows new variants. */
const MAY_GROW = 'Later versions may add variants';
const folder = path.resolve('target/public-api');

/**
 * Lists the enums of a crate that are documented to grow.
 * @param {{ index: Record<string, { name: string, docs: string | null, inner: object }> }} rustdoc The crate's rustdoc JSON.
 * @returns {string[]} Their names, except names that another enum of the crate shares: the report does not tell those apart.
 */
export function growingEnums({ index }) {
  const enums = Object.values(index).filter(({ inner }) => 'enum' in inner);
  return enums.map(({ name }) => name).filter((name) => enums.every((other) => other.name !== name || other.docs?.includes(MAY_GROW)));
}

/**
 * Looks up the current name of a released type, which the report uses. The old name is a `pub use New as Old`.
 * @param {string} name
 * @param {{ index: Record<string, { inner: { use?: { name: string, source: string } } }> }} rustdoc The crate's current rustdoc JSON.
 * @returns {string}
 */
export function currentName(name, { index }) {
  const sources = Object.values(index).flatMap(({ inner }) => (inner.use?.name === name ? inner.use.source.split('::').slice(-1) : []));
  return sources.find((source) => source !== name) ?? name;
}

/**
 * Extracts the breaking changes from a report of cargo-semver-checks.
 * @param {Result} report
 * @param {string[]} growing The enums that may get new variants.
 * @returns {string[]}
 */
export function breakingChanges({ ok, output }, growing) {
  const changes = output.split(/^--- failure /m).slice(1).flatMap((section) => {
    const lint = section.slice(0, section.indexOf(':'));
    const items = /^Failed in:\n((?: {2}\S.*\n)+)/m.exec(section)?.[1].trim().split(/\n +/) ?? [section];
    return items.map((item) => ({ lint, item }));
  });
  if (!ok && changes.length === 0) return [output];
  return changes
    .filter(({ lint, item }) => lint !== 'enum_variant_added' || !growing.some((name) => item.startsWith(`variant ${name}:`)))
    .map(({ lint, item }) => `${lint}: ${item}`);
}

/**
 * Writes the rustdoc JSON of all crates of a checkout to `<target>/doc`. cargo-semver-checks could do that itself, but it would
 * compile the dependencies once per crate and ignore Cargo.lock. Without default features, this leaves out the app in `quorum::ui`.
 * @param {Stage} stage
 * @param {string} checkout
 * @param {string} target
 */
function document(stage, checkout, target) {
  const RUSTDOCFLAGS = '-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow';
  const command = ['cargo', 'doc', '--lib', '--no-deps', '--locked', '--no-default-features', '--manifest-path', `${checkout}/Cargo.toml`];
  return stage.run([...command, '--target-dir', target], { env: { RUSTC_BOOTSTRAP: '1', RUSTDOCFLAGS } });
}

/**
 * Unpacks a commit and writes its rustdoc JSON to `<commit>-target/doc`.
 * @param {Stage} stage
 * @param {string} commit
 */
async function documentCommit(stage, commit) {
  const checkout = path.join(folder, commit);
  mkdirSync(checkout, { recursive: true });
  const unpack = 'git cat-file -e "$1" && git archive "$1" | tar -x -C "$2" || { echo "Run git fetch --unshallow."; exit 1; }';
  const result = await stage.run(['sh', '-c', unpack, 'sh', commit, checkout]);
  return result.ok ? document(stage, checkout, `${checkout}-target`) : result;
}

/** @param {string} file */
const readJson = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined);

/**
 * @param {Stage} stage
 * @returns {Promise<Result>}
 */
export async function checkPublicApi(stage) {
  const targets = [`${FROZEN}-target`, `${RELEASE}-target`, 'current'].map((name) => path.join(folder, name));
  // A crate that no longer exists must not leave its old file behind.
  rmSync(`${folder}/current/doc`, { recursive: true, force: true });
  for (const prepare of [
    ...[...new Set([FROZEN, RELEASE])].map((commit) => () => documentCommit(stage, commit)),
    () => document(stage, '.', `${folder}/current`),
    () => stage.run(['scripts/install/semver-checks']),
  ]) {
    const result = await prepare();
    if (!result.ok) return result;
  }

  const files = targets.map((target) => readdirSync(`${target}/doc`).filter((name) => name.endsWith('.json')));
  const problems = files.some((names) => names.length === 0) ? ['rustdoc wrote no JSON.'] : [];
  for (const file of new Set(files.flat())) {
    const crate = path.basename(file, '.json');
    if (UNCHECKED.has(crate)) continue;
    stage.progress = crate;
    const [frozen, before, after] = targets.map((target) => `${target}/doc/${file}`);
    const [baseline, rustdoc] = [before, after].map(readJson);
    problems.push(...rustdoc ? pathProblems(crate, readJson(frozen), rustdoc) : [`${crate}: the crate was removed`]);
    if (!baseline || !rustdoc) continue;
    const report = await stage.run(['cargo-semver-checks', 'semver-checks', '--release-type=minor', `--baseline-rustdoc=${before}`, `--current-rustdoc=${after}`]);
    // The documentation of the release counts: programs were written against that.
    const growing = growingEnums(baseline).map((name) => currentName(name, rustdoc));
    problems.push(...breakingChanges(report, growing).map((change) => `${crate} can break a program written for ${RELEASE}: ${change}`));
  }
  return { ok: problems.length === 0, output: problems.join('\n') };
}

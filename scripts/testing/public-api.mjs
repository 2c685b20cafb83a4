// Compares the public API of the library crates with that of the last release, using cargo-semver-checks.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';

/** @import { Result, Stage } from '../stages.mjs' */

const RELEASE = '551ebc13';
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
 * @param {Stage} stage
 * @returns {Promise<Result>}
 */
export async function checkPublicApi(stage) {
  const [checkout, released, current] = [RELEASE, `${RELEASE}-target`, 'current'].map((name) => path.join(folder, name));
  mkdirSync(checkout, { recursive: true });
  // A crate that no longer exists must not leave its old file behind.
  rmSync(`${current}/doc`, { recursive: true, force: true });
  const unpack = 'git cat-file -e "$1" && git archive "$1" | tar -x -C "$2" || { echo "Run git fetch --unshallow."; exit 1; }';
  for (const prepare of [
    () => stage.run(['sh', '-c', unpack, 'sh', RELEASE, checkout]),
    () => stage.run(['scripts/install/semver-checks']),
    () => document(stage, checkout, released),
    () => document(stage, '.', current),
  ]) {
    const result = await prepare();
    if (!result.ok) return result;
  }

  const files = readdirSync(`${released}/doc`).filter((name) => name.endsWith('.json'));
  const changes = files.length === 0 ? ['rustdoc wrote no JSON.'] : [];
  for (const file of files) {
    const [crate, before, after] = [path.basename(file, '.json'), `${released}/doc/${file}`, `${current}/doc/${file}`];
    const baseline = JSON.parse(readFileSync(before, 'utf8'));
    stage.progress = crate;
    if (!existsSync(after)) {
      changes.push(`${crate}: the crate was removed`);
      continue;
    }
    const report = await stage.run(['cargo-semver-checks', 'semver-checks', '--release-type=minor', `--baseline-rustdoc=${before}`, `--current-rustdoc=${after}`]);
    // The documentation of the release counts: programs were written against that.
    const rustdoc = JSON.parse(readFileSync(after, 'utf8'));
    const growing = growingEnums(baseline).map((name) => currentName(name, rustdoc));
    changes.push(...breakingChanges(report, growing).map((change) => `${crate}: ${change}`));
  }
  return { ok: changes.length === 0, output: `These changes can break a program written for ${RELEASE}:\n${changes.join('\n')}` };
}

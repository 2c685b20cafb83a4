// Lists the public paths of a crate from its rustdoc JSON, and compares two such lists.

/**
 * @typedef {object} Item
 * @property {string | null} name
 * @property {unknown} visibility
 * @property {(string | { other?: string })[]} attrs
 * @property {Inner} inner
 *
 * @typedef {object} Inner
 * @property {{ items: number[] }} [module]
 * @property {{ items: number[] }} [trait]
 * @property {{ items: number[], trait: object | null }} [impl]
 * @property {{ impls: number[] }} [struct]
 * @property {{ impls: number[] }} [enum]
 * @property {{ id: number | null, name: string, source: string, is_glob: boolean }} [use]
 *
 * @typedef {{ root: number, index: Record<number, Item> }} Rustdoc
 */

/** The crates whose documented API may grow. `src/lib.rs` names them for users. */
const STABLE_CRATES = new Set(['raft', 'kv', 'cluster', 'timeline', 'script', 'check'].map((name) => `quorum_${name}`));

/** @param {Item} item */
const isHidden = ({ attrs }) => attrs.some((attr) => typeof attr === 'object' && /^#\[doc\((.*, *)?hidden[,)]/.test(attr.other ?? ''));

/**
 * Lists every path by which another crate can name an item. Fields, variants and trait implementations are left to cargo-semver-checks.
 * @param {Rustdoc} rustdoc With private and hidden items.
 * @param {{ withHidden: boolean }} options
 * @returns {Set<string>} Paths below the crate root. That of a function ends in `()`, since a module can have the same name.
 */
export function publicPaths({ root, index }, { withHidden }) {
  /** @type {Set<string>} */
  const paths = new Set();
  /** @param {number[]} ids */
  const items = (ids = []) => ids.map((id) => index[id]).filter((item) => withHidden || !isHidden(item));
  /**
   * @param {Item} parent
   * @param {string} prefix
   * @param {Item[]} ancestors
   */
  function visitChildren(parent, prefix, ancestors) {
    if (ancestors.includes(parent)) return;
    const { inner } = parent;
    const associated = items((inner.struct ?? inner.enum)?.impls).flatMap(({ inner: { impl } }) => (impl?.trait === null ? impl.items : []));
    const declared = items(inner.module?.items ?? associated).filter(({ visibility }) => visibility === 'public');
    for (const child of [...declared, ...items(inner.trait?.items)]) {
      const { use } = child.inner;
      // The index lacks the items of other crates.
      const target = use ? index[use.id ?? -1] : child;
      if (use?.is_glob && target?.inner.module) {
        visitChildren(target, prefix, [...ancestors, parent]);
      } else if (withHidden || !target || !isHidden(target)) {
        const path = prefix + (use?.is_glob ? `{${use.source}::*}` : (use ?? child).name);
        paths.add(target && 'function' in target.inner ? `${path}()` : path);
        if (target) visitChildren(target, `${path}::`, [...ancestors, parent]);
      }
    }
  }
  // A hidden crate, which `quorum` doesn't re-export, offers nothing.
  if (!isHidden(index[root])) visitChildren(index[root], '', []);
  return paths;
}

/**
 * Returns the paths that only the first set has. The children of such a path are left out.
 * @param {Set<string>} first
 * @param {Set<string>} second
 */
function difference(first, second) {
  const only = new Set([...first].filter((path) => !second.has(path)));
  return [...only].filter((path) => !only.has(path.split('::').slice(0, -1).join('::'))).toSorted();
}

/**
 * Describes each released path that is missing, even if it was hidden, each new documented path of a crate that is not stable,
 * and each new path that would break a glob import of its module.
 * @param {string} crate
 * @param {Rustdoc | undefined} released `undefined` for a new crate.
 * @param {Rustdoc} current
 * @returns {string[]}
 */
export function pathProblems(crate, released, current) {
  /** @type {(rustdoc: Rustdoc | undefined, withHidden: boolean) => Set<string>} */
  const list = (rustdoc, withHidden) => (rustdoc ? publicPaths(rustdoc, { withHidden }) : new Set());
  const removed = difference(list(released, true), list(current, true));
  const added = STABLE_CRATES.has(crate) ? [] : difference(list(current, false), list(released, false));
  const ambiguous = difference(list(current, true), list(released, true)).filter((path) => /(^|::)quorum$/.test(path));
  return [
    ...ambiguous.map((path) => `${crate}::${path} is ambiguous with the crate's name after a glob import. Rename it.`),
    ...removed.map((path) => `${crate}::${path} was released. Keep it in the crate's deprecated module.`),
    ...added.map((path) => `${crate}::${path} is new in an internal crate. Make it private, or #[doc(hidden)] if another crate needs it.`),
  ];
}

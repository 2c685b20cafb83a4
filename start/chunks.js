// Selects the Wasm chunks that load beside the first module. The app requests the others: see src/ui/pages/chunks/needs.rs.

/**
 * Returns the names of the chunks that a page starts with.
 * @param {Manifest} manifest
 * @param {{ route: string, language: string, search?: string, hash?: string }} page
 * @returns {string[]}
 */
export function chunksFor({ preloads }, { route, language, search, hash = '' }) {
  const parameters = [...new URLSearchParams(search)].flatMap(([name, value]) => value.split(/[, ]/).map((word) => `${name}=${word}`).concat(name));
  const conditions = new Set([`route:${route}`, `language:${language}`, hash.slice(0, 3), ...parameters]);
  return preloads.filter(([condition]) => conditions.has(condition)).map(([, chunk]) => chunk);
}

/** @type {(manifest: Manifest, names: string[]) => string[]} Lists the first module and the files of these chunks. An unsplit build has no chunks. */
export const filesOf = ({ chunks }, names) => [...new Set(['program', ...names.flatMap((name) => chunks[name] ?? [])])];

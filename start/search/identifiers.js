// Identifiers such as `commitIndex`, which users also spell `commit_index`, `commitindex` and "commit index".

import { fold, WORD } from './terms.js';

/** A word, or an identifier in camel case or snake case. */
const TOKEN = /[\p{L}\p{M}\d_]+/gu;

/**
 * Separates the parts of identifiers with spaces. The "s" of a plural such as "AZs" is no part.
 * @param {string} text
 */
export const splitIdentifiers = (text) => text.replace(/([a-z])(?=[A-Z])|([A-Z])(?=[A-Z][a-z]{2})|_/g, '$1$2 ');

/**
 * Returns the letters and digits of a name, which all of its spellings have in common.
 * @param {string} name
 */
export const squash = (name) => fold(name).match(WORD)?.join('') ?? '';

/**
 * Returns a function that spells the identifiers in a query as the documents do: as a glossary term, as one word, or else as their parts.
 * @param {SearchDocument[]} documents
 * @param {(word: string) => boolean} isIndexed
 * @returns {(query: string) => string}
 */
export function createRespeller(documents, isIndexed) {
  const titles = new Map(documents.filter(({ kind }) => kind === 'glossary').map(({ title }) => [squash(title), title]));
  return (query) => query.replace(TOKEN, (token) => {
    const [joined, parts] = [squash(token), splitIdentifiers(token)];
    return titles.get(joined) ?? (parts !== token && isIndexed(joined) ? joined : parts);
  });
}

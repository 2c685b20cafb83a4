// Ranks documents for a query. It adds up the scores of the words, rewards phrases, and drops matches that are too weak to be answers.

import { createRespeller, squash } from './identifiers.js';
import { createLookup } from './lookup.js';
import { analyzer } from './terms.js';

/** @import { Lookup } from './lookup.js' */

/** @type {Record<SearchKind, number>} Pages that state an answer come before those that only demonstrate one. */
const KIND_BOOSTS = { glossary: 1, faq: 1, lesson: 1, figure: 1, tool: 0.8, experiment: 0.8, scenario: 0.7, puzzle: 0.6 };
/** A query with more terms is a pasted message. It has no typos, and most of its words are irrelevant. */
const MAX_TYPED_TERMS = 8;
const MAX_QUERY_LENGTH = 20_000;
const MAX_WORD_LENGTH = 40;
const MAX_RESULTS = 8;
/** The share of a query's weight that some document must exceed. Otherwise the query is about something else. */
const MIN_COVERAGE = 0.5;
/** The same for a typed query that names a glossary term, and so is probably about Raft or etcd. */
const MIN_COVERAGE_WITH_TERM = 0.25;
/** The share of a word's weight that a correction earns. */
const CORRECTION_WEIGHT = 0.7;
/** The number of consecutive terms that identify a longer message. */
const MIN_EXCERPT_TERMS = 4;
/** The share of the best score that a result needs, before titles and typed keywords are rewarded. */
const MIN_RELATIVE_SCORE = 0.15;

/** @typedef {{ score: number, coverage: number, terms: string[] }} WordMatch `terms` are those of the document that matched. */
/** @typedef {{ document: SearchDocument, terms: string[], keyword?: string }} Hit */

/**
 * @typedef {object} Query
 * @property {boolean} isTyped False for a pasted message.
 * @property {Lookup[]} lookups One for each different word.
 * @property {Set<string>} terms The terms, with their typos corrected.
 * @property {Set<string>} pairs Each term with the next one.
 * @property {string} line All terms in order, each between spaces.
 */

/** @param {string[]} terms */
const pairsOf = (terms) => terms.slice(1).map((term, i) => `${terms[i]} ${term}`);

/**
 * @param {string} text
 * @param {ReturnType<typeof analyzer>} analyzer
 * @param {ReturnType<typeof createLookup>} lookUp
 * @returns {Query}
 */
function readQuery(text, { words, term }, lookUp) {
  const all = words(text).filter((word) => word.length <= MAX_WORD_LENGTH && term(word));
  const distinct = new Map(all.map((word) => [term(word), word]));
  const isTyped = distinct.size <= MAX_TYPED_TERMS;
  const lookups = new Map([...distinct].map(([key, word]) => [key, lookUp(word, { isTyped, isLast: word === all.at(-1) })]));
  const sequence = all.map(term).flatMap((key) => {
    const { matches, isKnown } = /** @type {Lookup} */ (lookups.get(key));
    return isKnown || matches.length === 0 ? [key] : matches[0].terms;
  });
  return { isTyped, lookups: [...lookups.values()], terms: new Set(sequence), pairs: new Set(pairsOf(sequence)), line: ` ${sequence.join(' ')} ` };
}

/**
 * Returns the number of a phrase's terms if the query has them all. They count less if other words interrupt them, as the names and
 * numbers in an error message do. A long excerpt counts as a pair.
 * @param {string[]} phrase
 * @param {Query} query
 */
function phraseStrength(phrase, query) {
  const isQuoted = (/** @type {string[]} */ terms) => query.line.includes(` ${terms.join(' ')} `);
  if (isQuoted(phrase)) return phrase.length;
  if (!phrase.every((term) => query.terms.has(term))) {
    return phrase.slice(MIN_EXCERPT_TERMS - 1).some((_, i) => isQuoted(phrase.slice(i, i + MIN_EXCERPT_TERMS))) ? 2 : 0;
  }
  return phrase.length > 2 && pairsOf(phrase).some((pair) => query.pairs.has(pair)) ? phrase.length - 1 : 1;
}

/**
 * Returns the factor for a title that names or defines the query, starts with it, or shares pairs of words with it.
 * @param {{ title: string[], subject: string[] }} entry
 * @param {Query} query
 */
function titleBoost({ title, subject }, query) {
  const line = ` ${title.join(' ')} `;
  if (` ${subject.join(' ')} ` === query.line) return 5;
  return (line.startsWith(query.line) ? 1.6 : 1) + 0.4 * pairsOf(title).filter((pair) => query.pairs.has(pair)).length;
}

/**
 * Returns the names of a glossary term or a tool. A query that is one of them gets that document first.
 * @param {SearchDocument} document
 */
const namesOf = ({ kind, title, keywords = [] }) => (kind === 'glossary' || kind === 'tool' ? [title, ...keywords] : []);

/**
 * Scores the documents that have any of the words. In `coverage`, rare words weigh more, and unknown ones most.
 * @param {Lookup[]} lookups
 * @param {number} documentCount
 * @returns {Map<number, WordMatch>} By the index of the document.
 */
function sumMatches(lookups, documentCount) {
  const weights = lookups.map(({ matches, isKnown }) => Math.log(1 + documentCount / (isKnown ? matches.length : 0.5)));
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  /** @type {Map<number, WordMatch>} */
  const sums = new Map();
  lookups.forEach(({ matches, isKnown }, i) => {
    const share = (isKnown ? 1 : CORRECTION_WEIGHT) * weights[i] / total;
    for (const { id, score, terms } of matches) {
      const sum = sums.get(id) ?? { score: 0, coverage: 0, terms: [] };
      sums.set(id, { score: sum.score + score, coverage: sum.coverage + share, terms: [...sum.terms, ...terms] });
    }
  });
  return sums;
}

/**
 * Returns a function that finds the best documents for a query, with at most one for each page.
 * @param {SearchData} data
 * @returns {(query: string) => Hit[]}
 */
export function createRanker(data) {
  const [lookUp, analysis] = [createLookup(data), analyzer(data.language)];
  const { term, terms } = analysis;
  const isIndexed = (/** @type {string} */ word) => Boolean(term(word)) && lookUp(word, { isTyped: false, isLast: false }).isKnown;
  const respell = createRespeller(data.documents, isIndexed);
  const entries = data.documents.map((document) => ({
    document,
    title: terms(document.title),
    // A title such as "etcd is a key-value store" defines its subject. A puzzle defines nothing.
    subject: document.kind === 'puzzle' ? [] : terms(document.title.split(/ (?:is an?|é uma?) /)[0]),
    keywords: (document.keywords ?? []).map(terms),
    names: new Set(namesOf(document).flatMap((name) => [squash(name), ` ${terms(name).join(' ')} `])),
  }));

  return (wholeText) => {
    const text = wholeText.slice(0, MAX_QUERY_LENGTH);
    const [query, letters] = [readQuery(respell(text), analysis, lookUp), squash(text)];
    const { isTyped, lookups } = query;
    const hits = [...sumMatches(lookups, entries.length)].map(([id, match]) => {
      const { document, title, keywords, names } = entries[id];
      const isNamed = names.has(letters) || names.has(query.line);
      const strengths = keywords.map((keyword) => phraseStrength(keyword, query));
      const strength = Math.max(0, ...strengths);
      const isTerm = document.kind === 'glossary' && phraseStrength(title, query) === title.length;
      const keyword = strength > 1 ? document.keywords?.[strengths.indexOf(strength)] : undefined;
      const owners = keyword ? data.documents.filter((other) => other.keywords?.includes(keyword)).length : Infinity;
      // Most of a pasted message is noise, so its phrases decide. A typed keyword counts less if several pages list it.
      const fit = isTyped ? match.coverage ** 1.5 : Math.sqrt(match.coverage) * (strength || 1) ** 2;
      const keywordBoost = isTyped ? 1 + 0.75 * strength / owners : 1;
      const base = match.score * fit * KIND_BOOSTS[document.kind];
      return { ...match, document, keyword, isTerm, isNamed, base, score: base * keywordBoost * titleBoost(entries[id], query) };
    }).toSorted((a, b) => Number(b.isNamed) - Number(a.isNamed) || b.score - a.score);

    const minCoverage = isTyped && hits.some((hit) => hit.isTerm) ? MIN_COVERAGE_WITH_TERM : MIN_COVERAGE;
    if (!hits.some((hit) => hit.coverage > minCoverage || hit.keyword)) return [];
    const minScore = MIN_RELATIVE_SCORE * Math.max(...hits.map((hit) => hit.base));
    const pages = hits.map(({ document }) => `${document.kind}/${document.name}`);
    return hits.filter((hit, i) => (hit.isNamed || hit.base >= minScore) && pages.indexOf(pages[i]) === i).slice(0, MAX_RESULTS);
  };
}

// Splits text into search terms. Documents and queries pass through the same steps.

import { STEMMERS } from './stemmers.js';

/** @param {string} list */
const wordSet = (list) => new Set(list.split(/\s+/));

/** The words that say nothing about a topic, without accents, by language code. Error messages are English in every language. */
const STOP_WORDS = {
  en: wordSet(`a about after also always am an and any are as at be been before being but by can cannot could did do does doesn don each
    explain for from get gets go goes had happen happens has have how i if in into is isn it its just me mean means must my need needed
    not of on once only or our really s should so still t than that the their them then there these they this to was we were what when
    whether which while who why will with work works would you your`),
  pt: wordSet(`a acontece ao aos as com como da das de depois deve devo do dos e ela ele em essa esse esta estao este eu explique faco faz
    fazer fica ficam foi funciona ha isso ja mais mas me meu meus minha minhas na nao nas no o os ou para pela pelo pode podem por porque posso
    precisa preciso qual quais quando que quem sao se ser serve seu significa sua tem ter um uma voce`),
};

/** Words that users type for the same thing, by language code. The first of each line replaces the others. */
const SYNONYMS = {
  en: ['member node server master', 'one 1', 'two 2', 'three 3', 'four 4', 'five 5', 'six 6', 'lose lost loss', 'write wrote written put',
    'send sent', 'centre center', 'crash kill die died dead', 'high higher large larger big bigger huge', 'where location located path',
    'embed embedded', 'defrag defragmentation'],
  pt: ['membro servidor master', 'dois duas 2', 'tres 3', 'quatro 4', 'cinco 5', 'seis 6', 'escrita escrever put', 'alto maior grande',
    'onde localizacao caminho'],
};

/** Abbreviations and closed compounds, each with its full form in English and in Portuguese. A plural in "s" is recognized too. */
const ABBREVIATIONS = new Map(Object.entries({
  apiserver: { en: 'API server', pt: 'servidor de API' },
  az: { en: 'availability zone', pt: 'zona de disponibilidade' },
  ca: { en: 'certificate authority', pt: 'autoridade certificadora' },
  cas: { en: 'compare-and-swap', pt: 'compare-and-swap' },
  cert: { en: 'certificate', pt: 'certificado' },
  datacenter: { en: 'data centre', pt: 'data center' },
  datacentre: { en: 'data centre', pt: 'data center' },
  db: { en: 'database', pt: 'banco' },
  dc: { en: 'data centre', pt: 'data center' },
  dr: { en: 'disaster recovery', pt: 'recuperação de desastres' },
  fsm: { en: 'state machine', pt: 'máquina de estados' },
  ha: { en: 'high availability', pt: 'alta disponibilidade' },
  k8s: { en: 'Kubernetes', pt: 'Kubernetes' },
  kv: { en: 'key-value', pt: 'chave-valor' },
  lb: { en: 'load balancer', pt: 'balanceador de carga' },
  mtls: { en: 'TLS', pt: 'TLS' },
  rsm: { en: 'state machine', pt: 'máquina de estados' },
  spof: { en: 'single point of failure', pt: 'ponto único de falha' },
  ssl: { en: 'TLS', pt: 'TLS' },
  ttl: { en: 'time to live', pt: 'tempo de vida' },
  txn: { en: 'transaction', pt: 'transação' },
  wal: { en: 'write-ahead log', pt: 'write-ahead log' },
}));

/** Addresses, times and identifiers, as they surround an error message. */
const NOISE = /\d+(?:\.\d+){3}(?::\d+)?|\d{4}[-/]\d\d[-/]\d\dT?|\d*(?::\d\d){2}[\d.]*Z?|\b(?=[a-f]*\d)[\da-f]{8,}\b/gi;
/** The verb "get" where it is etcd's name for a read. Elsewhere it is a stop word. */
const GET_REQUEST = /\bget(?= (?:(?:an?|the) )?(?:value|key|request|operation)s?\b)/gi;

export const WORD = /[\p{L}\p{M}\d]+/gu;

/**
 * Returns a text in lower case and without accents.
 * @param {string} text
 */
export const fold = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/**
 * Replaces the abbreviations in a text with their full forms.
 * @param {string} text
 * @param {'en' | 'pt'} code
 */
function expandAbbreviations(text, code) {
  return text.replace(WORD, (word, /** @type {number} */ offset) => {
    const key = word.toLowerCase();
    // "HA" is an abbreviation, but "has" is a verb, and so is the "ha" of "ha dois lideres".
    const isOrdinary = STOP_WORDS.en.has(key) || (STOP_WORDS[code].has(key) && word !== word.toUpperCase() && offset + word.length < text.length);
    return isOrdinary ? word : (ABBREVIATIONS.get(key) ?? ABBREVIATIONS.get(key.replace(/s$/, '')))?.[code] ?? word;
  });
}

/**
 * Creates the functions that reduce text to terms. A language without rules of its own gets the English ones.
 * @param {string} language A language tag.
 */
export function analyzer(language) {
  const code = language.startsWith('pt') ? 'pt' : 'en';
  const stem = (/** @type {string} */ word) => fold(STEMMERS[code](word));
  const synonyms = new Map(SYNONYMS[code].flatMap((line) => line.split(' ').map(stem).map((word, _, [first]) => [word, first])));
  /**
   * Returns the words of a text in lower case, without accents and without abbreviations. A digit is split from its unit or letter, as in "Figure 8d".
   * @param {string} text
   * @returns {string[]}
   */
  const words = (text) => (
    fold(expandAbbreviations(text.replace(NOISE, ' ').replace(GET_REQUEST, 'read'), code)).replace(/\b(\d)([a-z])\b/g, '$1 $2').match(WORD) ?? []
  );
  /** @param {string} word A result of `words`. Returns an empty string for a stop word. */
  const term = (word) => {
    if (STOP_WORDS[code].has(word) || STOP_WORDS.en.has(word)) return '';
    const root = stem(word);
    return synonyms.get(root) ?? root;
  };
  /** @param {string} text */
  const terms = (text) => words(text).map(term).filter(Boolean);
  return { words, term, terms };
}

// Splits text into search terms. Documents and queries pass through the same steps.

/** @param {string} list */
const wordSet = (list) => new Set(list.split(/\s+/));

/** The words that say nothing about a topic, without accents, by language code. Error messages are English in every language. */
const STOP_WORDS = {
  en: wordSet(`a about after also always am an and any are as at be been before being but by can cannot could did do does doesn don each
    explain for from get gets go goes had happen happens has have how i if in into is isn it its just me mean means must my need needed
    not of on only or our really s should so still t than that the their them then there these they this to was we were what when where
    whether which while who why will with work works would you your`),
  pt: wordSet(`a acontece ao aos as com como da das de depois deve devo do dos e ela ele em essa esse esta estao este eu explique faco faz
    fazer foi funciona ha isso ja mais mas me meu meus minha minhas na nao nas no o onde os ou para pela pelo pode podem por porque posso
    precisa preciso qual quais quando que quem sao se ser serve seu significa sua tem ter um uma voce`),
};

/** Words that users type for the same thing, by language code. The first of each line replaces the others. */
const SYNONYMS = {
  en: ['member node server master', 'kubernetes k8s', 'database db', 'one 1', 'two 2', 'three 3', 'four 4', 'five 5', 'six 6', 'lose lost loss',
    'write wrote written', 'send sent', 'centre center', 'crash kill die died dead'],
  pt: ['membro servidor master', 'kubernetes k8s', 'dois duas 2', 'tres 3', 'quatro 4', 'cinco 5', 'seis 6'],
};

/** Endings of inflected words, by language code. Each rule applies in turn, to a stem of at least three letters. */
const SUFFIXES = {
  en: [[/ies$|ied$/, 'y'], [/([^su])s$/, '$1'], [/(ing|ed|ion|ly|ure)$/, ''], [/e$/, ''], [/([^ls])\1$/, '$1']],
  pt: [[/oes$/, 'ao'], [/ais$/, 'al'], [/eis$/, 'el'], [/s$/, ''], [/(acao|ad[ao]|id[ao]|[aei]ndo|[aei]r|[aeo]u|iu|[ae]m)$/, ''], [/[aeo]$/, '']],
};

/** Addresses, times and identifiers, as they surround an error message. */
const NOISE = /\d+(?:\.\d+){3}(?::\d+)?|\d{4}[-/]\d\d[-/]\d\dT?|\d*(?::\d\d){2}[\d.]*Z?|\b(?=[a-f]*\d)[\da-f]{8,}\b/gi;

export const WORD = /[\p{L}\p{M}\d]+/gu;

/** @param {string} text */
const fold = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/**
 * Returns the words of a text in lower case and without accents. A digit is split from its unit or letter, as in "Figure 8d".
 * @param {string} text
 * @returns {string[]}
 */
export const words = (text) => fold(text.replace(NOISE, ' ')).replace(/\b(\d)([a-z])\b/g, '$1 $2').match(WORD) ?? [];

/**
 * Creates the functions that reduce words to terms. A language without rules of its own gets the English ones.
 * @param {string} language A language tag.
 */
export function analyzer(language) {
  const code = language.startsWith('pt') ? 'pt' : 'en';
  /** @param {string} word */
  const stem = (word) => /** @type {[RegExp, string][]} */ (SUFFIXES[code]).reduce((rest, [suffix, ending]) => {
    const shorter = rest.replace(suffix, ending);
    return shorter.length < 3 || /\d/.test(rest) ? rest : shorter;
  }, word);
  const synonyms = new Map(SYNONYMS[code].flatMap((line) => line.split(' ').map(stem).map((word, _, [first]) => [word, first])));
  /** @param {string} word A result of `words`. Returns an empty string for a stop word. */
  const term = (word) => (STOP_WORDS[code].has(word) || STOP_WORDS.en.has(word) ? '' : synonyms.get(stem(word)) ?? stem(word));
  /** @param {string} text */
  const terms = (text) => words(text).map(term).filter(Boolean);
  return { term, terms };
}

// The Snowball stemmers for English and Portuguese.

import { stemmer as stemPortuguese } from '@orama/stemmers/portuguese';
import { stem as stemEnglish } from 'porter2';

/**
 * The Portuguese endings that Snowball recognizes only with their accents. Users often omit accents, so the search removes them all,
 * and restores these. Each ending becomes singular, because Snowball gives "eleição" and "eleições" different stems.
 * @type {[RegExp, string][]}
 */
const ACCENTED_ENDINGS = [
  [/c(?:ao|oes)$/, 'ção'], [/(?:ao|oes)$/, 'ão'], [/ave(?:l|is)$/, 'ável'], [/ive(?:l|is)$/, 'ível'],
  [/encias?$/, 'ência'], [/ancias?$/, 'ância'], [/ancas?$/, 'ança'],
];

/** @param {string} word */
const restoreAccents = (word) => ACCENTED_ENDINGS.reduce((rest, [ending, accented]) => rest.replace(ending, accented), word);

/**
 * The stemmers by language code. Each takes a word in lower case and without accents. A Portuguese stem may have accents.
 * @type {Record<'en' | 'pt', (word: string) => string>}
 */
export const STEMMERS = { en: stemEnglish, pt: (word) => stemPortuguese(restoreAccents(word)) };

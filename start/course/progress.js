// The student's stored progress and quiz scores, which only the app writes. docs/recording.md has the formats.

const PROGRESS_KEY = 'quorum.lessons';
const SCORES_KEY = 'quorum.scores';
const SCORE_ENTRY = /^\S+:[.?\-10c]+$/;

/** @typedef {{ right: number, all: number }} Score The numbers of right first answers and of questions. */

/** @param {string} text */
const words = (text) => text.split(/\s+/).filter(Boolean);

/**
 * Returns the valid entries of a stored list.
 * @param {string} key
 * @param {RegExp} pattern
 * @returns {string[]}
 */
function load(key, pattern) {
  try {
    return words(localStorage.getItem(key) ?? '').filter((entry) => pattern.test(entry));
  } catch {
    return [];
  }
}

/**
 * Returns the finished lessons in the order of their completion. A lesson has no score if it has no questions, or if the student
 * finished it before scores were stored.
 * @returns {Map<string, Score | undefined>}
 */
export function finishedLessons() {
  const scores = load(SCORES_KEY, SCORE_ENTRY);
  const names = load(PROGRESS_KEY, /:done$/).map((entry) => entry.slice(0, -':done'.length));
  return new Map(names.map((name) => {
    const steps = scores.find((entry) => entry.startsWith(`${name}:`))?.slice(name.length + 1);
    const questions = [...steps ?? ''].filter((step) => step !== '.');
    const isComplete = questions.length > 0 && !questions.includes('?');
    return [name, isComplete ? { right: questions.filter((step) => step === '1').length, all: questions.length } : undefined];
  }));
}

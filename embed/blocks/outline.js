// Reads the part of a script that a block shows before the app has loaded. The app's `CaptionedTimeline` is the reference, and
// tests/outlines.txt tests both.

/**
 * @typedef {object} Outline
 * @property {string} title
 * @property {string[]} captions The caption of each step, and the conclusion. The first is empty if no step has one.
 * @property {number} members The number of members at the start.
 */

const DEFAULT_MEMBERS = 3;

/**
 * Returns the number of members of a `start` statement.
 * @param {string} line
 */
function countMembers(line) {
  const logs = /^start\s+logs\s(.*?)(\s(named|seed|with)\s|#|$)/.exec(line)?.[1];
  return logs?.split('/').length ?? Number(/^start\s+(\d+)/.exec(line)?.[1] ?? DEFAULT_MEMBERS);
}

/**
 * @param {string} script
 * @returns {Outline}
 */
export function readOutline(script) {
  /** @type {string[]} The title, and the captions that are complete. */
  const texts = [];
  /** @type {string[]} */
  let comments = [];
  let [members, statements, hasView] = [DEFAULT_MEMBERS, 0, false];
  const finishText = () => {
    texts.push(comments.join(' ').trim());
    [comments, hasView] = [[], false];
  };
  for (const line of script.split('\n').map((one) => one.trim())) {
    if (line.startsWith('#')) {
      // A caption that has only a `view` line is a step too.
      if (hasView) finishText();
      comments.push(line.replace(/^#+\s*/, ''));
    } else if (/^view\s/.test(line)) {
      hasView = statements > 0 && comments.length > 0;
    } else if (line && !/^hide\s/.test(line)) {
      if (statements === 0) members = countMembers(line);
      if (statements++ === 0 || comments.length > 0) finishText();
    }
  }
  if (statements === 0 || (hasView && statements === 1 && texts.length === 1)) finishText();
  if (texts.length === 1) texts.push('');
  if (comments.length > 0) finishText();
  const [title, ...captions] = texts;
  return { title, captions, members };
}

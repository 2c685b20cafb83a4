// The course as the page shows it: read from lessons/course.json and the heads of the lessons.

import { readFile } from 'node:fs/promises';

import { escaped } from '../start/escaped.js';
import { inEach, languages, say } from './languages.mjs';

/** The text of a lesson. English replaces a missing translation. */
export const textOf = (folder, code) => readFile(`${folder}/${code}.md`, 'utf8').catch(() => readFile(`${folder}/en.md`, 'utf8'));

/** The head of a lesson, which stands between two lines of `---`, and what follows it. */
export function parts(text) {
  const [, head, body] = /^---\r?\n([^]*?)\n---\s*\n([^]*)$/.exec(text.replace(/^\uFEFF/, ''));
  return [Object.fromEntries(head.split('\n').map((line) => line.trim().split(/:\s*(.*)/s, 2))), body];
}

/** The groups of the course: each with its titles and lessons, those with their number, titles, minutes and members. */
export async function course() {
  const groups = JSON.parse(await readFile('lessons/course.json', 'utf8'));
  let number = 0;
  for (const group of groups) {
    const lessons = [];
    for (const name of group.lessons) {
      const heads = await Promise.all(languages.map(async ({ code }) => parts(await textOf(`lessons/${name}`, code))[0]));
      const title = Object.fromEntries(languages.map(({ code }, i) => [code, heads[i].title]));
      const members = Number(/^start (\d+) member/m.exec(await textOf(`lessons/${name}`, 'en'))?.[1] ?? 5);
      lessons.push({ name, number: ++number, title, minutes: Number(heads[0].minutes), members });
    }
    group.lessons = lessons;
  }
  return groups;
}

const inAll = (titles) => inEach(({ code }) => escaped(titles[code] ?? titles.en));
const minutes = (lessons) => lessons.reduce((sum, lesson) => sum + lesson.minutes, 0);

/** The button of the welcome page, as HTML. */
export function begin([{ lessons: [first] }]) {
  const time = say('welcome.minutes', { n: first.minutes });
  return `<a class="btn primary" href="lessons/${first.name}/">${say('welcome.first')}</a><small>${time}</small>`;
}

/** The list of the lessons, as HTML. */
export function list(groups) {
  // The last group has the puzzles.
  const all = groups.slice(0, -1).flatMap((group) => group.lessons);
  const sum = say('welcome.sum', { lessons: all.length, minutes: minutes(all) });
  const group = ({ title, lessons }, i) => {
    const items = lessons.map(({ name, number, title, members }) =>
      `<li><a href="lessons/${name}/" data-lesson="${name}" data-number="${number}" data-members="${members}">${inAll(title)}</a></li>`);
    const open = i === 0 ? ' open' : '';
    return `<details${open}><summary>${inAll(title)}<small>${minutes(lessons)} min</small></summary><ol>${items.join('')}</ol></details>`;
  };
  return `<p><b>${say('welcome.course')}</b><span>${sum}</span></p>${groups.map(group).join('')}`;
}

/**
 * Returns the sentence that counts lessons, puzzles and FAQ pages, as HTML.
 * @param {{ lessons: unknown[] }[]} groups The groups of the course. The last one has the puzzles.
 * @param {number} questions
 * @returns {string}
 */
export function contents(groups, questions) {
  const lessons = groups.slice(0, -1).flatMap((group) => group.lessons).length;
  // The single file has no FAQ pages.
  return `${say('welcome.contents', { lessons, puzzles: groups.at(-1).lessons.length })}<i data-page>${say('welcome.contents-faq', { questions })}</i>`;
}

/**
 * Returns the list of the FAQ pages as HTML, and their number.
 * @returns {Promise<{ html: string, count: number }>}
 */
export async function faq() {
  const groups = JSON.parse(await readFile('questions/questions.json', 'utf8'));
  const item = async ({ name }) => {
    const titles = await Promise.all(languages.map(async ({ code }) => [code, parts(await textOf(`questions/${name}`, code))[0].title]));
    return `<li><a href="questions/${name}/">${inAll(Object.fromEntries(titles))}</a></li>`;
  };
  const lists = await Promise.all(groups.map(async ({ title, questions }, i) => {
    const items = await Promise.all(questions.map(item));
    return `<details${i === 0 ? ' open' : ''}><summary>${inAll(title)}<small>${questions.length}</small></summary><ol>${items.join('')}</ol></details>`;
  }));
  return {
    html: `<p><b>${say('welcome.faq')}</b><a href="questions/">${say('welcome.search')}</a></p>${lists.join('')}`,
    count: groups.flatMap(({ questions }) => questions).length,
  };
}

// Reads the questions with their stories, and says what is wrong with one that cannot become a page.

import { readFile, readdir } from 'node:fs/promises';

import { corner } from '../../start/picture.js';
import { ends, scenes } from '../../start/scenes.js';
import { Failure } from '../steps.mjs';
import { lesson } from './texts.mjs';

const list = 'questions/questions.json';
const record = (folder) => `cargo run --release --no-default-features -- lesson --story ${folder}`;

/** The fields of an entry, each with what it must be. */
const fields = {
  name: (value) => typeof value === 'string',
  moment: (value) => Number.isInteger(value) && value > 0,
  related: (value) => Array.isArray(value ?? []),
  words: (value) => Array.isArray(value ?? []),
  lesson: (value) => typeof (value ?? '') === 'string',
  client: (value) => typeof (value ?? {}) === 'object',
  ports: (value) => typeof (value ?? true) === 'boolean',
  shop: (value) => typeof (value ?? true) === 'boolean',
};

/** The groups of questions.json, whose names all have to lead somewhere. `lessons` has the names of the course. */
export async function groups(lessons) {
  let all;
  try {
    all = JSON.parse(await readFile(list, 'utf8'));
  } catch (error) {
    throw new Failure(`${list} cannot be read: ${error.message}`, 'Look for a missing or superfluous comma, quote or bracket there.');
  }
  const entries = all.flatMap(({ questions }) => questions);
  const names = entries.map(({ name }) => name);
  const wrong = (what) => new Failure(`${list}: ${what}`, 'docs/lessons.md has the fields of an entry, and an example.');
  const folders = (await readdir('questions', { withFileTypes: true })).filter((one) => one.isDirectory()).map(({ name }) => name);
  for (const entry of entries) {
    const about = entry.name ?? JSON.stringify(entry);
    const unknown = Object.keys(entry).find((key) => !fields[key]);
    if (unknown) throw wrong(`${about} has a field "${unknown}", which does not exist.`);
    const broken = Object.keys(fields).find((key) => !fields[key](entry[key]));
    if (broken) throw wrong(`${about} needs another "${broken}".`);
  }
  for (const folder of folders) if (!names.includes(folder)) throw wrong(`questions/${folder} is in no group.`);
  for (const { name, related = [], lesson: taught } of entries) {
    if (!folders.includes(name)) throw wrong(`there is no folder questions/${name}.`);
    for (const other of related) if (!names.includes(other)) throw wrong(`${name} is related to ${other}, which is no question.`);
    if (taught && !lessons.includes(taught.split('&')[0])) throw wrong(`${name} leads to ${taught}, which is no lesson.`);
  }
  return all;
}

/** A question in a language, with the scenes of its story, the states after them, and the run of its decisive moment. */
async function question(entry, language) {
  const folder = `questions/${entry.name}`;
  const story = await readFile(`${folder}/story.txt`, 'utf8').catch(() => {
    throw new Failure(`${folder} has no story.txt, which its page plays.`, `Write it: ${record(folder)}`);
  });
  const text = await lesson(folder, language.code);
  const all = scenes(story);
  const wrong = (what, toDo) => new Failure(`${folder}: ${what}`, toDo);
  if (text.steps.filter(({ blocks }) => blocks.quorum).length !== all.length) {
    throw wrong('its story.txt has other steps than its text.', `Write it again: ${record(folder)}`);
  }
  const [played, read] = [text.steps.slice(0, all.length), text.steps.slice(all.length)];
  if (!played.every(({ blocks }) => blocks.quorum)) throw wrong('a step without a story is not at the end.', 'Put it below the others.');
  const run = all[entry.moment - 1]?.find(({ what }) => what === 'link');
  if (!run) throw wrong(`its moment is step ${entry.moment}, which has no story or too long a one.`, `Mend "moment" in ${list}. It is a number from 1 to ${all.length}.`);
  const states = ends(all);
  if (Object.keys(states.at(-1).clients).some((name) => !corner[name])) {
    throw wrong('its picture has room for the clients A and B only.', 'Use no others in its story.');
  }
  return { related: [], words: [], ...entry, title: text.title, answer: text.learn, lang: text.lang, story, scenes: all, states, run: run.rest, played, read };
}

/** The questions of a language, in their groups. `lessons` has the names of the course. */
export async function questions(language, lessons) {
  return Promise.all((await groups(lessons)).map(async ({ title, questions: entries }) => (
    { title: title[language.code] ?? title.en, questions: await Promise.all(entries.map((entry) => question(entry, language))) })));
}

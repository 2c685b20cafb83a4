// The languages, lessons and questions that the tests go through.

import { readFileSync, readdirSync } from 'node:fs';

import { root } from '../../scripts/tools.mjs';

const json = (path) => JSON.parse(readFileSync(`${root}/${path}`, 'utf8'));

/** Each language has a catalogue that is named by its tag. English comes first. */
export const languages = readdirSync(`${root}/crates/foundation/words/src`)
  .filter((name) => /^[a-z]{2,3}(-\w+)?\.txt$/.test(name))
  .map((name) => ({ tag: name.slice(0, -'.txt'.length), code: name.split(/[-.]/)[0] }))
  .toSorted((a, b) => Number(b.tag === 'en') - Number(a.tag === 'en'));

/** The names of the lessons in each part. The puzzles come last. */
export const courseParts = json('lessons/course.json').map(({ lessons }) => lessons);
export const lessonNames = courseParts.flat();
export const questionNames = json('questions/questions.json').flatMap(({ questions }) => questions.map(({ name }) => name));

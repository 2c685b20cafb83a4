// Writes the pages that need no program: one for each question, their list, and the words of each lesson.

import { mkdir, writeFile } from 'node:fs/promises';

import { pack } from '../bundle.mjs';
import { languages } from '../languages.mjs';
import { ofLesson } from '../program.mjs';
import { document, end, file, script } from './document.mjs';
import { head, sitemap } from './head.mjs';
import { body as lessonBody } from './lesson.mjs';
import { body as listBody } from './list.mjs';
import { body as questionBody, members, still } from './question.mjs';
import { questions } from './questions.mjs';
import { lesson } from './texts.mjs';

/** The address of a page for those who have it on paper, also as a code for their phones. */
async function leadsBack(path, site) {
  if (!site) return '';
  const { code } = await import('./code.mjs');
  const address = new URL(path, site).href;
  const { size, path: squares } = code(address);
  return `<p class="print"><b>Quorum</b> ${address.replace(/^https?:\/\//, '')}</p>
<svg class="print code" viewBox="0 0 ${size} ${size}" shape-rendering="crispEdges" aria-hidden="true"><path d="${squares}"/></svg>`;
}

/** All pages in a language, in the order of a reader: each with its path, and what document.mjs needs. */
async function all(language, course, site, program) {
  const say = (key) => language.texts.get(key);
  const groups = await questions(language, course.flatMap((group) => group.lessons.map(({ name }) => name)));
  const lessonTitles = Object.fromEntries(course.flatMap((group) => group.lessons.map(({ name, title }) => [name, title[language.code]])));
  const titles = Object.fromEntries(groups.flatMap((group) => group.questions.map(({ name, title }) => [name, title])));
  const list = {
    path: 'questions/',
    title: say('question.title'),
    description: say('question.about').replace('{n}', Object.keys(titles).length),
    picture: still(groups[0].questions[0], language),
    body: listBody(groups, language, course[0].lessons[0]),
    styles: ['page', 'list'],
    runs: 'list',
  };
  const asked = groups.flatMap((group) => group.questions.map(async (one) => {
    const path = `questions/${one.name}/`;
    const print = await leadsBack(path + end(language), site);
    return {
      path,
      title: one.title,
      description: one.answer.replaceAll('`', ''),
      picture: still(one, language),
      body: questionBody(one, { language, titles, lessonTitles, group: group.title, up: '../../', print }),
      styles: ['page', 'world', 'moment', 'print'],
      runs: one.shop ? 'bar' : 'question',
    };
  }));
  const order = course.flatMap((group) => group.lessons.map((entry) => ({ ...entry, group: group.title[language.code] ?? group.title.en })));
  const lessons = order.map(async (entry, i) => {
    const text = await lesson(`lessons/${entry.name}`, language.code);
    return {
      path: `lessons/${entry.name}/`,
      title: text.title,
      description: text.learn.replaceAll('`', ''),
      picture: members(text.members),
      body: lessonBody(entry, text, { language, group: entry.group, up: '../../', next: order[i + 1] }),
      styles: ['page', 'lesson-page'],
      runs: 'reader',
      ahead: ofLesson(program, language.code),
    };
  });
  return [list, ...await Promise.all([...asked, ...lessons])];
}

/** Writes the picture of a page that chats show, if the address of the site is known. Returns its name. */
async function preview(into, path, { title, description, picture }, { code, tag }, site) {
  if (!site) return undefined;
  const { card } = await import('./card.mjs');
  const name = `${path}card${code === 'en' ? '' : `-${code}`}.png`;
  await writeFile(`${into}/${name}`, await card({ title, answer: description, picture, language: tag }));
  return name;
}

/** What chats and search engines read of the first page. */
export async function first({ into, site, title, description }) {
  const image = await preview(into, '', { title, description, picture: members(5) }, languages[0], site);
  return head({ title: `Quorum: ${title}`, description, path: '', languages: { [languages[0].tag]: '' }, image, site });
}

/**
 * Writes all pages into the folder of the site, and returns the addresses of their scripts. `course` has the groups of lessons as
 * course.mjs reads them, `icon` the link to the icon in index.html, `site` the address of the site, if it is known, and `program` what
 * program.mjs has written.
 */
export async function pages({ into, isRelease, course, icon, site, program }) {
  const paths = [''];
  for (const language of languages) {
    for (const { path, picture, ...page } of await all(language, course, site, program)) {
      await mkdir(`${into}/${path}`, { recursive: true });
      const name = path + file(language);
      const image = await preview(into, path, { ...page, picture }, language, site);
      await writeFile(`${into}/${name}`, await document({ path, language, site, icon, into, image, ...page }));
      if (isRelease) await pack(`${into}/${name}`);
      paths.push(path + end(language));
    }
  }
  if (site) await writeFile(`${into}/sitemap.txt`, sitemap(paths, site));
  return Promise.all(['question', 'list', 'reader', 'bar'].map(async (name) => `./${await script(name, into)}`));
}

// Reads the texts of questions and lessons, and turns their Markdown into HTML.

import { existsSync } from 'node:fs';

import { escaped } from '../../start/escaped.js';
import { parts, textOf } from '../course.mjs';
import { tools } from '../tools.mjs';

/** Where a link of a text leads on the pages: `../keys/en.md` is the page of that lesson. Words about the picture are no link. */
const target = (href) => {
  const [, name, code] = /^\.\.\/([\w-]+)\/(\w+)\.md$/.exec(href) ?? [];
  if (name) return `../${name}/${code === 'en' ? '' : `${code}.html`}`;
  return href.startsWith('https://') ? href : undefined;
};

/** HTML in which the names of options are not broken over two lines. */
export const whole = (html) => html.replace(/(?<![\w-])--?\w[\w-]*=?/g, '<span class="option">$&</span>');

const renderer = {
  link({ href, tokens }) {
    const [words, to] = [this.parser.parseInline(tokens), target(href)];
    return to === undefined ? `<b>${words}</b>` : `<a href="${escaped(to)}">${words}</a>`;
  },
  codespan: ({ text }) => `<code>${whole(escaped(text))}</code>`,
  // The keyboard scrolls what is too long for its box.
  code: ({ text }) => `<pre tabindex="0"><code>${escaped(text)}</code></pre>\n`,
  tablecell({ header, tokens }) {
    const element = header && tokens.length ? 'th' : 'td';
    return `<${element}>${this.parser.parseInline(tokens)}</${element}>\n`;
  },
  // In a lesson, HTML is text like any other.
  html: ({ text }) => escaped(text),
};

/** The parser of Markdown, which the build installs before it reads the first lesson. */
let markdown;

const html = (tokens) => markdown.parser(tokens).trim();
/** A line of Markdown as HTML. */
export const inline = (text) => markdown.parseInline(text);

/** The blocks of a step that say what happens, and not what is read. */
const meanings = ['quorum', 'look', 'ask', 'do', 'puzzle'];

/**
 * A lesson: its head, the number of its members, `lang` for words in another language than that of the page, and the steps. Each has
 * its heading, the HTML of what is read at first and of what is read later, and its blocks by their names.
 */
export async function lesson(folder, code) {
  const { Marked } = await import(tools.resolve('marked'));
  markdown ??= new Marked({ renderer });
  const [fields, body] = parts(await textOf(folder, code));
  const steps = [];
  for (const token of markdown.lexer(body)) {
    const step = steps.at(-1);
    if (token.type === 'heading') steps.push({ heading: inline(token.text), first: [], later: [], blocks: {} });
    // The cluster of a step is no story that anybody sees.
    else if (token.lang === 'quorum' && /^start \d/m.test(token.text)) continue;
    else if (token.type === 'code' && meanings.includes(token.lang)) step && (step.blocks[token.lang] ??= token.text);
    else step?.[step.blocks.quorum === undefined ? 'first' : 'later'].push(token);
  }
  const members = Number(/^start (\d+) member/m.exec(body)[1]);
  // English replaces a missing translation.
  const lang = existsSync(`${folder}/${code}.md`) ? '' : ' lang="en"';
  return { ...fields, lang, members, steps: steps.map((step) => ({ ...step, first: html(step.first), later: html(step.later) })) };
}

/** The first sentence of an answer, and the rest. */
export const sentences = (answer) => /^(.*?[.!?])(?:\s+(.*))?$/s.exec(answer)?.slice(1) ?? [answer];

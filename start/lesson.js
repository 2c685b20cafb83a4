// Reads the words of a lesson from its file, for the preview: those that are shown before a story plays.

import { escaped } from './escaped.js';
import { say } from './words.js';

/**
 * The words of a line. Words that refer to something in the picture are marked, and can be clicked once the program is
 * there.
 */
const line = (text) => escaped(text.trim())
  .replace(/`([^`]+)`/g, '<code>$1</code>')
  .replace(/\*\*([^*]+)\*\*/g, '<b>$1</b>')
  .replace(/\*([^*]+)\*/g, '<em>$1</em>')
  .replace(/\[([^\]]+)\]\(#([^)]*)\)([.,:;?!)]?)/g, (_, words, mark, end) => {
    // The program makes buttons of things that can be selected.
    const element = /^(keys|log|write|console|messages|entry-\d+)$/.test(mark) ? 'span' : 'b';
    return `<span class="together"><${element} class="spoken">${words}</${element}>${end}</span>`;
  })
  .replace(/\[([^\]]+)\]\([^)]*\)/g, '<u>$1</u>');

const cells = (row, cell) => `<tr>${row.split('|').slice(1, -1).map((text) => `<${cell}>${line(text)}</${cell}>`).join('')}</tr>`;

/** A paragraph, a list or a table. */
function block(text) {
  const list = /^- /.test(text) ? 'ul' : /^\d+\. /.test(text) && 'ol';
  if (list) return `<${list} class="list">${text.split(/^(?:-|\d+\.) /m).slice(1).map((item) => `<li>${line(item)}</li>`).join('')}</${list}>`;
  if (!/^\|/.test(text)) return `<p>${line(text)}</p>`;
  const [head, , ...rows] = text.split('\n');
  return `<table>${cells(head, 'th')}${rows.map((row) => cells(row, 'td')).join('')}</table>`;
}

/** A question with its choices, without the replies. */
function question(text) {
  const [asked, ...choices] = text.replace(/^as \S+\n/, '').split(/^[-+] /m);
  const each = choices.map((choice, i) => `<button class="choice" data-is=".choice:nth-child(${i + 1})"><span class="letter">${'ABCD'[i]}</span>`
    + `<span>${line(choice.split(' | ')[0])}</span></button>`);
  return `<div class="lesson-question" role="group" tabindex="-1" data-is="#lesson-question">${block(asked.trim())}`
    + `<div class="choices">${each.join('')}</div></div>`;
}

const heading = (text) => `<h1 tabindex="-1" data-is="#lesson-words">${line(text)}</h1>`;

/**
 * The steps of a lesson, and then its end. Each has its `words` as HTML, the number of its `members`, and its `kind` for the style
 * sheet, as `classes` in `src/ui/pages/lesson.rs` has it.
 */
export function readLesson(file) {
  const [head, ...texts] = file.split(/^## /m);
  const field = (name) => line(new RegExp(`^${name}: (.+)`, 'm').exec(head)?.[1] ?? '');
  let [before, members] = [head, 5];
  const steps = texts.map((text) => {
    before += text;
    members = Number([...before.matchAll(/^start (\d+) member/gm)].pop()?.[1] ?? members);
    const [above, story] = text.replace(/^```quorum\nstart [^]*?^```/m, '').split(/^```quorum/m);
    const [title, rest] = above.split(/\n([^]*)/);
    const blocks = rest.split(/^```(\w+)\n([^]*?)^```/m).map((part, i, all) => {
      // `split` gives texts in turn with the names and the contents of blocks.
      if (i % 3 === 0) return part.split(/\n{2,}/).map((one) => one.trim()).filter(Boolean).map(block).join('');
      if (i % 3 === 2) return '';
      if (part === 'sh') return `<div class="command-text"><pre>${escaped(all[i + 1])}</pre></div>`;
      return part === 'ask' ? question(all[i + 1]) : '';
    });
    const [asks, does, decides] = [/^```ask/m, /^```(do|puzzle)/m, /^as \S+$/m].map((sign) => sign.test(rest));
    // A task keeps the tables of the steps before it.
    const tables = [/\]\(#keys\)|^(look|show).*keys/m, /\]\(#(log|entry-\d+)\)|^(look|show).*log|^as \S+$/m]
      .filter((names) => names.test(does ? before : rest));
    const kind = [
      asks && 'asks',
      decides && 'decides',
      members < 4 && 'few',
      members < 3 && 'one-or-two',
      tables.length > 0 && 'with-table',
      tables.length > 1 && 'with-tables',
    ];
    return { words: heading(title) + blocks.join(''), kind: kind.filter(Boolean).join(' '), members, asks, does, hasStory: !!story };
  });
  return [...steps, { words: `${heading(say('known'))}<p class="known">${field('learn')}</p>`, kind: '', members, title: field('title') }];
}

// Reads the first step of a lesson from its file, for the preview. The program reads the whole file later.

import { escaped } from './escaped.js';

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
  if (/^- /.test(text)) return `<ul class="list">${text.split(/^- /m).slice(1).map((item) => `<li>${line(item)}</li>`).join('')}</ul>`;
  if (!/^\|/.test(text)) return `<p>${line(text)}</p>`;
  const [head, , ...rows] = text.split('\n');
  return `<table>${cells(head, 'th')}${rows.map((row) => cells(row, 'td')).join('')}</table>`;
}

/** A question with its choices, without the replies. */
function question(text) {
  const [asked, ...choices] = text.replace(/^as \S+\n/, '').split(/^[-+] /m);
  const each = choices.map((choice, i) =>
    `<div class="choice"><span class="letter">${String.fromCharCode(65 + i)}</span><span>${line(choice.split(' | ')[0])}</span></div>`);
  return `${block(asked.trim())}<div class="choices">${each.join('')}</div>`;
}

/**
 * The first step of a lesson: its heading, its text and its question, as HTML; and its kind for the style sheet, as
 * `classes` in `src/ui/pages/lesson.rs` has it.
 */
export function firstStep(text) {
  const withoutClusters = text.replace(/^```quorum\nstart [^]*?^```/gm, '');
  const [, heading, rest] = /^## (.+)\n([^]*?)(?=^```quorum|^## |(?![^]))/m.exec(withoutClusters) ?? [];
  if (!heading) return { words: '', kind: '' };
  const blocks = rest.split(/^```(\w+)\n([^]*?)^```/m).map((part, i, all) => {
    // `split` gives texts in turn with the names and the contents of blocks.
    if (i % 3 === 1) return part === 'ask' ? question(all[i + 1]) : '';
    return i % 3 === 2 ? '' : part.split(/\n{2,}/).map((one) => one.trim()).filter(Boolean).map(block).join('');
  });
  const tables = [/\]\(#keys\)|^(look|show).*keys/m, /\]\(#(log|entry-\d+)\)|^(look|show).*log|^as \S+$/m].filter((names) => names.test(rest));
  const members = Number(/^start (\d+) member/m.exec(text)?.[1]);
  const kind = [
    /^```ask/m.test(rest) && 'asks',
    /^as \S+$/m.test(rest) && 'decides',
    members < 4 && 'few',
    members < 3 && 'one-or-two',
    tables.length > 0 && 'with-table',
    tables.length > 1 && 'with-tables',
  ];
  return { words: `<h1>${line(heading)}</h1>${blocks.join('')}`, kind: kind.filter(Boolean).join(' ') };
}

// The page of a lesson: its words, for readers without the program, for search engines and for links in chats.

import { escaped } from '../../start/escaped.js';
import { end, program } from './document.mjs';
import { inline } from './texts.mjs';

/** The parts of an item: `- choice | reply`. */
const halves = (line) => line.replace(/^[-+] /, '').split(/ \| (.*)/s, 2);

/** A question with its choices. The answer is there for those who ask for it. */
function ask(block, later, say) {
  const [asked, ...choices] = block.trim().replace(/^as \S+\n/, '').split(/\n(?=[-+] )/);
  const items = choices.map((choice) => `<li>${inline(halves(choice)[0])}</li>`);
  const [right, reply] = halves(choices.find((choice) => choice.startsWith('+')));
  return `<p>${inline(asked)}</p><ol>${items.join('')}</ol>
<details><summary>${say('lesson-page.answer')}</summary><p><b>${inline(right)}</b> ${inline(reply)}</p>${later}</details>`;
}

/** What there is to do, by its goals. */
function task(block, say) {
  const goals = block.split('\n').filter((line) => line.startsWith('goal ')).map((line) => halves(line)[1]).filter(Boolean);
  return goals.length ? `<p>${say('lesson-page.goals')}</p><ul>${goals.map((goal) => `<li>${inline(goal)}</li>`).join('')}</ul>` : '';
}

/** The body of the page. The first argument is the entry of the course, `text` what texts.mjs reads, and `next` the lesson after it. */
export function body({ name, minutes }, text, { language, group, up, next }) {
  const say = (key) => language.texts.get(key);
  const steps = text.steps.map(({ heading, first, later, blocks }) => {
    const todo = blocks.do ?? blocks.puzzle;
    const done = later && `<details><summary>${say('lesson-page.done')}</summary>${later}</details>`;
    const asks = blocks.ask ? ask(blocks.ask, later, say) : (todo ? task(todo, say) : '') + done;
    return `<section><h2>${heading}</h2>${first}${asks}</section>`;
  });
  return `<main class="page long"${text.lang}>
<section class="intro">
<p class="at"><a href="${up}">${group}</a></p>
<h1>${escaped(text.title)}</h1>
<p class="answer">${inline(text.learn)}</p>
<p class="try"><a class="btn" href="${program(up, `lesson=${name}`, language)}">${say('welcome.start')}</a> ${say('welcome.minutes').replace('{n}', minutes)}</p>
</section>
<article class="all">${steps.join('')}${
    next ? `<p class="next">${say('lesson-page.next')} <a href="../${next.name}/${end(language)}">${escaped(next.title[language.code])}</a></p>` : ''}</article>
</main>`;
}

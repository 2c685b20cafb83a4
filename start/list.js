// The list of questions: shows those that fit what is typed, the best one first.

import './bar.js';
import { bestKeyword, find } from './find.js';

const at = (id) => document.getElementById(id);

const items = [...document.querySelectorAll('#groups li')];
const texts = items.map((item) => `${item.textContent} ${item.dataset.words}`);
const [field, found] = [at('words'), at('found')];

function show() {
  const typed = field.value.trim();
  const places = typed ? find(typed, texts) : [];
  found.replaceChildren(...places.map((place) => items[place].cloneNode(true)));
  const unexplained = [...found.children].filter((item) => !item.textContent.toLowerCase().includes(typed.toLowerCase()));
  for (const item of unexplained) item.querySelector('.matches').textContent = bestKeyword(typed, item.dataset.words.split('; '));
  [at('groups').hidden, found.hidden] = [Boolean(typed), !places.length];
  const { dataset } = at('result');
  at('result').textContent = typed && (places.length ? dataset.found.replace('{n}', places.length) : dataset.none);
  document.body.classList.toggle('finds', Boolean(typed));
}

field.oninput = () => {
  show();
  history.replaceState(field.value, '');
  // On a phone, the keyboard would cover what was found.
  const isBelow = found.parentElement.getBoundingClientRect().top > innerHeight / 3;
  if (field.value && isBelow) at('find').scrollIntoView();
};
// It returns nothing: a browser ignores a key whose handler returns false.
field.onkeydown = ({ key }) => {
  if (key === 'Enter') found.querySelector('a')?.click();
};
for (const button of document.querySelectorAll('#find button')) {
  button.onclick = () => {
    field.value = button.textContent;
    field.oninput();
    field.focus();
  };
}
// Back from a question, the words are there again. The browser may have put them back by then.
addEventListener('pageshow', () => {
  field.value = history.state ?? '';
  show();
});

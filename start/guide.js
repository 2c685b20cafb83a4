// Leads through a lesson in the preview, as crates/lessons/src/guide/lead.rs does in the program, as far as that needs no run.

import { presses } from './hand-over.js';
import { readLesson } from './lesson.js';
import { say } from './words.js';

const [back, forward] = ['#lesson-back', '#lesson-next'];
const arrow = (path) => `<svg width="16" height="16" aria-hidden="true" class="arrow"><path d="${path}"/></svg>`;

/** The step at which the program will begin, from 0: that of the address, or the one at which the learner has left. */
function firstStep(wishes) {
  let left;
  try {
    left = localStorage.getItem('quorum.lessons').split(' ').find((one) => one.startsWith(`${wishes.get('lesson')}:`)).split(':')[1];
  } catch {}
  return ([wishes.get('step'), left].find((step) => /^ *0*[1-9]\d* *$/.test(step)) ?? 1) - 1;
}

/** Gives the answers to a question the room that the picture can spare, as src/ui/tools/lesson/forward.rs does. */
function shareRoom(main, picture, text) {
  const left = picture.clientHeight - (text.scrollHeight - text.clientHeight);
  main.style.setProperty('--picture', `${Math.trunc((100 * left) / innerHeight)}cqh`);
}

/** Shows the lesson with this text in `page`, and makes its buttons work. `drawRing` draws so many members. */
export function guide(page, file, wishes, drawRing) {
  const find = (selector) => page.querySelector(selector);
  const steps = readLesson(file);
  const end = steps.length - 1;
  if (end < 1) return drawRing(5);
  const [main, text, foot, note, said] = ['main', '.lesson-text', '.lesson-foot', '.lesson-say', '[aria-live]'].map(find);
  foot.innerHTML = `<button class="btn big" data-is="${back}">${arrow('M13 8H3m4-4L3 8l4 4')}<span>${say('previous')}</span></button>
    <button data-is="${forward}"></button>`;
  const [backButton, button] = foot.children;
  // `plays`: whether the story of the step waits for the program. `isBelow`: whether an answer is below the edge of the text.
  let at, plays, chosen, isBelow;

  /** The button of the program that leads to a step. */
  const stepButton = (step) => `.lesson-line button:nth-of-type(${step + 1})`;
  /** What comes after an answer, and after the end, only the program knows. */
  const isStuck = () => chosen || at === end;
  const focus = (selector) => find(`[data-is="${selector}"]`).focus({ preventScroll: true });

  function drawFoot() {
    const skips = plays || steps[at].asks || steps[at].does;
    const [name, way] = isBelow && !plays ? ['answers', 'M8 3v10M4 9l4 4 4-4'] : [skips ? 'skip' : 'forward', 'M3 8h10M9 4l4 4-4 4'];
    button.innerHTML = `<span>${say(name)}</span>${arrow(way)}`;
    button.className = `btn big forward${skips || isStuck() ? '' : ' primary'}`;
    button.setAttribute('aria-disabled', !!isStuck());
    backButton.disabled = !at && !plays;
  }
  const answers = new IntersectionObserver((seen) => {
    isBelow = seen.pop().intersectionRatio < 0.95;
    drawFoot();
  }, { root: text, threshold: 0.95 });

  /** Says what has to wait for the cluster, if anything does. */
  function tell(name) {
    note.dataset.plays = !!name;
    note.innerHTML = name ? `<p>${say(name)}</p><p>${say('missing')}</p>` : '';
    drawFoot();
  }

  function open(step) {
    [at, plays, chosen, isBelow] = [Math.min(step, end)];
    const { words, kind, members, asks, does, title } = steps[at];
    const place = title ?? say('step').replace('{n}', at + 1).replace('{all}', end);
    const marked = asks && wishes.get('alone') === 'marked' ? `<p class="small">${say('marked')}</p>` : '';
    page.className = `page lesson ${kind}`;
    text.innerHTML = `<div class="lesson-at${title ? ' of-all' : ''}">${place}</div>${words}${marked}`;
    text.scrollTop = 0;
    tell((does || at === end) && 'needs');
    main.style.removeProperty('--picture');
    answers.disconnect();
    if (asks) {
      shareRoom(main, find('.lesson-picture'), text);
      answers.observe(find('.choice:last-child'));
    }
    drawRing(members);
  }

  function go(step) {
    open(step);
    focus(steps[at].asks ? '#lesson-question' : steps[at].does ? '#lesson-words' : forward);
    said.textContent = `${text.innerText} ${note.innerText}`;
  }

  /** Notes presses that are meant for this step. The program is elsewhere if another tab has gone on meanwhile. */
  const press = (...buttons) => presses.push(`${stepButton(at)}:not([aria-current])`, ...buttons);

  function play(selector) {
    press(selector);
    plays = true;
    tell('waits');
    focus(forward);
    said.textContent = note.innerText;
  }

  backButton.onclick = () => {
    go(plays ? at : at - 1);
    presses.push(stepButton(at));
  };
  button.onclick = () => {
    const { asks, does, hasStory } = steps[at];
    if (isStuck()) return;
    if (isBelow) return text.scrollTo(0, text.scrollHeight);
    if (hasStory && !(plays || asks || does)) return play(forward);
    // The end has no button of its own. In a question, the first press may only scroll to the answers.
    if (at + 1 === end) press(forward, `.asks ${forward}`);
    else presses.push(stepButton(at + 1));
    go(at + 1);
  };
  text.onclick = ({ target }) => {
    if (chosen || !(chosen = target.closest('.choice'))) return;
    chosen.lastChild.insertAdjacentHTML('afterbegin', `<span class="guess">${say(page.matches('.decides') ? 'decided' : 'guess')}</span>`);
    for (const one of chosen.parentNode.children) {
      one.className = `choice ${one === chosen ? 'chosen' : 'other'}`;
      one.disabled = true;
    }
    play(chosen.dataset.is);
    chosen.scrollIntoView({ block: 'nearest' });
  };
  open(firstStep(wishes));
  // The poster had the focus.
  if (wishes.has('poster')) focus(forward);
}

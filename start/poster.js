// A picture of a cluster: until the program is loaded, or, in a frame, until somebody clicks it.

import { titleOf } from './title.js';
import { say } from './words.js';

/** Where `count` members stand on a circle around the middle. */
const around = (count) => Array.from({ length: count }, (_, i) => {
  const turn = (2 * Math.PI * i) / count;
  return count === 1 ? [0, 0] : [135 * Math.sin(turn), -100 * Math.cos(turn)];
});

/**
 * The picture. `members` has a letter for each: L leads, f follows, c asks for votes, x has crashed. Other class names may follow it.
 * `more` lies over them.
 */
export function picture(members, places, radius, box, more) {
  const lines = places.flatMap((from, i) => places.slice(i + 1).map((to) => `<path d="M${from}L${to}"/>`));
  const discs = members.map((letter, i) => {
    const crown = letter[0] === 'L' ? '<path class="crown" d="M-10 -30l3 -9 7 6 7 -6 3 9z"/>' : '';
    const cross = letter[0] === 'x' ? `<path d="M${-radius / 2} ${-radius / 2}l${radius} ${radius}m0 ${-radius}l${-radius} ${radius}"/>` : '';
    return `<g class="${letter}" transform="translate(${places[i]})">${crown}<circle r="${radius}"/>${cross}<text y="5">${i + 1}</text></g>`;
  });
  return `<svg class="poster-ring" width="100%" height="100%" viewBox="${box}" aria-hidden="true">${lines.join('')}${discs.join('')}${more}</svg>`;
}

/**
 * Shows `count` members where the stage will have them: `StageLayout` of crates/view says so, and a test compares the two. A lesson has
 * few controls over its stage.
 */
export function standIn(element, count, isLesson) {
  const { width, height } = element.getBoundingClientRect();
  const places = around(count);
  const [right, low] = [0, 1].map((i) => Math.max(...places.map((at) => at[i])) / [135, 100][i]);
  const isSmall = width < 562 && height < 345;
  const radius = isSmall ? 24 : 34;
  // A lesson outlines the members that it speaks of.
  const outline = isLesson && height >= 240 ? 10 : 0;
  const side = (isSmall ? 40 + outline : 60) + Math.min(Math.max(width * 0.16 - 60, 0), 110);
  // Below the controls in the corners, where they would cover a member.
  const above = radius + outline + (width < 562 && !isLesson ? 64 : 20);
  // Names stand below the members where there is room.
  const under = radius + (isSmall ? 33 : height < 345 ? 18 : !isLesson ? 48 : width < 562 ? 33 : 58);
  const room = height - above - under;
  const [aside, down] = [(width / 2 - side) / right, room / (1 + low)];
  if (count > 1 && down < 40) return;
  const axes = [Math.min(aside, 1.9 * down), Math.min(down, 1.5 * aside)];
  const middle = above + (room - (1 + low) * axes[1]) / 2 + axes[1];
  const there = places.map(([x, y]) => [width / 2 + (x / 135) * axes[0], count === 1 ? height / 2 : middle + (y / 100) * axes[1]]);
  element.innerHTML = picture([...'f'.repeat(count)], there.map((at) => at.map(Math.round)), radius, `0 0 ${width} ${height}`, '');
}

/** The letters of a cluster that is well: as many as a lesson of the course begins with, or else five. */
function usual(lesson) {
  const count = Number(document.querySelector(`a[data-lesson="${CSS.escape(lesson ?? '')}"]`)?.dataset.members ?? 5);
  return Array.from({ length: count }, (_, i) => (i === Math.floor(count / 2) ? 'L' : 'f'));
}

/** Shows the picture with the title of the lesson, and calls `open` when it is clicked. */
export function show(members, lesson, open) {
  const button = document.createElement('button');
  button.id = 'poster';
  const letters = /^[Lfcx]{1,9}$/.test(members) ? [...members] : usual(lesson);
  // The sign in the middle would cover a single member.
  const places = letters.length === 1 ? [[0, -75]] : around(letters.length);
  const press = '<circle class="play" r="30"/><path class="sign" d="M-9 -13l22 13 -22 13z"/>';
  button.innerHTML = `${picture(letters, places, 25, '-180 -150 360 300', press)}<span></span>`;
  const title = titleOf(lesson) ?? new URLSearchParams(location.search).get('title') ?? say('start');
  button.lastChild.textContent = title;
  button.onclick = async () => {
    button.remove();
    await open();
    // The text of a lesson appears after the program.
    const first = () => document.querySelector(lesson === null ? '#app .play' : '#lesson-next');
    for (let i = 0; i < 100 && !first(); i++) await new Promise((done) => setTimeout(done, 50));
    first()?.focus({ preventScroll: true });
  };
  document.body.append(button);
}

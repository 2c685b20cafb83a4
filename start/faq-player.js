// Plays the animation of an FAQ page. src/ui/prerender/faq/animation.rs has computed all markup, coordinates and times.

// oxlint-disable-next-line import/no-unassigned-import -- It sets up the top bar.
import './bar.js';
import { element } from './dom.js';
import { player } from './player.js';

/** @typedef {{ from: number[], to: number[], ms: number, part: number, classes: string, loss?: number }} Message */
/** @typedef {{ ms: number, picture: number[], clients: number[] } | { ms: number, message: Message }} Keyframe */

/** @type {{ parts: string[], scenes: { ms: number, keyframes: Keyframe[] }[], moment: number }} */
const { parts, scenes, moment } = JSON.parse(element('#animation').textContent);
const [picture, button] = [element('.stage svg'), element('.play')];
const links = [...document.querySelectorAll('.scenes a')];
let [scene, isOver] = [moment, true];

/** @param {Keyframe} keyframe */
function show(keyframe) {
  if ('message' in keyframe) {
    const { from, to, ms, part, classes, loss } = keyframe.message;
    const lands = () => loss !== undefined && clock.fly(to, to, { inside: parts[loss], ms: 600 });
    clock.fly(from, to, { inside: parts[part], kind: classes, ms, lands });
  } else {
    element('g', picture).innerHTML = keyframe.picture.map((part) => parts[part]).join('');
    element('.clients').innerHTML = keyframe.clients.map((part) => parts[part]).join('');
  }
}

/** @param {number} position In scenes: 1.5 is the middle of the second one. */
function movePlayhead(position) {
  element('.now').style.left = `clamp(6px, ${(100 * position) / scenes.length}%, 100% - 6px)`;
}

const clock = player(picture, {
  act: show,
  stands: () => button.dataset.offers !== 'pause',
  passes: (ms = 0) => movePlayhead(scene + Math.min(ms / scenes[scene].ms, 1)),
  over: () => {
    isOver = scene + 1 === scenes.length;
    if (isOver) button.dataset.offers = 'again';
    else playScene(scene + 1);
  },
});

/** @param {number} index */
function playScene(index) {
  [scene, isOver] = [index, false];
  clock.clear();
  clock.open(scenes[scene].keyframes, 0, scenes[scene].ms);
  show(scenes[scene].keyframes[0]);
  element('#says').innerHTML = element('.said', links[scene]).innerHTML;
  links.forEach((link, i) => (i === scene ? link.setAttribute('aria-current', 'step') : link.removeAttribute('aria-current')));
  button.dataset.offers = 'pause';
}

movePlayhead(moment + 1);
button.addEventListener('click', () => {
  if (isOver) playScene(0);
  else button.dataset.offers = button.dataset.offers === 'pause' ? 'go-on' : 'pause';
  picture.scrollIntoView({ block: 'nearest' });
});
// In a new tab, and without this script, a scene opens in the app.
links.forEach((link, i) => /** @type {HTMLElement} */ (link).addEventListener('click', (event) => {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  playScene(i);
  picture.scrollIntoView({ block: 'nearest' });
}));

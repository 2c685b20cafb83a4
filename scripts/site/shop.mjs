// The still picture of a shop above its etcd: three workers with two pods each, and a customer before each pod.

import { readFileSync } from 'node:fs';
import path from 'node:path';

import { draw, width } from '../../start/picture.js';
import { root } from '../tools.mjs';

/** The shapes of a pod and its customer by their names, as the stage draws them. */
const shapes = Object.fromEntries(
  [...readFileSync(path.join(root, 'src/ui/elements/pod.rs'), 'utf8').matchAll(/const (\w+): &str =\s+"([^"]+)"/g)].map(([, name, d]) => [name, d]),
);

const [ground, border, middles] = [72, [112, 142], [80, 230, 380]];
const ring = { radius: 28, places: { 1: [230, 196], 2: [345, 316], 3: [115, 316] } };

const pod = (x) => `<g transform="translate(${x} ${ground}) scale(0.82)"><path class="wall" d="${shapes.WALL}"/><path class="wall" d="${
  shapes.AWNING}"/><path class="dark" d="${shapes.DARK}"/><path class="customer" d="${shapes.CUSTOMER}"/></g>`;

const worker = (x, i) => `${pod(x - 59)}${pod(x + 3)}<rect class="slab" x="${x - 69}" y="${ground}" width="138" height="6" rx="3"/><text class="name" x="${
  x}" y="${ground + 27}">worker${i + 1}</text>`;

/** The shop above a state of three members. `words` has the words for how they look, and `say` all others. */
export function shop(state, words, say) {
  const [top, bottom] = border;
  const waits = !Object.values(state.members).some(({ look }) => look === 'leader');
  // Their latest writes only say "I am alive".
  const members = Object.fromEntries(Object.entries(state.members).map(([id, one]) => [id, { ...one, writes: [] }]));
  const wires = Object.values(ring.places).map(([x, y]) => `M${x} ${bottom}V${y - ring.radius - 4}`);
  return `<g class="shop${waits ? ' waits' : ''}">${middles.map(worker).join('')}<path class="wires" d="${wires.join('')}"/><rect class="border" x="4" y="${
    top}" width="${width - 8}" height="${bottom - top}" rx="6"/><text class="api" x="${width / 2}" y="${bottom - 10}">${
    say(waits ? 'shop.api-server-waits' : 'shop.api-server')}</text></g>${draw({ ...state, members, clients: {} }, ring, words)}`;
}

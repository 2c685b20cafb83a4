// The picture that a chat shows of a link: the question, the first sentence of its answer, and the moment that the page shows.

import { readFileSync } from 'node:fs';
import path from 'node:path';

import { escaped } from '../../start/escaped.js';
import { Failure } from '../steps.mjs';
import { cardTools, root } from '../tools.mjs';
import { QUESTION_STYLES } from './document.mjs';
import { cardSize } from './head.mjs';

/** What stands beside the name of Quorum. */
const slogans = { en: 'etcd, made to be broken', 'pt-BR': 'um etcd para você quebrar' };

/** The texts stand in a column that begins here, and is so wide. The picture begins where the column ends. */
const [left, column, middle] = [64, 488, 600];
/** Where the question begins, and where the answer has to end. */
const [top, bottom] = [60, 485];
/** Sizes of the question and the answer: the first that fits is taken. */
const sizes = [[58, 32], [54, 32], [50, 30], [46, 28], [42, 28], [38, 26], [34, 24], [30, 22]];

/** The colours of styles/tokens.css by their names, as the light theme has them. */
const tokens = Object.fromEntries(
  [...readFileSync(path.join(root, 'styles/tokens.css'), 'utf8').matchAll(/(--[\w-]+): ([^;]+);/g)]
    .map(([, name, value]) => [name, value.replaceAll(/light-dark\(([^,]+), [^)]+\)/g, '$1')]),
);

/** Selectors without `:is()`: there are more of them, but they mean the same. */
function plain(selectors) {
  const [all, before, choice, after] = selectors.match(/^(.*?):is\(([^()]*)\)(.*)$/s) ?? [];
  return all ? choice.split(',').map((one) => plain(`${before}${one.trim()}${after}`)).join(',') : selectors;
}

/** The style sheets of a question's page, as far as resvg understands them, and without what changes with the window. */
const styles = QUESTION_STYLES
  .map((name) => readFileSync(path.join(root, `start/${name}.css`), 'utf8')).join('')
  .replaceAll(/^@(media|container).*?^\}/gms, '')
  .replaceAll(/\/\*.*?\*\//gs, '')
  .replaceAll(/[^{}]+(?=\{)/g, (selectors) => (
    selectors.split(/,(?![^(]*\))/).map(plain).filter((one) => !one.includes(':')).join(',') || 'none'))
  .replaceAll(/font: ([\d.]+px)[^;]*/g, 'font-size: $1');

/** Replacements for the rules that need `:where()` or other inherited custom properties than `--term`. */
const fallbacks = `.link { stroke: var(--line) } .stage .member-label text.name, .stage .member-label text.note { stroke: none }
  .side-tint { fill: var(--warn-soft) } .side-tint[data-quorum="true"] { fill: var(--ok-soft) }
  .side-title { fill: var(--warn) } .side-title[data-quorum="true"] { fill: var(--ok) }`;

/**
 * An SVG that resvg can draw: it knows neither custom properties, nor `:is()`, nor weights between the hundreds. The colour of a
 * term, `--term`, is inherited, so it becomes `color`, which resvg does inherit.
 */
const drawable = (svg) => svg
  .replaceAll(/(?<=font-weight: ?)(\d)50/g, (_, hundreds) => `${Number(hundreds) + 1}00`)
  .replaceAll(/--term\s*:/g, 'color:')
  .replaceAll('var(--term)', 'currentColor')
  .replaceAll(/var\((--[\w-]+)\)/g, (name, token) => tokens[token] ?? name);

/** An SVG, ready to be measured or drawn. */
function drawing(svg) {
  const { Resvg } = cardTools('@resvg/resvg-js');
  const files = ['400Regular', '600SemiBold', '700Bold'].map((name) => `@expo-google-fonts/inter/${name}/Inter_${name}.ttf`);
  const fontFiles = files.map((file) => cardTools.resolve(file));
  return new Resvg(svg, { font: { loadSystemFonts: false, defaultFontFamily: 'Inter', fontFiles } });
}

const known = new Map();
/** How wide a text is at a size of 1. */
function width(text, weight) {
  const key = `${weight} ${text}`;
  if (!known.has(key)) {
    const line = `<svg xmlns="http://www.w3.org/2000/svg"><text font-size="100" font-weight="${weight}">${escaped(text)}</text></svg>`;
    known.set(key, drawing(line).getBBox().width / 100);
  }
  return known.get(key);
}

/** A text in lines of about the same length, as few as the column allows. Nothing if a word is too long for it. */
function lines(text, size, weight, spacing) {
  const gap = width('n n', weight) - 2 * width('n', weight) + spacing;
  const words = text.trim().split(/\s+/).map((word) => ({ word, long: width(word, weight) + spacing * (word.length - 1) }));
  const wrapped = (limit) => words.reduce((all, { word, long }) => {
    const last = all.at(-1);
    if (last && last.long + gap + long <= limit) Object.assign(last, { text: `${last.text} ${word}`, long: last.long + gap + long });
    else all.push({ text: word, long });
    return all;
  }, []);
  const full = column / size;
  if (words.some(({ long }) => long > full)) return undefined;
  const { length } = wrapped(full);
  const widest = Math.max(...words.map(({ long }) => long));
  let limit = full;
  while (limit - 0.1 >= widest && wrapped(limit - 0.1).length === length) limit -= 0.1;
  return wrapped(limit).map((line) => line.text);
}

/** Question and answer at the largest size at which both fit. */
function texts(title, answer) {
  for (const [large, small] of sizes) {
    const question = lines(title, large, 700, -0.03);
    const sentence = lines(answer, small, 400, 0);
    const below = top + (question?.length ?? 0) * large * 1.12 + 26;
    if (!question || !sentence || below + sentence.length * small * 1.35 > bottom) continue;
    const drawn = (all, from, size, height, more) => all.map((line, i) => (
      `<text x="${left}" y="${from + size * (height * (i + 0.5) + 0.36)}" font-size="${size}" ${more}>${escaped(line)}</text>`
    )).join('');
    return drawn(question, top, large, 1.12, `font-weight="700" letter-spacing="${-0.03 * large}" fill="var(--ink)"`)
      + drawn(sentence, below, small, 1.35, 'fill="var(--ink2)"');
  }
  throw new Failure(`"${title}" does not fit into the picture of its link.`, 'Shorten the question, or the first sentence of its answer.');
}

/**
 * The picture of a link, as a PNG. `picture` is an `<svg>` with a `viewBox`, as on the page of a question; `language` is a tag, such as
 * `pt-BR`.
 */
export async function card({ title, answer, picture, language }) {
  const { width: wide, height } = cardSize;
  const slogan = left + 50 + 26 * width('Quorum', 700) + 16;
  const place = `width="${wide - middle - 1}" height="${height}"`;
  // Drawn by itself, since its styles would also change what stands around it. Its texts become paths. The lines to
  // clients lead nowhere here.
  const inner = drawing(drawable(`<svg xmlns="http://www.w3.org/2000/svg" class="world" ${place} font-family="Inter">
    <style>${styles} ${fallbacks} .wires { display: none }</style><g class="stage">${picture}</g></svg>`)).toString();
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${wide}" height="${height}" font-family="Inter">
    <rect width="${wide}" height="${height}" fill="var(--panel)"/>
    <rect x="${middle}" width="${wide - middle}" height="${height}" fill="var(--bg)"/>
    <path d="M${middle + 0.5} 0V${height}" stroke="var(--line)"/>
    ${texts(title, answer)}
    <g transform="translate(${left} 541) scale(${36 / 22})">
      <circle cx="11" cy="11" r="9" fill="none" stroke="var(--ink)" stroke-width="2"/>
      <path d="M11 2a9 9 0 0 1 7.8 13.5L11 11z" fill="var(--t3)"/><path d="M18.8 15.5A9 9 0 0 1 3.2 15.5L11 11z" fill="var(--t1)"/>
    </g>
    <text x="${left + 50}" y="568" font-size="26" font-weight="700" fill="var(--ink)">Quorum</text>
    <text x="${slogan}" y="568" font-size="26" fill="var(--ink2)">${slogans[language] ?? slogans.en}</text>
    <clipPath id="picture"><rect x="${middle + 1}" ${place}/></clipPath>
    <image clip-path="url(#picture)" x="${middle + 1}" ${place} href="data:image/svg+xml;base64,${Buffer.from(inner).toString('base64')}"/>
  </svg>`;
  return drawing(drawable(svg)).render().asPng();
}

// Builds a deck with each slide generator, with the setup lines of docs/embedding.md.
//
// Each function writes `index.html` and Quorum's folder to `output`. `slides` has the Markdown of each slide, which starts with a `##` heading.

import { cp } from 'node:fs/promises';
import path from 'node:path';

import { tools } from '../../scripts/tools.mjs';
import { writeFiles } from './files.mjs';
import { BLOCK, setUp } from './guide.mjs';
import { runConda, runNode } from './programs.mjs';

const SLIDES = ['## Course', `## Fault tolerance\n\n${BLOCK}`, '## Summary'];

const REVEAL = path.dirname(tools.resolve('reveal.js'));

/** reveal.js has no build step. */
export async function buildReveal({ output, slides = SLIDES, theme = 'white' }) {
  const { lines } = await setUp('reveal.js', output);
  await cp(REVEAL, path.join(output, 'reveal'), { recursive: true });
  await writeFiles(output, {
    'slides.md': `${slides.join('\n\n---\n\n')}\n`,
    'index.html': `<!doctype html><html lang="en"><meta charset="utf-8"><title>Course</title>
      <meta name="viewport" content="width=device-width">
      <link rel="stylesheet" href="reveal/reveal.css"><link rel="stylesheet" href="reveal/theme/${theme}.css">
      <link rel="stylesheet" href="reveal/plugin/highlight/monokai.css">
      <div class="reveal"><div class="slides"><section data-markdown="slides.md"></section></div></div>
      <script src="reveal/reveal.js"></script><script src="reveal/plugin/markdown.js"></script><script src="reveal/plugin/highlight.js"></script>
      <script>Reveal.initialize({ plugins: [RevealMarkdown, RevealHighlight] });</script>
      ${lines['index.html']}`,
  });
}

export async function buildQuartoSlides({ output, slides = SLIDES }) {
  const { lines } = await setUp('Quarto slides', output);
  // By default, Quarto's slides load MathJax from a CDN.
  await writeFiles(output, { 'slides.qmd': `---\npagetitle: Course\nformat: revealjs\nhtml-math-method: plain\n${lines['slides.qmd']}\n---\n\n${slides.join('\n\n')}\n` });
  await runConda(output, 'quarto', 'render', 'slides.qmd', '--output', 'index.html');
}

export async function buildMarp({ output, slides = SLIDES }) {
  const { lines, options } = await setUp('Marp CLI', output);
  await writeFiles(output, { 'slides.md': `${lines['slides.md']}\n\n${slides.join('\n\n---\n\n')}\n` });
  await runNode(output, 'marp', 'slides.md', ...options, '--output', 'index.html');
}

export async function buildPandocSlides({ output, slides = SLIDES }) {
  const { lines, options } = await setUp('Pandoc', output);
  // By default, the deck loads reveal.js from a CDN. Pandoc's template has the paths of reveal.js 5 for the plugins.
  await cp(REVEAL, path.join(output, 'reveal/dist'), { recursive: true });
  for (const name of ['notes', 'search', 'zoom']) await cp(path.join(REVEAL, `plugin/${name}.js`), path.join(output, `reveal/plugin/${name}/${name}.js`));
  await writeFiles(output, { ...lines, 'slides.md': `${slides.join('\n\n')}\n` });
  await runConda(output, 'pandoc', 'slides.md', ...options, '--to', 'revealjs', '--variable', 'revealjs-url=reveal', '--variable', 'theme=white', '--output', 'index.html');
}

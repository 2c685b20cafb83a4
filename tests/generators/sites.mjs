// Builds a small course with each site generator. The code block and the setup lines are those of docs/embedding.md.

import assert from 'node:assert/strict';
import { cp, readFile, symlink } from 'node:fs/promises';
import path from 'node:path';

import { writeInto } from '../../scripts/bundle.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { run } from '../browser/project.mjs';

const TOOLS = process.env.QUORUM_TOOLS || path.join(root, '.tools');
const MANUAL = await readFile(path.join(root, 'docs/embedding.md'), 'utf8');
const BLOCK = /^```quorum\n.*?^```$/ms.exec(MANUAL)[0];

/** The Markdown of the course. The home page has no block, so the first one appears by client-side navigation. */
export const PAGES = {
  'index.md': '# Course\n\n[Read the notes](notes.md)\n',
  'notes.md': `# Fault tolerance\n\nThree members tolerate one failure.\n\n${BLOCK}\n\n[Back to the course](index.md)\n\n\`\`\`\`markdown\n${BLOCK}\n\`\`\`\`\n`,
};
export const SCRIPT = BLOCK.split('\n').slice(1, -1).join('\n');

/** Returns the setup lines under a heading of the manual, and copies the site, as the zip has it, to the folder that is named there. */
export async function setUp(heading, project) {
  const [, folder, lines] = new RegExp(`### ${heading}\\n\\nUnpack into \`(.+?)\`.*?\`\`\`\\w+\\n(.*?)\\n\`\`\``, 's').exec(MANUAL);
  assert.ok(lines.split('\n').length <= 10, `${heading} needs at most ten lines of setup`);
  await cp(path.join(root, 'dist'), path.join(project, folder), { recursive: true, filter: (file) => !/\.(br|gz)$/.test(file) });
  return lines;
}

export async function writeFiles(folder, files) {
  for (const [name, text] of Object.entries(files)) await writeInto(folder, name, text);
}

/** Each function builds its site in the empty folder `project`, and writes the result to `output`, which is served at `url`. */
export async function buildMkDocs({ project, output, url }) {
  await writeFiles(path.join(project, 'docs'), PAGES);
  await writeInto(project, 'mkdocs.yml', `site_name: Course
site_url: ${url}
theme:
  name: material
  font: false
  features: [navigation.instant, content.code.copy]
  palette:
    - { scheme: default, toggle: { icon: material/brightness-7, name: Dark mode } }
    - { scheme: slate, toggle: { icon: material/brightness-4, name: Light mode } }
${await setUp('MkDocs Material', project)}
`);
  await run(path.join(TOOLS, 'mkdocs/bin/python'), ['-m', 'mkdocs', 'build', '--strict', '--site-dir', output], { cwd: project });
}

export async function buildVitePress({ project, output }) {
  await writeFiles(project, {
    ...PAGES,
    'package.json': '{ "type": "module" }',
    '.vitepress/config.js': `export default { base: '/course/', markdown: { lineNumbers: true }, ${await setUp('VitePress', project)} };`,
  });
  await symlink(path.join(TOOLS, 'generators/node_modules'), path.join(project, 'node_modules'));
  await run(process.execPath, ['node_modules/vitepress/bin/vitepress.js', 'build', '--outDir', output], { cwd: project });
}

/** reveal.js has no build step. `black.html` and `white.html` are the same deck in two themes. */
export async function buildReveal({ output }) {
  const setup = await setUp('reveal.js', output);
  await cp(path.dirname(tools.resolve('reveal.js')), path.join(output, 'reveal'), { recursive: true });
  const deck = (theme) => `<!doctype html><html lang="en"><meta charset="utf-8"><title>Course</title>
    <meta name="viewport" content="width=device-width">
    <link rel="stylesheet" href="reveal/reveal.css"><link rel="stylesheet" href="reveal/theme/${theme}.css">
    <link rel="stylesheet" href="reveal/plugin/highlight/monokai.css">
    <div class="reveal"><div class="slides"><section data-markdown="slides.md"></section></div></div>
    <script src="reveal/reveal.js"></script><script src="reveal/plugin/markdown.js"></script><script src="reveal/plugin/highlight.js"></script>
    <script>Reveal.initialize({ plugins: [RevealMarkdown, RevealHighlight] });</script>
    ${setup}`;
  await writeFiles(output, { 'black.html': deck('black'), 'white.html': deck('white'), 'slides.md': `# Course\n\n---\n\n## Fault tolerance\n\n${BLOCK}\n\n---\n\n## Summary\n` });
}

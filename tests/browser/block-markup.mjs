// The HTML of one `quorum` code block: as real generators write it, and as authors type it.

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** The block's text: it has a blank line, indentation and characters that HTML escapes. */
export const TEXT = 'start 3 members\n\n  # <b>1 & 2</b>\nput a 1';

/** The generators' markup. `UPDATE_EXPECT=1 scripts/test generators` regenerates it. */
const SAMPLES = new URL('block-samples/', import.meta.url);
export const sampleFile = (name) => new URL(`${name}.html`, SAMPLES);

const GENERATED = Object.fromEntries(readdirSync(SAMPLES).map((file) => [path.basename(file, '.html'), readFileSync(new URL(file, SAMPLES), 'utf8').trimEnd()]));

const lines = TEXT.replaceAll('&', '&amp;').replaceAll('<', '&lt;').split('\n');
const plain = lines.join('\n');
const each = (render, separator = '') => lines.map((line, i) => render(line, i + 1)).join(separator);
const numbers = each((_, n) => n, '\n');

const TYPED = {
  // The HTML parser drops a newline that directly follows <pre>.
  'a <pre> without <code>': `<pre class="quorum">\n${plain}\n</pre>`,
  'a <div> without <pre>': `<div class="quorum">${plain}</div>`,
  'line breaks as <br>': `<pre><code class="lang-quorum">${lines.join('<br>')}<br></code></pre>`,
};

/** Markup that released versions recognise. The pinned Hugo and Jekyll write it only for the languages that they know. */
const HIGHLIGHTED = {
  'Hugo with inline line numbers': `<div class="highlight"><pre><code class="language-quorum" data-lang="quorum">${
    each((line, n) => `<span style="display:flex"><span style="white-space:pre;user-select:none">${n}</span><span>${line}\n</span></span>`)
  }</code></pre></div>`,
  'Hugo with a table': `<div class="highlight"><div class="chroma"><table class="lntable"><tr><td class="lntd"><pre class="chroma"><code>${numbers}</code></pre></td>
    <td class="lntd"><pre class="chroma"><code class="language-quorum">${each((line) => `<span class="line"><span class="cl">${line}\n</span></span>`)}</code></pre></td></tr></table></div></div>`,
  'Jekyll with line numbers': `<div class="language-quorum highlighter-rouge"><div class="highlight"><pre class="highlight"><code><table class="rouge-table"><tr>
    <td class="rouge-gutter gl"><pre class="lineno">${numbers}</pre></td><td class="rouge-code"><pre>${plain}\n</pre></td></tr></table></code></pre></div></div>`,
};

export const MARKUP = { ...GENERATED, ...TYPED, ...HIGHLIGHTED };

export const OTHER_MARKUP = [
  '<pre><code class="language-markdown">```quorum\nstart 3 members\n```\n</code></pre>',
  '<pre><code class="language-html">&lt;pre class="quorum">start 3 members&lt;/pre></code></pre>',
  '<pre><code class="language-quorum-output">OK</code></pre>',
  '<p>Inline <code class="language-quorum">crash leader</code></p>',
  '<div class="quorum"><p>A quorum is a majority.</p><pre>n / 2 + 1</pre></div>',
  '<iframe class="quorum" title="Quorum"></iframe>',
  '<div contenteditable><pre class="quorum">start 3 members</pre></div>',
];

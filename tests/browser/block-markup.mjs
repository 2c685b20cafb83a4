// The HTML that Markdown renderers and highlighters produce for one `quorum` code block.

/** The block's text: it starts with a blank line, and has another one, indentation and characters that HTML escapes. */
export const TEXT = '\nstart 3 members\n\n  # <b>1 & 2</b>\nput a 1';

const lines = TEXT.replaceAll('&', '&amp;').replaceAll('<', '&lt;').split('\n');
const plain = lines.join('\n');
const each = (render, separator = '') => lines.map((line, i) => render(line, i + 1)).join(separator);
const numbers = each((_, n) => n, '\n');

export const MARKUP = {
  'markdown-it': `<pre><code class="language-quorum">${plain}\n</code></pre>`,
  'Pandoc, and a custom fence of MkDocs Material': `<pre class="quorum"><nav class="md-code__nav"><button>Copy</button></nav><code>${plain}</code></pre>`,
  // The HTML parser drops a newline that directly follows <pre>.
  'a <pre> without <code>': `<pre class="quorum">\n${plain}\n</pre>`,
  'a <div> without <pre>': `<div class="quorum">${plain}</div>`,
  'cmark-gfm': `<pre lang="quorum"><code>${plain}\n</code></pre>`,
  'line breaks as <br>': `<pre><code class="lang-quorum">${lines.join('<br>')}<br></code></pre>`,
  VitePress: `<div class="language-quorum line-numbers-mode"><button class="copy"></button><span class="lang">quorum</span><pre class="shiki"><code>${
    each((line) => `<span class="line"><span>${line}</span></span>`, '\n')
  }</code></pre><div class="line-numbers-wrapper" aria-hidden="true">${each((_, n) => `<span class="line-number">${n}</span><br>`)}</div></div>`,
  Docusaurus: `<div class="language-quorum theme-code-block"><div><pre class="prism-code language-quorum"><code>${
    each((line) => `<div class="token-line"><span class="token plain">${line || '\n'}</span><br></div>`)
  }</code></pre><div><button>Copy</button></div></div></div>`,
  'Expressive Code': `<pre data-language="quorum"><code>${
    each((line, n) => `<div class="ec-line"><div class="gutter"><div class="ln">${n}</div></div><div class="code">${line || '\n'}</div></div>`)
  }</code></pre>`,
  'Hugo with inline line numbers': `<div class="highlight"><pre><code class="language-quorum" data-lang="quorum">${
    each((line, n) => `<span style="display:flex"><span style="white-space:pre;user-select:none">${n}</span><span>${line}\n</span></span>`)
  }</code></pre></div>`,
  'Hugo with a table': `<div class="highlight"><div class="chroma"><table class="lntable"><tr><td class="lntd"><pre class="chroma"><code>${numbers}</code></pre></td>
    <td class="lntd"><pre class="chroma"><code class="language-quorum">${each((line) => `<span class="line"><span class="cl">${line}\n</span></span>`)}</code></pre></td></tr></table></div></div>`,
  'Jekyll with line numbers': `<div class="language-quorum highlighter-rouge"><div class="highlight"><pre class="highlight"><code><table class="rouge-table"><tr>
    <td class="rouge-gutter gl"><pre class="lineno">${numbers}</pre></td><td class="rouge-code"><pre>\n${plain}\n</pre></td></tr></table></code></pre></div></div>`,
  'Pandoc with highlighting': `<div class="sourceCode"><pre class="sourceCode numberSource quorum"><code class="sourceCode">${
    each((line, n) => `<span id="cb1-${n}"><a href="#cb1-${n}"></a>${line}</span>`, '\n')
  }</code></pre></div>`,
  Sphinx: `<div class="highlight-quorum notranslate"><div class="highlight"><pre><span></span>${each((line, n) => `<span class="linenos">${n}</span>${line}\n`)}</pre></div></div>`,
  mdBook: `<pre><div class="buttons"><button>Copy</button></div><code class="language-quorum hljs">${plain}\n</code></pre>`,
  'reveal.js with line highlights': `<pre class="code-wrapper">${`<code class="quorum hljs"><table class="hljs-ln">${
    each((line, n) => `<tr><td class="hljs-ln-numbers">${n}</td><td class="hljs-ln-code">${line}</td></tr>`)
  }</table></code>`.repeat(2)}</pre>`,
};

export const OTHER_MARKUP = [
  '<pre><code class="language-markdown">```quorum\nstart 3 members\n```\n</code></pre>',
  '<pre><code class="language-html">&lt;pre class="quorum">start 3 members&lt;/pre></code></pre>',
  '<pre><code class="language-quorum-output">OK</code></pre>',
  '<p>Inline <code class="language-quorum">crash leader</code></p>',
  '<div class="quorum"><p>A quorum is a majority.</p><pre>n / 2 + 1</pre></div>',
  '<iframe class="quorum" title="Quorum"></iframe>',
  '<div contenteditable><pre class="quorum">start 3 members</pre></div>',
];

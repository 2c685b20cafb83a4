// The script that turns a site's `quorum` code blocks into embeds: see docs/embedding.md.
//
// It must work both as a module and as a classic script, so its bundle has no `import.meta` and no static import. A dynamic import
// is relative to the script in both cases, except in a classic script from another origin, which has `currentScript` instead.

import { watchBlocks } from './blocks/page.js';

const ELEMENT = './quorum-cluster.js';

async function start() {
  const { currentScript } = document;
  const url = currentScript instanceof HTMLScriptElement && currentScript.src ? new URL(ELEMENT, currentScript.src).href : ELEMENT;
  /** @type {typeof import('./quorum-cluster.js')} */
  const { defaultHome } = await import(url);
  // Vite's development server, which VitePress uses, has no directory index for static files.
  watchBlocks(document.querySelector('script[src$="/@vite/client"]') ? `${defaultHome}index.html` : defaultHome);
}

start().catch(reportError);

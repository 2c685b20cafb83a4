// The script that turns a site's `quorum` code blocks into embeds: see docs/embedding.md.
//
// It must work both as a module and as a classic script, so its bundle has no `import.meta` and no static import. A dynamic import
// is relative to the script in both cases, except in a classic script from another origin, which has `currentScript` instead.

import { explainMissingElement, watchElementScript } from './blocks/diagnosis.js';
import { watchBlocks } from './blocks/page.js';

const ELEMENT = './quorum-cluster.js';

/** Defines `<quorum-cluster>`, and returns the URL of Quorum's folder. */
async function loadElement() {
  const { currentScript } = document;
  const url = currentScript instanceof HTMLScriptElement && currentScript.src ? new URL(ELEMENT, currentScript.src).href : undefined;
  watchElementScript(url);
  /** @type {typeof import('./quorum-cluster.js')} */
  const { defaultHome } = await import(url ?? ELEMENT).catch(async () => { throw new Error(await explainMissingElement(url)); });
  // Vite's development server, which VitePress uses, has no directory index for static files.
  return document.querySelector('script[src$="/@vite/client"]') ? `${defaultHome}index.html` : defaultHome;
}

watchBlocks(loadElement());

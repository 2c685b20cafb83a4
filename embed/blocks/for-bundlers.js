// The entry point `quorum-cluster/blocks` of the npm package.

// oxlint-disable-next-line import/no-unassigned-import -- It defines the element.
import '../quorum-cluster.js';
import { watchBlocks } from './page.js';

/** @type {typeof import('../blocks-for-bundlers.js').embedBlocks} */
export function embedBlocks(options) {
  if (typeof options?.home !== 'string') throw new TypeError("embedBlocks needs the URL of Quorum's folder on your site: embedBlocks({ home: '/quorum/' }).");
  // The URL is resolved now, because client-side navigation changes the base.
  if (typeof document !== 'undefined') watchBlocks(Promise.resolve(new URL(options.home, document.baseURI).href));
}

// Where the scripts find things.

import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The repository. */
export const root = fileURLToPath(new URL('..', import.meta.url));

const installed = (folder) => createRequire(path.join(process.env.QUORUM_TOOLS || path.join(root, '.tools'), folder, 'package.json'));

/** `require` for the packages that scripts/install/node-tools installs. */
export const tools = installed('node');

/** `require` for those of `scripts/install/node-tools cards`, which are there only when a site is built with SITE. */
export const cardTools = installed('cards');

/** `require` for the packages of `scripts/install/node-tools fonts`, which only scripts/subset-fonts.mjs needs. */
export const fontTools = installed('fonts');

/** `require` for the package of `scripts/install/node-tools binaryen`, which a build for publishing installs. */
export const binaryenTools = installed('binaryen');

// Writes the source files of a site.

import { writeInto } from '../../scripts/bundle.mjs';

/** Writes each text of `files` to its path in `folder`. */
export async function writeFiles(folder, files) {
  for (const [name, text] of Object.entries(files)) await writeInto(folder, name, text);
}

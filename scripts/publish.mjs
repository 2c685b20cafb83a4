// Puts the texts of lessons on the server.

import { readFile } from 'node:fs/promises';

import { writeInto } from './bundle.mjs';

/**
 * The name of a lesson's file on the server. Site builders turn Markdown into pages, and remove everything between two
 * lines of --- at the top of any file. So lessons have another extension there, and begin with an empty line.
 */
export const published = (file) => file.replace(/\.md$/, '.txt');

/** Writes the file of a lesson into the folder of the site. */
export const publish = async (file, into) => writeInto(into, published(file), `\n${await readFile(file, 'utf8')}`);

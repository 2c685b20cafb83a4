#!/usr/bin/env node
// Measures the figures of docs/performance.md for the built page (dist/) in Chromium: the load times (start-speed.mjs), and the
// playground's response times and frame rate (playground-speed.mjs). Prints one JSON object per line.
//
//   node scripts/page-speed.mjs [FOLDER]
//
// FOLDER has another build, whose playground, lesson and workbench load in turn with those of dist/.
// QUORUM_TURNS=1 measures each figure once, to check that the script works.

import { launch } from './browser.mjs';
import { measurePlayground } from './playground-speed.mjs';
import { measureStart } from './start-speed.mjs';
import { serve } from './static-server.mjs';

const print = (name, values) => console.log(JSON.stringify({ name, ...values }));

const { url, server } = await serve();
const browser = await launch();
try {
  await measureStart(browser, url, process.argv[2], print);
  await measurePlayground(browser, url, print);
} finally {
  await browser.close();
  server.close();
}

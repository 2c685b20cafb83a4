// See scripts/lighthouse, which runs this. Its arguments are what follows the page's address.

import { execFile } from 'node:child_process';
import { mkdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';

import { flags } from './browser.mjs';
import { findBrowser } from './find-browser.mjs';
import { serve } from './static-server.mjs';

const report = 'target/lighthouse';
const program = path.join(process.env.QUORUM_LIGHTHOUSE, 'node_modules/.bin/lighthouse');
await mkdir('target', { recursive: true });
const { url, server } = await serve();

async function look(address) {
  await promisify(execFile)(program, [
    url + address, '--quiet', '--no-enable-error-reporting', '--output=json', '--output=html', `--output-path=${report}`,
    `--chrome-flags=--headless ${flags.join(' ')}`,
  ], { env: { ...process.env, CHROME_PATH: findBrowser() } });
  const { categories, audits } = JSON.parse(await readFile(`${report}.report.json`, 'utf8'));
  for (const { title, score } of Object.values(categories)) console.log(`${String(Math.round(score * 100)).padStart(5)}  ${title}`);
  for (const name of ['first-contentful-paint', 'speed-index', 'largest-contentful-paint', 'total-blocking-time', 'cumulative-layout-shift']) {
    console.log(`${audits[name].displayValue.padStart(9)}  ${audits[name].title}`);
  }
}

try {
  for (const address of process.argv.length > 2 ? process.argv.slice(2) : ['', 'questions/two-of-three-down/', '?lesson=leader-crashes', '?workbench']) {
    console.log(`\n${address || 'The home page'}`);
    await look(address);
  }
} finally {
  server.close();
}

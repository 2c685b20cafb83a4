// That a run is the same in the browser as natively: the workers of the page play the stories of tests/scripts.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { pageTest } from './support.mjs';

const file = (name) => readFileSync(new URL(`../scripts/${name}`, import.meta.url), 'utf8');

pageTest('every story makes the same run as natively', { main: true }, async (page) => {
  const expected = file('hashes.txt').trim().split('\n');
  const stories = expected.map((line) => line.split(' ')[0]).map((name) => [name, file(`${name}.quorum`)]);
  const seen = await page.evaluate((stories) => Promise.all(stories.map(([name, script]) => new Promise((done) => {
    const { href, modules } = document.querySelector('link[rel=worker]');
    const worker = new Worker(href);
    worker.onmessage = ({ data }) => {
      worker.terminate();
      done(`${name} ${data}`);
    };
    worker.postMessage([modules, `play ${script}`]);
  }))), stories);
  assert.deepEqual(seen, expected);
});

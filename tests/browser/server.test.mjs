// The server that `make run` starts.

import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliDecompressSync, brotliCompressSync, gunzipSync, gzipSync } from 'node:zlib';

import { serve } from '../../scripts/static-server.mjs';
import { test } from './support.mjs';

const program = '/quorum-0123456789abcdef.wasm';
let folder;
let site;

test.beforeAll(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'quorum-'));
  const dist = path.join(folder, 'dist');
  await mkdir(dist);
  await mkdir(`${dist}-secret`);
  await writeFile(`${dist}-secret/file.txt`, 'secret');
  for (const name of ['/index.html', program]) {
    await writeFile(dist + name, `plain ${name}`);
    await writeFile(`${dist}${name}.gz`, gzipSync(`gzip ${name}`));
    await writeFile(`${dist}${name}.br`, brotliCompressSync(`brotli ${name}`));
  }
  for (const name of ['/questions', '/questions/a b']) {
    await mkdir(dist + name);
    await writeFile(`${dist}${name}/index.html`, name);
  }
  site = await serve(dist);
});

test.afterAll(async () => {
  site.server.close();
  await rm(folder, { recursive: true });
});

/** Asks for a path as it is written: `fetch` would tidy it up. */
function ask(target, headers = {}) {
  return new Promise((done, reject) => {
    const { hostname, port } = new URL(site.url);
    request({ hostname, port, path: target, headers }, async (response) => {
      const parts = await response.toArray();
      done({ status: response.statusCode, headers: response.headers, body: Buffer.concat(parts) });
    }).on('error', reject).end();
  });
}

test('the best that the browser unpacks is sent', async () => {
  for (const [accepted, encoding, unpacked] of [
    ['gzip, deflate, br, zstd', 'br', (body) => brotliDecompressSync(body)],
    ['gzip, deflate', 'gzip', (body) => gunzipSync(body)],
    ['', undefined, (body) => body],
  ]) {
    const { status, headers, body } = await ask(program, { 'accept-encoding': accepted });
    assert.equal(status, 200);
    assert.equal(headers['content-encoding'], encoding);
    assert.equal(headers['content-type'], 'application/wasm');
    assert.match(headers.vary, /accept-encoding/i);
    assert.equal(unpacked(body).toString(), `${{ br: 'brotli', gzip: 'gzip' }[encoding] ?? 'plain'} ${program}`);
  }
});

test('what has a hash in its name is kept for long, and the page is asked for anew', async () => {
  assert.match((await ask(program)).headers['cache-control'], /max-age=31536000, immutable/);
  const { headers } = await ask('/');
  assert.equal(headers['cache-control'], 'no-cache');
  assert.match(headers['content-type'], /text\/html/);
  assert.equal((await ask('/', { 'if-none-match': headers.etag })).status, 304);
});

test('odd addresses get an answer, and nothing outside of the folder', async () => {
  const out = ['/../dist-secret/file.txt', '/%2e%2e/dist-secret/file.txt', '/..%2fdist-secret/file.txt', '/..\\dist-secret\\file.txt', '//dist-secret/file.txt'];
  for (const target of [...out, '//', '/%', '/%00', '/%ff', '/nothing', '/index.html/..%5c']) {
    const { status, body } = await ask(target);
    assert.ok(status === 404 || status === 400 || body.toString() === 'plain /index.html', `${target}: ${status} ${body}`);
  }
  for (const range of ['bytes=9-2', 'bytes=x', 'bytes=99-']) assert.equal((await ask(program, { range })).status, 200);
});

test('a folder without its slash is redirected, and keeps its query', async () => {
  for (const [target, location] of [['/questions', '/questions/'], ['/questions?lang=pt', '/questions/?lang=pt'], ['/questions/a%20b', '/questions/a%20b/']]) {
    const { status, headers } = await ask(target);
    assert.equal(status, 302, target);
    assert.equal(new URL(headers.location, new URL(target, site.url)).href, new URL(location, site.url).href);
    assert.equal((await ask(location)).status, 200, location);
  }
  assert.equal((await ask('/index.html')).status, 200);
  assert.equal((await ask('/questions/nothing')).status, 404);
});

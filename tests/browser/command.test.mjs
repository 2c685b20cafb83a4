// `npx quorum-cluster`, the command of the npm package. npm is offline in all of these tests, and has an empty cache.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

import { isThere } from '../../scripts/browser.mjs';
import { addresses } from '../../scripts/server/addresses.mjs';
import { serve } from '../../scripts/static-server.mjs';
import { root } from '../../scripts/tools.mjs';
import { emptyFolder, packInto, run } from './project.mjs';
import { pageTest, test } from './support.mjs';

const command = path.join(root, 'dist/command.js');

/** Starts a server, and gives `use` its address on this computer and all that it has printed. */
async function serving([program, ...args], options, use) {
  const child = spawn(program, args, { ...options, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  let said = '';
  await new Promise((done, failed) => {
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => (said += part).includes('Ctrl+C') && done());
    child.on('error', failed).on('close', () => failed(new Error(said)));
  });
  try {
    await use(/http:\/\/127\.0\.0\.1:\d+\//.exec(said)[0], said);
  } finally {
    process.kill(-child.pid);
  }
}

/** Runs the package from `source` with npx in `folder`, and opens a lesson. */
async function teaches(page, source, folder) {
  const env = { ...process.env, npm_config_cache: path.join(folder, 'cache'), npm_config_offline: 'true' };
  await serving(['npx', '--yes', source, '--port', '0', '--private'], { cwd: folder, env }, async (url) => {
    await page.goto(`${url}?lesson=keys`);
    // The lesson loads more chunks after it is drawn. Stopping the server before they arrive would fail their requests.
    await isThere(page);
    await page.locator('#app .member').first().waitFor();
    for (const name of ['icon.png', 'course/', 'questions/', 'previews/workbench.en.json']) assert.equal((await fetch(url + name, { headers: { 'accept-encoding': 'identity' } })).status, 200, name);
  });
  await rm(folder, { recursive: true });
}

pageTest('npx serves the page from the packed file', { soak: true }, async (page) => {
  const folder = await emptyFolder();
  await teaches(page, `file:${await packInto(folder)}`, folder);
});

pageTest('npx builds and serves the page from a git address', { soak: true }, async (page) => {
  const folder = await emptyFolder();
  const repository = path.join(folder, 'repository');
  await mkdir(path.join(repository, 'scripts'), { recursive: true });
  for (const name of ['package.json', '.gitignore']) await cp(path.join(root, name), path.join(repository, name));
  // The real one takes minutes, and has made that folder.
  await writeFile(path.join(repository, 'scripts/build'), `#!/bin/sh\nrm -rf dist && cp -r '${root}/dist' dist\n`, { mode: 0o755 });
  const git = (...args) => run('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args], { cwd: repository });
  for (const args of [['init'], ['add', '.'], ['commit', '--no-gpg-sign', '--message', 'All']]) await git(...args);
  await teaches(page, `git+${pathToFileURL(repository)}`, folder);
});

test('the command serves the folder in which it lies, and says who can open it', async () => {
  await serving([command, '--port=0'], {}, async (url, said) => {
    assert.match(said, /Others in your network|in no network/);
    assert.match(await (await fetch(url)).text(), /<meta name="release"/);
  });
});

test('the addresses for others are those of real networks', () => {
  const four = (address, internal = false) => ({ address, family: 'IPv4', internal });
  const alone = { lo: [four('127.0.0.1', true)], docker0: [four('198.51.100.1')] };
  const joined = { ...alone, wlan0: [four('192.0.2.7'), { address: '2001:db8::7', family: 'IPv6', internal: false }] };
  assert.deepEqual(addresses(8080, false, joined), ['Quorum is at http://127.0.0.1:8080/', 'Others in your network open http://192.0.2.7:8080/ (wlan0)']);
  assert.match(addresses(8080, false, alone)[1], /in no network/);
  assert.match(addresses(8080, true, joined)[1], /Only this computer/);
});

test('the command says what to change if a port is taken or an argument is wrong', async () => {
  const { url, server } = await serve();
  const { port } = new URL(url);
  for (const [args, status, words] of [
    [['--private', '--port', port], 1, new RegExp(`port ${port} is taken[^]*--port`)],
    [['--port', '70000'], 2, /"70000" is no port[^]*--port 8080/],
    [['--port=http'], 2, /"http" is no port/],
    [['--port='], 2, /"" is no port/],
    [['--port'], 2, /--port has no number/],
    [['--prot', '1'], 2, /no argument --prot[^]*--port NUMBER/],
    [['8080'], 2, /no argument 8080[^]*--port NUMBER/],
    [['--private=no'], 2, /--private takes no value/],
  ]) {
    await assert.rejects(run(command, args), { code: status, stderr: words }, args.join(' '));
  }
  server.close();
  assert.match((await run(command, ['--help'])).stdout, /^Usage/);
});

// The package for npm, as somebody uses it: installed from a file, checked by TypeScript, built with Vite, webpack and Rspack,
// and without any of them.

import assert from 'node:assert/strict';
import { cp, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

import { serve } from '../../scripts/static-server.mjs';
import { root, tools } from '../../scripts/tools.mjs';
import { emptyFolder, packInto, run } from './project.mjs';
import { until } from './quorum.mjs';
import { pageTest } from './support.mjs';

const { createServer } = await import(pathToFileURL(tools.resolve('vite')));
const tool = (name) => path.join(path.dirname(tools.resolve('sirv/package.json')), '../.bin', name);

/** A project in a folder of its own, with the package installed. */
async function project() {
  const folder = await emptyFolder();
  await cp(path.join(root, 'tests/embed'), folder, { recursive: true });
  await writeFile(path.join(folder, 'package.json'), '{ "type": "module", "private": true }');
  await run('npm', ['install', await packInto(folder), '--offline', '--no-audit', '--no-fund'], { cwd: folder });
  const installed = path.join(folder, 'node_modules/quorum-cluster');
  await cp(installed, path.join(folder, 'public/quorum'), { recursive: true });
  return { folder, installed };
}

/** Fails unless a site that was built in `folder` shows a cluster, says what an element without `home` lacks, and names no path. */
async function showsCluster(page, folder, site) {
  for (const name of await readdir(site, { recursive: true })) {
    if (!/\.(js|html)$/.test(name)) continue;
    const text = await readFile(path.join(site, name), 'utf8');
    assert.ok(!text.includes(path.basename(folder)) && !text.includes('file:///'), `${name} has an address of this machine`);
  }
  const { url, server } = await serve(site);
  server.unref();
  await page.goto(url);
  await page.frameLocator('iframe').locator('.member[data-role=crashed]').waitFor();

  const other = await page.evaluateHandle(() => document.querySelector('main').appendChild(document.createElement('quorum-cluster')));
  await page.getByRole('alert').getByText('home="/quorum/"').waitFor();
  assert.match(await other.evaluate((one) => one.play().catch(({ message }) => message)), /needs the attribute home/);
  await other.evaluate((one) => one.setAttribute('home', '/quorum/'));
  await page.frameLocator('iframe').nth(1).locator('.member').first().waitFor();
  assert.equal(await page.getByRole('alert').count(), 0);
}

for (const [name, library] of [['webpack', 'webpack'], ['Rspack', '@rspack/core']]) {
  pageTest(`a site that ${name} has built shows a cluster`, { soak: true }, async (page) => {
    const { folder } = await project();
    const site = path.join(folder, 'public');
    await writeFile(path.join(folder, 'main.js'), "import('quorum-cluster').then(() => document.querySelector('quorum-cluster').act('crash leader'));");
    await writeFile(path.join(site, 'index.html'), (await readFile(path.join(folder, 'index.html'), 'utf8')).replace('type="module" src="./main.ts"', 'src="main.js"'));
    const { default: build } = await import(pathToFileURL(tools.resolve(library)));
    const result = await promisify(build)({ mode: 'production', context: folder, entry: './main.js', output: { path: site } });
    assert.equal(result.toString('errors-warnings').replace(/.*compiled.*successfully.*/, ''), '');
    await showsCluster(page, folder, site);
    // The frames may still be loading chunks.
    await page.locator('quorum-cluster').evaluateAll((all) => all.forEach((one) => one.remove()));
    await rm(folder, { recursive: true });
  });
}

pageTest('quorum-cluster/blocks has types, does nothing on a server, and embeds code blocks in a Vite build', { soak: true }, async (page) => {
  const { folder } = await project();
  const source = "import { embedBlocks } from 'quorum-cluster/blocks'; embedBlocks({ home: '/quorum/' });";
  await run(process.execPath, ['--input-type=module', '--eval', source], { cwd: folder });
  await assert.rejects(run(process.execPath, ['--input-type=module', '--eval', source.replace(/\(.*\)/, '()')], { cwd: folder }), /needs the URL of Quorum's folder/);
  await writeFile(path.join(folder, 'main.ts'), source);
  await run(tool('tsc'), ['--project', folder]);
  const html = await readFile(path.join(folder, 'index.html'), 'utf8');
  await writeFile(path.join(folder, 'index.html'), html.replace(/<quorum-cluster.*/, '<pre class="quorum">start 3 members\nput age 10</pre>'));
  await run(tool('vite'), ['build', folder, '--logLevel', 'error']);
  const { url, server } = await serve(path.join(folder, 'dist'));
  server.unref();
  await page.goto(url);
  await page.frameLocator('iframe').locator('#app #scenario-next').waitFor();
});

pageTest('the package works with Vite, with TypeScript, and as a plain module', { soak: true }, async (page) => {
  const { folder, installed } = await project();
  assert.ok((await readdir(installed)).includes('LICENSE-MIT'));
  // Site builders import it on a server.
  await run(process.execPath, ['--input-type=module', '--eval', "await import('quorum-cluster')"], { cwd: folder });
  await run(tool('tsc'), ['--project', folder]);
  const developed = await createServer({ root: folder, logLevel: 'error', server: { host: '127.0.0.1', port: 0 } });
  await developed.listen();
  await page.goto(developed.resolvedUrls.local[0]);
  await until(page, () => window.seen?.some((text) => text.startsWith('#r=')));
  await page.goto('about:blank');
  await developed.close();

  await run(tool('vite'), ['build', folder, '--logLevel', 'error']);
  await showsCluster(page, folder, path.join(folder, 'dist'));
  await until(page, () => window.seen?.some((text) => text.startsWith('#r=')));

  await writeFile(path.join(installed, 'plain.html'), `<!doctype html><html lang="en"><title>Plain</title><link rel="icon" href="data:,">
    <main><h1>Plain</h1><quorum-cluster lesson="keys"></quorum-cluster></main>
    <script type="module" src="./quorum-cluster.js"></script>
    <script>document.querySelector('quorum-cluster').addEventListener('step', ({ detail }) => { window.step = detail; });</script>`);
  const plain = await serve(installed);
  plain.server.unref();
  await page.goto(`${plain.url}plain.html`);
  await until(page, () => window.step?.lesson === 'keys');
});

// Packs dist/ into the files of a release. Both folders are in the working directory.

import { copyFile, mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';

import { hash } from '../bundle.mjs';
import { commandStage } from '../stages.mjs';
import { steps } from '../steps.mjs';
import { tools } from '../tools.mjs';

/** @returns {Promise<Uint8Array>} The site without its precompressed copies, which few servers use. */
async function zipSite() {
  /** @type {Record<string, Buffer>} */
  const files = {};
  for (const name of (await readdir('dist', { recursive: true })).toSorted()) {
    if (!/\.(br|gz)$/.test(name) && (await stat(`dist/${name}`)).isFile()) files[name] = await readFile(`dist/${name}`);
  }
  return tools('fflate').zipSync(files);
}

await steps(async () => {
  await rm('release', { recursive: true, force: true });
  await mkdir('release');
  await copyFile('dist/quorum.html', 'release/quorum.html');
  await writeFile('release/quorum-site.zip', await zipSite());
  await commandStage('Pack the npm package', 'target/build-logs/pack.log', ['npm', 'pack', './dist', '--pack-destination', 'release', '--offline']);
  let checksums = '';
  for (const name of (await readdir('release')).toSorted()) {
    const content = await readFile(`release/${name}`);
    checksums += `${hash(content)}  ${name}\n`;
    console.log(`${(content.length / 1e6).toFixed(1).padStart(9)} MB  release/${name}`);
  }
  await writeFile('release/SHA256SUMS', checksums);
});

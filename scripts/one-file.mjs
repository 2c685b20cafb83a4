// quorum.html: the page as one file, for disks and for platforms that take a file.

import { readFile } from 'node:fs/promises';

import { fontUrls, fonts } from './fonts.mjs';

const kinds = { js: 'text/javascript', css: 'text/css', wasm: 'application/gzip', woff2: 'font/woff2' };

/**
 * The page with all that it loads inside: it works from a disk, too. `folder` has the files of the program, and their .gz copies.
 * `scripts` are the URLs of the other scripts that the page loads.
 */
export async function inOneFile(page, program, lessons, folder, scripts) {
  const within = (text, contents) => Object.entries(contents).reduce((all, [address, content]) => all.replaceAll(address, () => content), text);
  const asData = (address, content) => `data:${kinds[address.split('.').pop()]};base64,${Buffer.from(content).toString('base64')}`;
  const inline = async (address) => [address, asData(address, await readFile(`${folder}/${address}`))];
  const wasm = await Promise.all(Object.values(program.files).map(async ({ address }) => [address, asData(address, await readFile(`${folder}/${address}.gz`))]));
  const [, style] = await inline(program.style);
  const script = await readFile(`${folder}/${program.script}`, 'utf8');
  const text = async (file) => `<script type="text/plain" data-src="${file}">${await readFile(file, 'utf8')}</script>`;
  const texts = await Promise.all(lessons.map(text));
  const fontData = Object.fromEntries(await Promise.all(fontUrls().map(inline)));
  const scriptData = Object.fromEntries(await Promise.all(scripts.map(inline)));
  // The OFL requires its text in every copy of a font, and this file is passed on without the rest of the site.
  for (const { name, license } of fonts) texts.push(`<script type="text/plain" data-license="${name}">${await readFile(license, 'utf8')}</script>`);
  // No other page is there to lead to. A lesson opens in this one.
  const alone = page.replace(/<(\w+)\b[^<>]*\sdata-page\b[^<>]*>[^]*?<\/\1>/g, '').replace(/href="lessons\/([^"/]+)\/"/g, 'href="?lesson=$1"');
  // A page that was opened as a file cannot start workers, contains its program, and nobody adds it to a home screen.
  const whole = alone.replace(/<link rel="(worker|program|apple-touch-icon)"[^>]*>/g, '').replace('</head>', () => `${texts.join('')}</head>`);
  // Without a name, every frame of a stack trace has a copy of the script's data URL.
  const named = `${script}\n//# sourceURL=quorum.js`;
  return within(whole, { [program.script]: asData(program.script, named), [program.style]: style, ...fontData, ...scriptData, ...Object.fromEntries(wasm) });
}

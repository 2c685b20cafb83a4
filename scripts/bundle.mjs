// Bundles scripts and style sheets for browsers, and says what a page may run.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, brotliDecompressSync, constants, gzip } from 'node:zlib';

import { tools } from './tools.mjs';

/** The fingerprint of something. */
export const hash = (...parts) => parts.reduce((sum, part) => sum.update(part), createHash('sha256')).digest('hex');

/** Writes a file of the site, and creates its folder. */
export async function writeInto(site, name, content) {
  await mkdir(path.dirname(`${site}/${name}`), { recursive: true });
  await writeFile(`${site}/${name}`, content);
}

/** Writes a file of the site with a fingerprint in its name, and returns its URL. */
export async function writeHashed(site, name, extension, content) {
  const url = `./${name}-${hash(content).slice(0, 16)}.${extension}`;
  await writeInto(site, url, content);
  return url;
}

/**
 * The content security policy: nothing from other sites, and only those inline scripts and styles that the build has
 * added.
 */
export function policy(page) {
  const inline = (element) => [...page.matchAll(new RegExp(`<${element}>([^]*?)</${element}>`, 'g'))]
    .map(([, text]) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`).join(' ');
  return [
    // Firefox allows `prefetch` only by this rule.
    "default-src 'self'",
    "font-src 'self'",
    "media-src 'none'",
    "object-src 'none'",
    "manifest-src 'none'",
    `script-src 'self' 'wasm-unsafe-eval' ${inline('script')}`,
    `style-src 'self' ${inline('style')}`,
    "connect-src 'self'",
    "img-src 'self' data:",
    "frame-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

/** The content, packed by brotli. That is slow, so the file `cached` keeps the result for the next build. */
async function packed(content, cached, quality) {
  try {
    const known = readFileSync(cached);
    if (content.equals(brotliDecompressSync(known))) return known;
  } catch {
    // This is the first build, or the file is new.
  }
  const result = await promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } });
  await writeInto('.', cached, result);
  return result;
}

/**
 * Compresses with gzip. Node's fork of zlib is faster, but the original, which is pako's `legacyHash`, makes Wasm about 0.7% smaller.
 * @param {Buffer} content
 * @param {number} quality Brotli's quality. Only the best is worth the time.
 */
const gzipAt = (content, quality) => (quality === constants.BROTLI_MAX_QUALITY
  ? tools('pako').gzip(content, { level: 9, legacyHash: true })
  : promisify(gzip)(content, { level: 9 }));

/** Writes compressed versions beside a file, which a server can send instead of it. */
export async function pack(file, quality = constants.BROTLI_MAX_QUALITY) {
  const content = readFileSync(file);
  const cached = `target/brotli/${quality}/${hash(file)}`;
  const [brotli, gzipped] = await Promise.all([packed(content, cached, quality), gzipAt(content, quality)]);
  await Promise.all([writeFile(`${file}.br`, brotli), writeFile(`${file}.gz`, gzipped)]);
}

/** A worker is given the program. wasm-bindgen names the loader of the chunks once for each chunk. */
const logOverride = { 'empty-import-meta': 'silent', 'duplicate-object-key': 'silent' };

// The build installs them before it calls any of these.
const esbuild = () => tools('esbuild');

/** The oldest browsers that the page supports: Safari 16.4, Firefox 115 and Chromium 110, as Lightning CSS writes them. */
const targets = { safari: (16 << 16) | (4 << 8), firefox: 115 << 16, chrome: 110 << 16 };
/** A style sheet that these browsers understand: some know no `light-dark()`. */
export const styled = (text) => tools('lightningcss')
  .transform({ filename: 'style.css', code: Buffer.from(text), minify: true, targets }).code.toString();
export async function bundled(options) {
  const { outputFiles } = await esbuild().build({ bundle: true, minify: true, write: false, legalComments: 'none', charset: 'utf8', logOverride, ...options });
  return outputFiles[0].text.trim();
}

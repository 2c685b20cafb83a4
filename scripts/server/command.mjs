#!/usr/bin/env node
// `npx quorum-cluster`: serves the folder in which it lies. scripts/package.mjs builds it into the npm package.

import { networkInterfaces } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

import sirv from 'sirv';

import { addresses } from './addresses.mjs';
import { fileServer, listen } from './files.mjs';

const usage = `Usage: quorum-cluster [--port NUMBER] [--private]

Serves Quorum to this computer and to the others in its network. It needs no internet.

  --port NUMBER   from 1 to 65535, or 0 for any free one. Without it: 8080, or the next free one
  --private       serves this computer only
  --help          shows this text`;

const options = { port: { type: 'string', short: 'p' }, private: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } };

function fail(status, what, toDo) {
  console.error(`Failed: ${what}\nWhat to do: ${toDo}`);
  process.exit(status);
}

/** What the arguments ask for. */
function wishes() {
  const { values, tokens } = parseArgs({ options, strict: false, tokens: true });
  for (const { kind, name, rawName, value } of tokens) {
    const isKnown = kind === 'option' && Object.hasOwn(options, name);
    if (kind !== 'option-terminator' && !isKnown) fail(2, `there is no argument ${rawName ?? value}.`, `Use those below.\n\n${usage}`);
    if (isKnown && name !== 'port' && value !== undefined) fail(2, `${rawName} takes no value.`, `Write ${rawName} alone.`);
  }
  const { port } = values;
  if (port !== undefined && !(/^\d+$/.test(port) && Number(port) <= 65_535)) {
    fail(2, port === true ? '--port has no number.' : `"${port}" is no port.`, 'Write a number up to 65535, such as --port 8080.');
  }
  return { ...values, port: port && Number(port) };
}

const { port: wanted, private: isPrivate, help } = wishes();
if (help) {
  console.log(usage);
} else {
  const server = fileServer(sirv, fileURLToPath(new URL('.', import.meta.url)));
  const port = await listen(server, isPrivate ? '127.0.0.1' : '0.0.0.0', wanted).catch(({ code, message }) => {
    const why = { EADDRINUSE: 'is taken by another program', EACCES: 'is not allowed to you' }[code] ?? `cannot be used (${message})`;
    fail(1, `port ${wanted ?? 8080} ${why}.`, 'Name another one from 1024 to 65535 with --port, or leave --port out to get a free one.');
  });
  const lines = [...addresses(port, isPrivate, networkInterfaces()), 'Ctrl+C stops it.'];
  console.log(`\n${lines.map((line) => `  ${line}\n`).join('')}`);
}

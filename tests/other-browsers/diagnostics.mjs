// Diagnostics inside the page, for a tour that has failed.

import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';

const RECORDER = `window.uncaught = [];
  for (const type of ['error', 'unhandledrejection']) {
    addEventListener(type, ({ error, reason, message }) => uncaught.push([error ?? reason ?? message, (error ?? reason)?.stack].join(' at ')));
  }`;

/** Makes the server add a script to index.html that records uncaught errors. WebKit's driver doesn't report those. */
export function recordErrors(server, folder) {
  const page = readFileSync(`${folder}/index.html`, 'utf8').replace('</head>', '<script src="record-errors.js"></script></head>');
  const files = { '/': ['text/html', page], '/record-errors.js': ['text/javascript', RECORDER] };
  const [sendFile] = server.listeners('request');
  server.removeListener('request', sendFile).on('request', (request, response) => {
    const [type, content] = files[request.url.split('?')[0]] ?? [];
    if (content) response.writeHead(200, { 'Content-Type': type }).end(content);
    else sendFile(request, response);
  });
}

/** Tells a crashed app from a browser that no longer runs timers or draws frames. */
export async function describePage({ evaluate }) {
  await evaluate('setTimeout(() => { window.runsTimers = true; }), requestAnimationFrame(() => { window.drawsFrames = true; })');
  await wait(5_000);
  return evaluate(`JSON.stringify({
    url: location.href, uncaught: window.uncaught, hasCrashed: document.getElementById('broken')?.open,
    visibility: document.visibilityState, runsTimers: !!window.runsTimers, drawsFrames: !!window.drawsFrames,
    hasPreview: !!document.getElementById('preview'), ...document.documentElement.dataset,
  })`);
}

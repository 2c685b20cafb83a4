// Visits with the service worker installed, while the server is slow, fails or asks for a login.

import { tools } from '../../scripts/tools.mjs';
import { installWorker, pagesHost } from './pages-host.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });
const LOGIN = '<!doctype html><title>Sign in</title><h1>Sign in</h1>';
/** Longer than the service worker waits for the home page. */
const STALL_MS = 5_000;

/** A test that visits `path` through the service worker, while `sendPage` answers for the server. */
function visitTest(name, { path = '', sendPage, ...options }, check) {
  pageTest(name, { address: '?poster', alone: true, look: () => {}, ...options }, async (page) => {
    const host = await pagesHost();
    await page.goto(`${host.url}?poster`);
    expect(await installWorker(page)).toBe('activated');
    host.sendPage = sendPage;
    const response = await page.goto(host.url + path, { waitUntil: 'commit', timeout: 30_000 });
    expect(response.fromServiceWorker()).toBe(true);
    await check(page, response);
    page.expectedProblems = /status of [45]/;
  });
}

/** Sends the first half of `content`, and then calls `finish` with the rest. */
function sendHalf(response, content, finish) {
  const half = Math.floor(content.length / 2);
  response.write(content.slice(0, half), () => finish(content.slice(half)));
}

const sendSlowly = (response, content) => sendHalf(response, content, (rest) => setTimeout(() => response.end(rest), STALL_MS));
const showsPlayground = (page) => expect(page.locator('#app .member')).toHaveCount(5);
const showsLogin = (page) => expect(page.getByRole('heading')).toHaveText('Sign in');

for (const [condition, sendPage] of [
  ['its body stalls', sendSlowly],
  ['its body is cut off', (response, content) => sendHalf(response, content, () => response.destroy())],
  ['the server never answers', () => {}],
  ['the server fails', (response) => response.writeHead(503).end('Unavailable')],
]) {
  visitTest(`the home page opens when ${condition}`, { sendPage }, showsPlayground);
}

for (const status of [200, 401, 403, 511]) {
  visitTest(`a login page with status ${status} is shown`, { sendPage: (response) => response.writeHead(status).end(LOGIN) }, async (page, response) => {
    await showsLogin(page);
    expect(response.status()).toBe(status);
  });
}

visitTest('a login page whose body stalls is shown whole', { sendPage: (response) => sendSlowly(response.writeHead(401), LOGIN) }, showsLogin);

visitTest('a token in the URL reaches a server that asks for it', {
  path: '?playground&token=1',
  sendPage: (response, content, { url }) => (url.includes('token=1') ? response.end(content) : response.writeHead(403).end(LOGIN)),
}, showsPlayground);

visitTest('an FAQ page is shown before its end has arrived', {
  path: 'questions/two-of-three-down/',
  sendPage: (response, content) => response.write(content.slice(0, -100)),
}, (page) => expect(page.getByRole('heading', { level: 1 })).toBeVisible());

// A frame and the element are as light or as dark as the page around them.
//
// Playwright fixes `prefers-color-scheme` in all frames, so Chromium behaves here as Safari does, which passes no scheme on.

import assert from 'node:assert/strict';

import { serveSimply } from './simple-server.mjs';
import { pageTest } from './support.mjs';

/** A site with a switch, as site builders make it: a class on the body. */
const site = (content) => `<!doctype html><html lang="en"><title>A course</title><link rel="icon" href="data:,">
  <style>body { color-scheme: light } body.night { color-scheme: dark }</style>
  <body class="night"><main><h1>A course</h1>${content}</main>`;
const frame = (address) => `<iframe title="${address}" src="${address}" width="100%" height="500"></iframe>`;
const turn = (page) => page.evaluate(() => document.body.classList.toggle('night'));

/** Opens a site on the server of Quorum. */
async function openBeside(page, html) {
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await page.goto(new URL('/host.html', page.url()).href);
}

/** Opens a site on a server of its own. */
async function openElsewhere(page, html) {
  await page.goto(await serveSimply('', (_, response) => response.setHeader('content-type', 'text/html').end(html)));
}

/** Waits until each of these frames of the page has the colours of a theme. */
async function look(page, theme, frames = page.mainFrame().childFrames()) {
  assert.ok(frames.length > 0);
  const ink = { light: 'rgb(29, 33, 40)', dark: 'rgb(231, 234, 240)' }[theme];
  for (const one of frames) {
    await one.waitForFunction((ink) => document.body && getComputedStyle(document.body).color === ink, ink, { polling: 50 });
  }
}

pageTest('frames follow the switch of their site, whatever the reader has chosen in Quorum', { address: 'questions/' }, async (page) => {
  await page.evaluate(() => localStorage.setItem('quorum.theme', 'light'));
  // As Docusaurus does.
  const resets = '<style>iframe { color-scheme: normal }</style>';
  const follow = ['./?lesson=keys', './?lesson=keys&poster', 'questions/two-of-three-down/'];
  await openBeside(page, site(resets + [...follow, './?poster&theme=dark', 'questions/?theme=dark'].map(frame).join('')));
  const frames = page.mainFrame().childFrames();
  const fixed = frames.filter((one) => one.url().includes('theme='));
  await look(page, 'dark');
  await frames[0].locator('.member').first().waitFor();
  await turn(page);
  await look(page, 'light', frames.filter((one) => !fixed.includes(one)));
  await look(page, 'dark', fixed);
  // The site leaves it to the system.
  await page.addStyleTag({ content: 'body { color-scheme: light dark }' });
  await page.emulateMedia({ colorScheme: 'dark' });
  await look(page, 'dark');
  assert.equal(await page.evaluate(() => localStorage.getItem('quorum.theme')), 'light');
});

pageTest('an element follows a site of another origin, and its run goes on', { soak: true, address: 'questions/' }, async (page) => {
  const element = new URL('/quorum-cluster.js', page.url());
  await openElsewhere(page, site(`<script type="module" src="${element}"></script>
    <quorum-cluster show="stage" at="3" play="no"></quorum-cluster><quorum-cluster poster theme="dark" title="Dark"></quorum-cluster>`));
  await page.locator('quorum-cluster').first().evaluate((one) => one.act('crash leader'));
  const [follows, fixed] = page.mainFrame().childFrames();
  await look(page, 'dark');
  await turn(page);
  await look(page, 'light', [follows]);
  await look(page, 'dark', [fixed]);
  assert.equal(await follows.locator('.member[data-role=crashed]').count(), 1);
});

pageTest('a plain frame of another origin follows where the browser passes the scheme on', { address: 'questions/', alone: true, soak: true }, async (page) => {
  await page.emulateMedia({ colorScheme: null });
  await openElsewhere(page, site([new URL('/?lesson=keys', page.url()), page.url()].map(frame).join('')));
  await look(page, 'dark');
  await turn(page);
  await look(page, 'light');
});

pageTest('the button offers the other theme after the site or the system has changed it', { soak: true, paused: true }, async (page) => {
  const offers = (where, name) => where.getByRole('button', { name, exact: true });
  await page.emulateMedia({ colorScheme: 'dark' });
  await offers(page, 'Light theme').waitFor();
  await page.emulateMedia({ colorScheme: 'light' });
  await offers(page, 'Dark theme').waitFor();

  await openBeside(page, site(frame('./?workbench&play=no')));
  const inside = page.frameLocator('iframe');
  await offers(inside, 'Light theme').waitFor();
  await turn(page);
  await offers(inside, 'Dark theme').waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem('quorum.theme')), null, 'nobody has chosen one');
  await offers(inside, 'Dark theme').click();
  await look(page, 'dark');
});

#!/usr/bin/env node
// Measures how soon the built page (dist/) does what somebody asks for while the run has more to do than the machine can:
// from a press of Pause until it is drawn, with 25 members and 1,000 requests a second at the highest speed, and with five
// members that only send heartbeats. Prints a JSON object for each; times are medians of five.

import { launch, open } from './browser.mjs';
import { serve } from './static-server.mjs';

const { url, server } = await serve();
const browser = await launch();

/** Milliseconds from a press of Pause until the button says Play and the browser has drawn it. */
const press = (page) => page.evaluate(() => new Promise((done) => {
  const button = () => document.querySelector('.play-button');
  const { outerHTML } = button();
  const began = performance.now();
  // As a task of its own, like a real press: it waits for whatever the page does.
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    button().click();
    const look = () => (button().outerHTML === outerHTML ? setTimeout(look) : requestAnimationFrame(() => done(performance.now() - began)));
    look();
  };
  port2.postMessage(null);
}));

async function measure(members, requests) {
  const page = await open(browser, `${url}?workbench`);
  await page.getByRole('button', { name: 'New cluster', exact: true }).click();
  await page.getByRole('textbox', { name: 'Members' }).fill(String(members));
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByLabel('Speed', { exact: true }).selectOption('12');
  await page.locator('.vitals[data-leader]').waitFor();
  if (requests > 0) {
    await page.locator('#network').click();
    await page.locator('.inspector').getByRole('button', { name: 'New client…' }).click();
    await page.getByLabel('requests per second').fill(String(requests));
    await page.locator('.inspector').getByRole('button', { name: 'Send continuously' }).click();
  }
  const times = [];
  for (let i = 0; i < 5; i++) {
    await page.waitForTimeout(2_000);
    times.push(Math.round(await press(page)));
    await page.locator('footer').getByRole('button', { name: 'Play', exact: true }).click();
  }
  await page.context().close();
  return times.sort((a, b) => a - b)[2];
}

try {
  const calm = await measure(5, 0);
  console.log(JSON.stringify({ name: 'five members', ms: calm }));
  const busy = await measure(25, 1_000);
  console.log(JSON.stringify({ name: '25 members, 1,000 requests a second', ms: busy, ratio: Math.round(busy / calm) }));
} finally {
  await browser.close();
  server.close();
}

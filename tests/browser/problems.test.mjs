// The requests that fail a browser test: see `problems` in scripts/browser.mjs.

import { tools } from '../../scripts/tools.mjs';
import { pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });
const options = { address: '?poster', look: () => {} };
const append = (page, tag, properties) => page.evaluate(([name, values]) => {
  document.body.append(Object.assign(document.createElement(name), values));
}, [tag, properties]);

pageTest('a frame that is removed while it loads is no problem', options, async (page) => {
  await page.route('**/slow.html', () => {});
  await Promise.all([page.waitForRequest('**/slow.html'), append(page, 'iframe', { src: 'slow.html' })]);
  await Promise.all([page.waitForEvent('requestfailed'), page.locator('iframe').evaluate((frame) => frame.remove())]);
  expect(page.problems).toEqual([]);
});

pageTest('a missing file or a network error is a problem', options, async (page) => {
  await page.route('**/broken.js', (route) => route.abort());
  for (const [tag, properties, problem] of [
    ['iframe', { src: 'missing.html' }, '404'],
    ['script', { src: 'missing.js' }, '404'],
    ['link', { rel: 'stylesheet', href: 'missing.css' }, /404|Refused to apply style/],
    ['script', { src: 'broken.js' }, 'request failed'],
  ]) {
    page.problems = [];
    await append(page, tag, properties);
    await expect.poll(() => page.problems.join()).toMatch(problem);
  }
  await page.close();
  page.problems = [];
});

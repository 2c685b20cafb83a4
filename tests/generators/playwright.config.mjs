// Playwright's settings for the tests in real site generators.

import browser from '../browser/playwright.config.mjs';

export default {
  ...browser,
  outputDir: '../../target/generators',
  // The tests of a generator share its build.
  workers: 1,
  timeout: 300_000,
  reporter: [['../browser/reporter.mjs'], ['list']],
};

// How Playwright runs the browser tests: whatever file they are in, one for each processor. A page that plays draws all the time, so more
// pages at once only add work.

export default {
  testDir: '.',
  testMatch: '*.test.mjs',
  outputDir: '../../target/browser',
  workers: '100%',
  fullyParallel: true,
  // This ends tests that hang, not those on slow machines.
  timeout: 900_000,
  reporter: [['./reporter.mjs'], ['list']],
};

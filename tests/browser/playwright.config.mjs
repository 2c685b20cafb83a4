// How Playwright runs the browser tests: whatever file they are in, one for each processor. A page that plays draws all the time, so more
// pages at once only add work.

export default {
  testDir: '.',
  testMatch: '*.test.mjs',
  outputDir: '../../target/browser',
  workers: '100%',
  fullyParallel: true,
  // Ends a test that hangs. Split a test that needs more than a third of this on two cores.
  timeout: 120_000,
  reporter: [['./reporter.mjs'], ['list']],
};

// Measures first visits for page-speed.mjs: from the navigation on, with the processor throttled to a quarter.

import { serve } from './static-server.mjs';

const TURNS = Number(process.env.QUORUM_TURNS ?? 5);
const laptop = { width: 1440, height: 900 };
const phone = { width: 390, height: 664 };
/** Bytes per second, and milliseconds until an answer begins. Slow 4G is that of Lighthouse. */
const networks = {
  'slow 4G': { downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8, latency: 150 },
  '4G': { downloadThroughput: 9_000_000 / 8, uploadThroughput: 1_500_000 / 8, latency: 60 },
};
/** What is waited for: a member on a stage, and the text of a lesson. */
const marks = { cluster: '.disc:not(#preview *)', text: '.lesson-text h1' };
/** The home page shows a static copy of the playground first, so this waits for the app's own button. */
const playgroundMarks = { cluster: 'body:not(:has(#first-frame)) #app [data-press=write-a]' };

/** In the page: notes when each of these elements is first drawn. `started` resolves with the cluster. */
function note(selectors) {
  const times = {};
  window.started = new Promise((done) => {
    new MutationObserver((_, observer) => {
      for (const [name, selector] of Object.entries(selectors)) {
        if (name in times || ![...document.querySelectorAll(selector)].some((one) => one.checkVisibility())) continue;
        times[name] = null;
        if (name === 'cluster') observer.disconnect();
        const kB = Math.round(performance.getEntries().reduce((sum, { encodedBodySize = 0 }) => sum + encodedBodySize, 0) / 1_000);
        requestAnimationFrame(() => setTimeout(() => {
          times[name] = Math.round(performance.now());
          if (name === 'cluster') setTimeout(() => done({ ...times, kB }));
        }));
      }
    }).observe(document, { subtree: true, childList: true, attributes: true });
  });
}

/** In the page: resolves with the time of the first contentful paint, in milliseconds. */
function firstPaint() {
  return new Promise((done) => {
    new PerformanceObserver((list) => {
      const [paint] = list.getEntriesByName('first-contentful-paint');
      if (paint) done(Math.round(paint.startTime));
    }).observe({ type: 'paint', buffered: true });
  });
}

/** One visit in a fresh profile: the milliseconds until each of the `marks`, and the kB that were loaded until the cluster. */
async function visit(browser, address, viewport, network, selectors = marks) {
  const context = await browser.newContext({ viewport });
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  if (network) {
    await cdp.send('Network.enable');
    await cdp.send('Network.emulateNetworkConditions', { offline: false, ...networks[network] });
  }
  await page.addInitScript(note, selectors);
  await page.goto(address, { waitUntil: 'commit' });
  // Not through Playwright: the page would have to read its 330 kB of script while it starts.
  const expression = `started.then(async (times) => ({ ...times, paint: await (${firstPaint})() }))`;
  const { result } = await cdp.send('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true });
  await context.close();
  return result.value;
}

const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

/**
 * Prints a line for each kind of visit to the page at `url`. `other`: the folder of a build to compare it with.
 * Only the English pages on a network are compared.
 */
export async function measureStart(browser, url, other, print) {
  const before = other && await serve(other);
  const gzipOnly = await serve();
  gzipOnly.server.prependListener('request', ({ headers }) => { headers['accept-encoding'] = 'gzip'; });
  const visits = [
    ['an empty page', 'data:text/html,<p class="disc">nothing', laptop],
    ['first picture', '', laptop],
    ...Object.keys(networks).flatMap((network) => [
      [`first picture on ${network}`, '', phone, network],
      [`the playground on ${network}`, '', phone, network, playgroundMarks],
      [`a lesson on ${network}`, '?lesson=leader-crashes', phone, network],
      [`a lesson in Portuguese on ${network}`, '?lesson=leader-crashes&lang=pt', phone, network],
      [`the workbench on ${network}`, '?workbench', laptop, network],
    ]),
    ['with gzip, the playground on slow 4G', gzipOnly.url, phone, 'slow 4G', playgroundMarks],
    ['with gzip, a lesson on slow 4G', `${gzipOnly.url}?lesson=leader-crashes`, phone, 'slow 4G'],
    ['with gzip, the workbench on slow 4G', `${gzipOnly.url}?workbench`, laptop, 'slow 4G'],
  ];
  for (const [name, address, ...how] of visits) {
    const [own, others] = [[], []];
    const compares = before && !address.startsWith(gzipOnly.url) && /^(the playground|a lesson|the workbench) on /.test(name);
    for (let turn = 0; turn < TURNS; turn++) {
      own.push(await visit(browser, new URL(address, url).href, ...how));
      if (compares) others.push(await visit(browser, new URL(address, before.url).href, ...how));
    }
    const sum = (runs) => ({
      ms: median(runs.map(({ cluster }) => cluster)),
      ...runs[0].text && { msToText: median(runs.map(({ text }) => text)) },
      msToFirstPaint: median(runs.map(({ paint }) => paint)),
      kB: runs[0].kB,
      runs: runs.map(({ cluster }) => cluster),
    });
    const ratio = compares && Math.round((100 * sum(own).ms) / sum(others).ms) / 100;
    print(`${name}, 4× throttled`, { ...sum(own), ...compares && { other: sum(others), ratio } });
  }
  gzipOnly.server.close();
  before?.server.close();
}

// Finds the tests that would fail on a slow machine, on any machine. There either side may be late:
//
// QUORUM_LATE=test: the test waits after all that it does, and the page goes on meanwhile.
// QUORUM_LATE=page: the page gets its frames, timers and files late, and the test goes on meanwhile.

const who = process.env.QUORUM_LATE;
if (![undefined, 'test', 'page'].includes(who)) throw new Error(`QUORUM_LATE=${who} is unknown: set it to test or to page.`);

/** By how many milliseconds. */
const late = { test: 1_500, frame: 200, file: 500 };

const wait = (ms) => new Promise((done) => { setTimeout(done, ms); });

/** The classes of Playwright that wait already. */
const waiting = new Set();
/** The lines of this test that have waited, each with the calls that led there. A loop waits only in its first round. */
const waited = new Set();

/** Has the test wait after each call of Playwright. */
export async function delayTest(page) {
  if (who !== 'test') return;
  waited.clear();
  Error.stackTraceLimit = 50;
  for (const object of [page, page.keyboard, page.mouse, page.touchscreen, page.locator('html')]) {
    const methods = Object.getPrototypeOf(object);
    if (waiting.has(methods)) continue;
    waiting.add(methods);
    for (const [name, { value: act }] of Object.entries(Object.getOwnPropertyDescriptors(methods))) {
      if (name.startsWith('_') || act?.constructor.name !== 'AsyncFunction') continue;
      methods[name] = async function (...args) {
        const result = await act.apply(this, args);
        const lines = new Error().stack.match(/tests\/browser\/(?!late|support).*/g)?.join();
        if (lines && !waited.has(lines)) {
          waited.add(lines);
          await wait(late.test);
        }
        return result;
      };
    }
  }
  await wait(late.test);
}

/** What runs first in each page, to make its frames and timers late. A timer without a time only waits for its turn. */
export const delayPage = who !== 'page' ? '' : `{
  const [timer, frame] = [setTimeout, requestAnimationFrame];
  window.setTimeout = (act, ms, ...more) => timer(act, ms > 0 ? ms + ${late.frame} : ms, ...more);
  window.requestAnimationFrame = (act) => timer(() => frame(act), ${late.frame});
  window.cancelAnimationFrame = (id) => clearTimeout(id);
}`;

/** Has a server answer late. */
export function delayFiles(server) {
  if (who !== 'page') return;
  const [answer] = server.listeners('request');
  server.removeListener('request', answer).on('request', (...args) => wait(late.file).then(() => answer(...args)));
}

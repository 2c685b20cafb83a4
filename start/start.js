// The script of index.html: makes the home page work, and loads the Wasm module. PROGRAM has the
// URLs of its files: scripts/program.mjs fills it in.

import { chunksFor, filesOf } from './chunks.js';
import { handleStaticButtons } from './early-press.js';
import { failed } from './failed.js';
import { fitFirstFrame } from './first-frame.js';
import { followHost } from './follow.js';
import { coverApp, handOver } from './handover.js';
import { nameFiles } from './links.js';
import { handleMenu } from './menu.js';
import { showPoster } from './poster.js';
import { showPreview } from './preview.js';
import { hasRun, hasScenario } from './route.js';
import { handleSearch } from './search/open.js';
import { keepVisitSettings } from './visit.js';
import { show } from './welcome.js';
import { say } from './words.js';

followHost();
const site = location.href.split(/[?#]/)[0].replace(/[^/]*$/, '');
nameFiles(site);
keepVisitSettings(site);

const { script, style } = PROGRAM;
/** `home`, `alone`, or undefined for any other page: see start/head.js. */
const { playground, opens: route = 'home' } = document.documentElement.dataset;
const firstChunks = () => chunksFor(PROGRAM, { route, language: document.documentElement.lang, search: location.search, hash: location.hash });
const files = (chunks) => filesOf(PROGRAM, chunks).map((name) => [PROGRAM.files[name].address, 'fetch']);

/**
 * Requests files of the app, at once (`rel` is `preload`) or when the browser is idle (`prefetch`). Returns the
 * `<link>` elements.
 */
function load(rel, ...wanted) {
  // A page that is a single file contains them.
  if (script.startsWith('data:')) return [];
  return wanted.map(([href, as]) => (
    document.head.appendChild(Object.assign(document.createElement('link'), { rel, href, as, crossOrigin: 'anonymous' }))
  ));
}

/** Loads the app's style sheet, once. */
let sheet;
const dress = () => sheet ??= new Promise((onload, reject) => {
  const onerror = () => reject(new TypeError(style));
  document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: style, crossOrigin: 'anonymous', onload, onerror }));
});

/** Calls `then` after the next frame is drawn. A hidden page draws none. */
const seen = (then) => (document.hidden ? setTimeout(then) : requestAnimationFrame(() => setTimeout(then)));

/** Resolves when something is on the screen, or when the page is hidden. */
const painted = () => new Promise((done) => {
  const isText = ({ name }) => name === 'first-contentful-paint';
  new PerformanceObserver((list) => list.getEntries().some(isText) && done()).observe({ type: 'paint', buffered: true });
  setTimeout(done, document.hidden ? 0 : 1_000);
});

/** Whether this page took long to come. Its end may still be on its way. */
function isFar() {
  const [timing] = performance.getEntriesByType('navigation');
  return (timing?.responseEnd || performance.now()) - timing?.requestStart > 50;
}

/** When the page is stored for offline use, in milliseconds after the start: by then nothing else has to be loaded. */
const keepsAfter = 10_000;
/** How long the start waits for the preview, in milliseconds. The service worker may have all else. */
const previewTimeout = 3_000;
const open = async () => {
  const line = document.getElementById('loading');
  line.hidden = false;
  const chunks = firstChunks();
  try {
    if (!CSS.supports('width: 1cqw')) throw new Error(say('old'));
    // The preview is requested first: on one connection, a request after the Wasm module waits for much of that download.
    const preview = playground ? Promise.resolve() : showPreview(dress());
    // The module also waits until the preview shows, unless the server is far: its connection would be idle for half a second.
    // A code block's iframe is hidden until it has started, so it may never paint.
    const shown = Promise.race([preview.then(hasScenario(location) ? undefined : painted), new Promise((done) => setTimeout(done, previewTimeout))]);
    if (!isFar()) await shown;
    load('preload', [script, 'script'], ...files([]));
    await shown;
    // The first module keeps the connection busy until now. More downloads would take bandwidth from the preview.
    load('preload', ...files(chunks).slice(1));
    const [program] = await Promise.all([import(script), dress()]);
    const takenOver = new Promise((done) => addEventListener('quorum-ready', () => done(handOver()), { once: true }));
    await Promise.all([program.open(PROGRAM, firstChunks), takenOver]);
  } catch (error) {
    // The Wasm module has loaded, but the app has crashed. start/crash.js reports that.
    if (error instanceof WebAssembly.RuntimeError) throw error;
    document.documentElement.dataset.failed = '';
    failed(error);
    // The first frame stays, and is the main landmark.
    if (playground) line.removeAttribute('role');
    return;
  }
  seen(() => {
    line.remove();
    delete document.documentElement.dataset.previewed;
  });
  if (playground === 'home' && !navigator.connection?.saveData) load('prefetch', ...files([...chunks, 'lesson']).slice(files(chunks).length));
  // An embedding page decides for itself. Local files and insecure origins have no service workers.
  if (self !== parent || !navigator.serviceWorker || navigator.connection?.saveData) return;
  setTimeout(() => navigator.serviceWorker.register('./offline.js').catch(() => {}), keepsAfter);
};
handleStaticButtons();
handleMenu();
handleSearch(site, location.href.split(/[?#]/)[0]);
// The app renders its own top bar, with the same ids.
if (playground !== 'home') document.getElementById('welcome-bar').remove();
// From `./#r=…`, a link to `./#course` would only change the fragment. An empty query makes it load the home page.
addEventListener('click', ({ target }) => {
  if (!location.search && target.closest('#app a[href$="#course"]')) history.replaceState(history.state, '', `?${location.hash}`);
});
const firstFrame = document.getElementById('first-frame');
// The same query as TEXT_COLUMN_QUERY in src/ui/app/preferences.rs. The first frame doesn't have that layout.
const isTextColumn = playground === 'alone' && matchMedia('(35em <= width <= 47.5em)').matches;
if (!playground || isTextColumn || hasRun(location.hash) || hasScenario(location) || /[?&](paper|view=(logs|states|sequence|quorum))\b/.test(location.search)) firstFrame.remove();
else coverApp(firstFrame);
fitFirstFrame(firstFrame);
// Without a preview, the loading text shows. A blank page would also keep `painted` waiting.
if (playground === 'alone' && !firstFrame.isConnected) document.getElementById('preview').remove();
// The playground is visible before the course below it is laid out.
if (playground === 'home') seen(show);
const wishes = new URLSearchParams(location.search);
if (wishes.has('poster')) showPoster(wishes, open);
else open();

// Finds out why the app can't load, and tells the site's author what to change.

/** The time for which a loaded iframe may stay silent, in milliseconds. Its first message can arrive after its `load` event. */
const SILENCE_MS = 1_500;
/** The time after a failed request in which the browser reports a policy violation, in milliseconds. */
const VIOLATION_MS = 100;
const FROM_DISK = 'The page was opened from disk, where browsers block Quorum. Serve the site over HTTP, for example with python3 -m http.server.';

/**
 * Calls `onBlocked` with the advice whenever the page's Content Security Policy blocks a URL for which `isOurs` holds.
 * @param {(url: string, directive: string) => boolean} isOurs
 * @param {(advice: string) => void} onBlocked
 * @param {AbortSignal} signal
 */
function watchPolicy(isOurs, onBlocked, signal) {
  document.addEventListener('securitypolicyviolation', ({ blockedURI, effectiveDirective, disposition }) => {
    const directive = effectiveDirective.replace(/-elem$/, '');
    if (disposition !== 'enforce' || !isOurs(blockedURI, directive)) return;
    onBlocked(`The page's Content Security Policy blocks ${blockedURI.replace(/[?#].*/, '')}. Allow that in its ${directive} directive.`);
  }, { signal });
}

/** @type {string | undefined} */
let blockedElement;

/**
 * Starts to watch for a policy that blocks the element's script. Call it before that is requested.
 * @param {string | undefined} url The script's URL, which a module doesn't know.
 */
export function watchElementScript(url) {
  const isOurs = (/** @type {string} */ blocked) => blocked.endsWith('/quorum-cluster.js') || blocked === new URL(url ?? location.href).origin;
  watchPolicy(isOurs, (advice) => { blockedElement = advice; }, new AbortController().signal);
}

/**
 * Returns the reason why quorum-cluster.js has failed to load.
 * @param {string | undefined} url The script's URL, if it is known.
 */
export async function explainMissingElement(url) {
  await new Promise((resolve) => setTimeout(resolve, VIOLATION_MS));
  if (blockedElement) return blockedElement;
  if ((url ?? location.href).startsWith('file:')) return FROM_DISK;
  const isCrossOrigin = url !== undefined && new URL(url).origin !== self.origin;
  return `${url ?? 'quorum-cluster.js'} could not be loaded. Link to quorum-blocks.js in Quorum's folder, and don't let the site generator copy or inline it.`
    + (isCrossOrigin ? ' On another origin, that folder also needs the header Access-Control-Allow-Origin.' : '');
}

/**
 * Returns the reason why the page at `url` isn't the running app.
 * @param {string} url
 */
async function explainSilence(url) {
  if (url.startsWith('file:')) return FROM_DISK;
  const response = await fetch(url).catch(() => undefined);
  const type = response?.headers.get('content-type') ?? 'no content type';
  const policy = ['Content-Security-Policy', 'X-Frame-Options'].find((name) => response?.headers.has(name));
  if (response?.ok && type.includes('html') && policy) return `${url} doesn't start. Its server sends a ${policy} header: remove that for Quorum's folder.`;
  let answer = '';
  if (response) answer = ` It answers with ${response.ok ? type.replace(/.*html.*/, 'another page') : `status ${response.status}`}.`;
  return `${url} doesn't serve the app.${answer} Put Quorum's folder on a server that sends its index.html as HTML for this URL, and allows it in an iframe.`;
}

/**
 * Calls `onFailure` if an embed's iframe is blocked or doesn't hold the app. The app reports its own failures as `error` events.
 * @param {HTMLElement} embed A `<quorum-cluster>` in the document.
 * @param {(reason: string) => void} onFailure
 * @param {AbortSignal} signal
 */
export function watchStart(embed, onFailure, signal) {
  const frame = () => embed.shadowRoot?.querySelector('iframe');
  const page = () => frame()?.src.replace(/[?#].*/, '') ?? '';
  let isSettled = false;
  watchPolicy((blocked, directive) => directive === 'frame-src' && page().startsWith(blocked.replace(/[?#].*/, '')), (advice) => {
    isSettled = true;
    onFailure(advice);
  }, signal);
  addEventListener('message', ({ source, data }) => { isSettled ||= source === frame()?.contentWindow && Boolean(data?.quorum); }, { signal });
  // An app of the same origin sends no message until it is ready, but start/head.js has marked it.
  const isSilent = () => !isSettled && !signal.aborted && !frame()?.contentDocument?.documentElement?.hasAttribute('data-framed');
  const check = async () => {
    const reason = isSilent() && await explainSilence(page());
    if (reason && isSilent()) onFailure(reason);
  };
  embed.shadowRoot?.addEventListener('load', () => setTimeout(check, SILENCE_MS), { capture: true, signal });
}

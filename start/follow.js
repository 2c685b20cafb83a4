// Gives an iframe the colour scheme of its host page, unless its URL names a theme.
//
// Today's Chromium and Firefox pass the scheme of an `<iframe>` on as `prefers-color-scheme`. Safari does not, and some sites give
// their frames none.

import { schemeOf, watchScheme } from './scheme.js';
import { joinSlides } from './slides.js';

const root = document.documentElement;

/** Notifies the app, whose button names the other theme: see `src/ui/app/preferences.rs`. */
const announce = () => dispatchEvent(new Event('quorum-theme'));

function take(scheme) {
  if (scheme === 'light' || scheme === 'dark') root.dataset.theme = scheme;
  else delete root.dataset.theme;
  announce();
}

/** Follows the page around this one, if there is any. */
export function followHost() {
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', announce);
  if (self === parent) return;
  const wishes = new URLSearchParams(location.search);
  joinSlides(wishes.get('host'));
  const follows = !/^(light|dark)$/.test(wishes.get('theme'));
  // A page of another origin cannot be looked at, so it sends its scheme.
  addEventListener('message', (event) => {
    const { source, origin, data } = event;
    if (source !== parent || data?.quorum !== 1 || !('scheme' in data)) return;
    // The app must not treat this message as a call.
    event.stopImmediatePropagation();
    if (follows && (wishes.get('host') ?? origin) === origin) take(data.scheme);
  });
  const frame = follows && frameElement;
  if (!frame) return;
  let stop;
  const watch = () => { stop = watchScheme(frame, take); };
  take(schemeOf(frame));
  watch();
  // The page around this one would keep it in memory.
  addEventListener('pagehide', () => stop());
  addEventListener('pageshow', ({ persisted }) => persisted && watch());
}

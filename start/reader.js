// The script of a page with the words of a lesson.

import './bar.js';

// A user who scrolls is reading, so there is time to prefetch the Wasm module. Prefetching earlier would delay a user who starts the
// cluster at once: the browser discards a partial download, and the next page waits behind the bytes already sent.
addEventListener('scroll', () => document.head.append(document.getElementById('ahead').content), { once: true });

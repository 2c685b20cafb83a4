// The script of a page with the words of a lesson.

import './bar.js';

// Whoever scrolls is reading, so there is time to load the program. Whoever starts the cluster at once would lose by that: the
// browser drops a file that is half loaded, and the next page waits behind what the server has sent of it.
addEventListener('scroll', () => document.head.append(document.getElementById('ahead').content), { once: true });

// Looks at a lesson as a person would, and says what they would miss. Runs in the page.

/** What cannot be seen or read in the page as it is now: a sentence for each fault. `stands`: whether nothing moves. */
export async function look(stands) {
  // Messages that the words speak of fly a little before they rest. A busy browser lets them arrive, and the program puts them back.
  const fly = () => [...document.querySelectorAll('.flight[data-spoken=itself] > :first-child')].some((one) => one.getAnimations().length > 0);
  while (fly()) await new Promise((done) => { requestAnimationFrame(done); });

  const faults = new Set();
  const told = (one) => one.textContent.trim().replace(/\s+/g, ' ').slice(0, 50);
  const page = document.querySelector('.page');

  /** Whether an element is drawn at all, and not only for screen readers. */
  const isDrawn = (one) => {
    for (let up = one; up && up !== page; up = up.parentElement) if (getComputedStyle(up).clipPath !== 'none') return false;
    return one.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  };

  /** Why nobody sees this point of an element: it is outside of something that clips it, or below something else. */
  function hides(one, x, y) {
    for (let up = one; up && up !== page.parentElement; up = up.parentElement) {
      const { overflow, display } = getComputedStyle(up);
      if ((overflow === 'visible' || display === 'contents') && up !== page) continue;
      const { left, right, top, bottom } = up.getBoundingClientRect();
      if (x < left || x > right || y < top || y > bottom) return `outside of ${up.className || up.tagName}`;
    }
    const there = document.elementFromPoint(x, y);
    if (!there) return 'outside of the window';
    // A card on the stage covers part of it until it is closed.
    if (one.closest('.stage > svg') && there.closest('.card-place')) return null;
    // Parts of the same thing may cover each other.
    const thing = one.closest('.member, .worker, .api-server, .shop-card, .speed-menu') ?? one;
    const isOwnText = thing.matches('.member') && thing.nextElementSibling.contains(there);
    return thing.contains(there) || there.contains(one) || isOwnText ? null : `below ${there.className?.baseVal ?? there.className} “${told(there)}”`;
  }

  const middle = ({ left, right, top, bottom }) => [(left + right) / 2, (top + bottom) / 2];

  /** The same after scrolling to it, as a person can. */
  function hidesForGood(one, place) {
    const why = hides(one, ...middle(place()));
    if (!why) return null;
    const scrolled = [];
    for (let up = one.parentElement; up; up = up.parentElement) {
      const { overflowX, overflowY } = getComputedStyle(up);
      if (![overflowX, overflowY].some((way) => ['auto', 'scroll'].includes(way))) continue;
      scrolled.push([up, up.scrollLeft, up.scrollTop]);
      const [x, y] = middle(place());
      // A table keeps its first row and its first column in sight.
      const { left, top, width, height } = up.getBoundingClientRect();
      up.scrollBy(x - left - 0.7 * width, y - top - 0.7 * height);
    }
    const still = scrolled.length ? hides(one, ...middle(place())) : why;
    for (const [up, left, top] of scrolled) up.scrollTo(left, top);
    return still;
  }

  // Every sentence can be read.
  const texts = document.createTreeWalker(page, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text; text = texts.nextNode()) {
    const one = text.parentElement;
    // The picture names only what there is room for, and *Why?* tells what a line of the form leaves out.
    if (!text.data.trim() || one.closest('svg, .flights, .cell, .requests, select, textarea') || !isDrawn(one)) continue;
    const range = document.createRange();
    range.selectNodeContents(text);
    const lines = () => [...range.getClientRects()].filter(({ width, height }) => width > 1 && height > 1);
    const count = lines().length;
    for (const line of new Set(count ? [0, count - 1] : [])) {
      const why = hidesForGood(one, () => lines()[line]);
      if (why) faults.add(`cannot be read: “${told(one)}” is ${why}`);
    }
  }

  // What the words speak of is in sight.
  const shown = {
    members: '.stage .member[data-spoken=true] .disc, .logs-view .member[data-spoken=true], .states .chip-highlight',
    link: '.link.spoken',
    messages: '.flight[data-spoken=itself] .frame',
    entry: '.cell.asked',
    part: '.logs-view, .figure-view, tr[data-spoken=true], .write[data-spoken=true], .lesson-table[data-spoken=true] :is(.matrix, .futures, .milestones), .shop .tag, .shop-card[data-spoken=true] rect',
  };
  for (const word of document.querySelectorAll('.lesson-text .spoken')) {
    const means = [...document.querySelectorAll(shown[word.dataset.of])].filter(isDrawn);
    if (isDrawn(word) && !means.length) faults.add(`nothing shows what “${told(word)}” means`);
  }
  const rings = [...document.querySelectorAll(Object.values(shown).join())].filter(isDrawn);
  for (const ring of rings) {
    // A frame around all rows can be larger than their place.
    if (ring.matches('.matrix')) continue;
    // The tools of a task are scrolled to, and so are the other rows if the words speak of several.
    const isFurther = ring.closest('.lesson-text') || (ring.matches('tr') && ring !== document.querySelector('tr[data-spoken=true]'));
    const place = () => ring.getBoundingClientRect();
    const why = isFurther ? hidesForGood(ring, place) : hides(ring, ...middle(place()));
    if (why && !ring.matches('.frame')) faults.add(`the words speak of ${ring.className?.baseVal ?? ring.className} “${told(ring)}”, which is ${why}`);
  }

  // As many members have stored an entry as the words say: that with a ring, or else the last one. What stands before a
  // question that has been answered is about an earlier moment.
  const numbers = ['the leader sends the write', 'two', 'three', 'four', 'five'];
  const claim = [...document.querySelectorAll('.lesson-text p')].filter((one) => isDrawn(one) && !one.closest('.choice, [data-asks]:not([data-asks=open])'))
    .map((one) => /(The leader sends the write)|([Tt]wo|[Tt]hree|[Ff]our|[Ff]ive)( of \w+)? have persisted/.exec(one.textContent)).find(Boolean);
  const column = [...document.querySelectorAll('.logrow:not(.head)')].map((row) => row.querySelector('.cell.asked') ?? row.querySelector('.cell:last-child'));
  if (claim && column.length) {
    const said = numbers.indexOf((claim[1] ?? claim[2]).toLowerCase()) + 1;
    const index = document.querySelector('.cell.asked')?.dataset.index;
    const stored = column.filter((cell) => ['stored', 'committed'].includes(cell?.dataset.state) && (!index || cell.dataset.index === index)).length;
    if (stored !== said) faults.add(`“${claim[0]}”, and the log shows ${stored}`);
  }

  // The members, and the last entries of the log that fit.
  // The futures of a write have the place of the ring, and on a phone so have its milestones.
  for (const disc of document.querySelectorAll('.page:not(.with-futures) .stage .member .disc')) {
    if (page.matches('.with-milestones') && innerWidth < 600) continue;
    const why = hides(disc, ...middle(disc.getBoundingClientRect()));
    if (why && !/flight|client|wall|member/.test(why)) faults.add(`member ${told(disc.closest('.member'))} is ${why}`);
  }
  if (stands) {
    // While messages stand still, their labels lie neither on each other nor on a member or its name.
    const box = (one) => ({ name: told(one) || one.getAttribute('class'), area: one.getBoundingClientRect() });
    const labels = [...document.querySelectorAll('.flight > svg.label')].filter(isDrawn)
      .map((label) => ({ ...box(label.querySelector('rect:last-of-type')), name: told(label) }));
    const others = [...document.querySelectorAll('.stage :is(.member .disc, .member-text .name)')].map(box);
    const meet = ({ area: a }, { area: b }) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;
    labels.forEach((label, i) => {
      for (const other of [...labels.slice(i + 1), ...others]) if (meet(label, other)) faults.add(`the label “${label.name}” lies on “${other.name}”`);
    });
  }
  // What a member knows: all circles are whole, and the message covers none of them, and no name.
  const mail = document.querySelector('.mail')?.getBoundingClientRect();
  for (const one of [...document.querySelectorAll('.knows li :is(.disc, p > *)')].filter(isDrawn)) {
    const [area, all] = [one.getBoundingClientRect(), one.closest('.knows').getBoundingClientRect()];
    // The corners of the box around a circle are empty.
    const edge = one.matches('.disc') ? 0.15 * area.width : 1;
    const name = `“${told(one.closest('li'))}”`;
    if (area.left + edge < mail.right && mail.left < area.right - edge && area.top + edge < mail.bottom && mail.top < area.bottom - edge) {
      faults.add(`the message lies on ${name}`);
    }
    if (area.left < all.left - 1 || area.right > all.right + 1 || area.top < all.top - 1 || area.bottom > all.bottom + 1) faults.add(`${name} is cut off`);
  }
  const scroller = document.querySelector('.scroller');
  const last = [...scroller?.querySelectorAll('.index') ?? []].at(-1);
  if (last && isDrawn(last)) {
    const [inner, outer] = [last.getBoundingClientRect(), scroller.getBoundingClientRect()];
    // An entry that the words speak of comes first, if there is no room for all from it on.
    const [spoken, names] = ['.cell.asked', '[role=rowheader]'].map((part) => scroller.querySelector(part)?.getBoundingClientRect());
    const fits = !spoken || inner.right - spoken.left <= outer.right - names.right;
    if (fits && (inner.right > outer.right + 4 || inner.left < outer.left)) faults.add(`entry ${told(last)} is beside the log, at ${Math.round(inner.left - outer.left)} of ${Math.round(outer.width)}`);
  }

  // All answers are in sight, or it can be seen that there are more.
  const answers = [...document.querySelectorAll('.choices > button.choice')];
  if (answers.length) {
    const edge = document.querySelector('.lesson-text').getBoundingClientRect().bottom;
    const lowest = Math.max(...answers.map((answer) => answer.getBoundingClientRect().bottom)) - edge;
    const button = told(document.querySelector('#lesson-next'));
    const isNamed = /Answers|Respostas/.test(button);
    // A few pixels of the edge of an answer do not matter.
    if (isNamed ? lowest < 0 : lowest > 6) faults.add(`the last answer ends ${Math.round(lowest)} px below the edge, and the button says “${button}”`);
  }
  const excess = document.documentElement.scrollWidth - innerWidth;
  if (excess > 0) faults.add(`${excess} px too wide`);
  return [...faults];
}

/** Lists what a student needs now and would have to scroll to: answers, goals, controls, and the beginning of any feedback. */
export function outOfView() {
  const faults = [];
  const all = (selector) => [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility());
  /** Checks an element from its top down to `most` pixels, against the window and everything that clips it. */
  const check = (one, most = Infinity) => {
    const { top, height, left, right } = one.getBoundingClientRect();
    const bottom = top + Math.min(height, most);
    let hidden = Math.max(-top, bottom - innerHeight);
    for (let up = one.parentElement; up !== document.body; up = up.parentElement) {
      if (getComputedStyle(up).overflow === 'visible') continue;
      const area = up.getBoundingClientRect();
      hidden = Math.max(hidden, area.top - top, bottom - area.bottom, area.left - left, right - area.right);
    }
    if (hidden > 2) faults.push(`${Math.round(hidden)} px of ${one.id || one.className || one.tagName} “${one.textContent.trim().slice(0, 30)}” are out of view`);
  };
  for (const one of all('button.choice, .goal, .write :is(input, textarea, select, .btn, .requests, .screen)')) check(one);
  const twoLines = 40;
  for (const one of all('.choice-reply, .seen, .goes-on, .known')) check(one, twoLines);
  for (const one of all('[data-testid=hint] > p:last-of-type')) check(one, 1.5 * twoLines);

  const screen = document.querySelector('.about-console .screen');
  const lines = screen && Math.floor(screen.clientHeight / parseFloat(getComputedStyle(screen).lineHeight));
  if (screen && lines < (innerWidth < 600 ? 8 : 16)) faults.push(`the console shows only ${lines} lines`);
  return faults;
}

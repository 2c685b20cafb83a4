// Gives the page to the program, which first does what was pressed in the preview. It does so with its own buttons, so progress,
// marks and events are what they would have been.

const app = document.getElementById('app');
const find = (selector) => app.querySelector(selector);

/** What the program has yet to do, in order: selectors of its buttons, and keys. A selector that finds nothing is passed over. */
export const presses = [];

/** Resolves as soon as `holds` does, or after so many looks, 20 ms apart. */
async function until(holds, looks = Infinity) {
  while (!holds() && looks-- > 0) await new Promise((done) => setTimeout(done, 20));
}

/** Resolves in the moment in which the program has drawn its page, with the lesson if there is one. */
const drawn = () => new Promise((done) => {
  new MutationObserver((_, observer) => {
    if (find('.lesson-text > .dim:only-child')) return;
    observer.disconnect();
    done();
  }).observe(app, { childList: true, subtree: true });
});

/** Each press of a button changes this. */
const shown = () => find('.lesson-text')?.textContent + find('.lesson-foot')?.textContent;

/**
 * Notes keys from now on. Resolves when the program has done all `presses` behind the preview in `element`, and has the focus.
 * `leave` takes the preview away. Its elements name their likes in the program by `data-is`.
 */
export async function handOver(element, leave) {
  const wishes = () => new URLSearchParams(location.search);
  const lesson = wishes().get('lesson');
  const end = new AbortController();
  const on = (kinds, act) => kinds.split(' ').forEach((kind) => addEventListener(kind, act, { signal: end.signal }));
  let [isHeard, isDown, release] = [self === parent, false];

  // A button must not go away between press and release. The click comes a moment after that.
  const hold = (ms) => {
    isDown = true;
    clearTimeout(release);
    release = setTimeout(() => { isDown = false; }, ms);
  };
  const isOnButton = ({ target }) => element.contains(target.closest?.('button') ?? null);
  on('pointerdown', (event) => isOnButton(event) && hold(5_000));
  on('pointerup pointercancel keyup', ({ key = ' ' }) => isDown && key === ' ' && hold(100));
  on('keydown', (event) => {
    const { key, shiftKey, ctrlKey, metaKey, altKey, isTrusted } = event;
    if (!isTrusted || !/^(.|Arrow.*)$/.test(key) || ctrlKey || metaKey || altKey) return;
    // The program may be listening already.
    event.stopImmediatePropagation();
    if (key === ' ' && isOnButton(event)) hold(5_000);
    else presses.push({ key, shiftKey });
  });
  // The program must not take the focus from the preview.
  on('focusin', ({ target }) => { app.inert ||= element.contains(target); });
  on('message', ({ source, data }) => { isHeard ||= source === parent && data?.method; });

  await drawn();
  while (presses.length > 0 || isDown) {
    const press = presses.shift();
    if (!press) await until(() => !isDown);
    else if (press.key) document.body.dispatchEvent(new KeyboardEvent('keydown', { ...press, bubbles: true, cancelable: true }));
    else {
      // An embedding page is told nothing before its first call. Most never call; one that marks the answers does.
      await until(() => isHeard, wishes().get('alone') === 'marked' ? 500 : 25);
      isHeard = true;
      // It may have asked for another lesson.
      const [button, before] = [wishes().get('lesson') === lesson && find(press), shown()];
      if (!button) continue;
      button.click();
      await until(() => shown() !== before, 50);
    }
  }
  end.abort();
  const focused = document.activeElement?.dataset.is;
  const [text, read] = [find('.lesson-text'), element.querySelector('.lesson-text')?.scrollTop];
  app.inert = false;
  leave();
  if (text && read) text.scrollTop = read;
  if (!focused) return;
  const focus = () => (find(focused) ?? find('#lesson-next'))?.focus({ preventScroll: true });
  focus();
  // Once more, since a poster gives the focus to Next.
  if (wishes().has('poster')) setTimeout(focus);
}

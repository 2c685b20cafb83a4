// A clock for a page that only a script advances, so that a recording does not depend on the speed of the machine.
// Playwright's own clock does not stop CSS transitions or Web Animations.

/**
 * In the page: stops `performance.now`, `setTimeout` and all animations. Afterwards, `window.advance(ms)` runs the timers that
 * fall due and moves the animations on. Timers that are already pending still fire in real time.
 */
export function stopClock() {
  let now = Math.ceil(performance.now());
  performance.now = () => now;

  /** @type {Map<number, { due: number, callback: () => void }>} */
  const timers = new Map();
  const { clearTimeout: clearRealTimeout } = window;
  // Far above the ids of the real timers.
  let lastId = 1_000_000;
  window.setTimeout = (callback, ms = 0) => {
    // With no minimum delay, a timer that sets itself again would keep the clock from advancing.
    timers.set(++lastId, { due: now + Math.max(1, ms), callback });
    return lastId;
  };
  window.clearTimeout = (id) => timers.delete(id) || clearRealTimeout(id);

  /** @type {WeakMap<Animation, number>} */
  const startTimes = new WeakMap();
  // The app starts its animations at times of `performance.now`.
  Object.defineProperty(Animation.prototype, 'startTime', {
    get() { return startTimes.get(this) ?? null; },
    set(time) { startTimes.set(this, time); },
  });
  const seekAnimations = () => {
    for (const animation of document.getAnimations()) {
      animation.startTime ??= now;
      animation.pause();
      animation.currentTime = now - animation.startTime;
    }
  };

  /** Resolves in a new task, after the app has rendered in its microtasks. */
  const nextTask = () => new Promise((done) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = done;
    port2.postMessage(null);
  });

  /** @param {number} ms */
  window.advance = async (ms) => {
    const end = now + ms;
    for (;;) {
      await nextTask();
      seekAnimations();
      const [id, timer] = [...timers].sort(([, a], [, b]) => a.due - b.due)[0] ?? [];
      if (!timer || timer.due > end) break;
      timers.delete(id);
      now = timer.due;
      timer.callback();
    }
    now = end;
    seekAnimations();
  };
}

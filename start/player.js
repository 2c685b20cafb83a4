// Plays what happened in a run over a picture of its members: rows, each with the milliseconds after which it happens,
// and messages that fly from one member to another.

/** How long a step of the clock is, in milliseconds. */
const step = 50;

/**
 * A player for an SVG picture. `act` gets each row when its time has come, `over` is called at the end of what was opened,
 * and while `stands()` is true nothing moves. `pace`: how many milliseconds of the rows pass per millisecond. `passes` hears
 * how much time has passed.
 */
export function player(picture, { act, over, stands, pace = 1, passes = () => {} }) {
  const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const flights = new Set();
  let [rows, now, end, next, stood] = [[], 0, Infinity, 0, false];

  /** Plays rows from a moment on, up to another one. */
  const open = (others, from, to) => {
    [rows, now, end] = [others, from, to];
    next = rows.findIndex(({ ms }) => ms >= from);
    if (next < 0) next = rows.length;
  };
  /** Sends something along a line: `inside` is its SVG, and `ms` its time on the way. Calls `lands` at the end. */
  const fly = (from, to, { inside, kind = '', ms = 800, lands = () => {} }) => {
    if (isCalm) return lands();
    const flight = document.createElementNS(picture.namespaceURI, 'g');
    flight.innerHTML = inside;
    flight.setAttribute('class', `flight ${kind}`);
    picture.append(flight);
    const at = ([x, y]) => `${x}px ${y}px`;
    const way = flight.animate({ translate: [at(from), at(to)] }, { duration: ms / pace });
    flights.add(way);
    way.onfinish = () => {
      flight.remove();
      flights.delete(way);
      lands();
    };
    return flight;
  };
  /** Removes all that is on its way. */
  const clear = () => {
    flights.forEach((way) => way.cancel());
    flights.clear();
    picture.querySelectorAll('.flight').forEach((flight) => flight.remove());
  };
  const clock = setInterval(() => {
    if (!picture.isConnected) return clearInterval(clock);
    const isStill = document.hidden || stands();
    if (isStill !== stood) flights.forEach((way) => (isStill ? way.pause() : way.play()));
    stood = isStill;
    if (isStill) return;
    now += step * pace;
    while (rows[next]?.ms <= now && rows[next].ms < end) act(rows[next++]);
    passes(now);
    if (now >= end) over();
  }, step);
  return { open, fly, clear };
}

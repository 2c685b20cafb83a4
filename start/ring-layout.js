// Looks up the geometry of the ring before the app has loaded. src/ui/prerender/stage_placeholder.rs writes the tables.

/** @typedef {{ widths: number[], heights: number[], rings: number[][][] }} LayoutTable */

/**
 * Returns the y of the ring's centre, its two semi-axes and the radius of a member, by bilinear interpolation.
 * @param {LayoutTable} table
 * @param {number} width
 * @param {number} height
 * @returns {number[]}
 */
export function ringAt({ widths, heights, rings }, width, height) {
  /** @type {(samples: number[], size: number) => number[][]} The indexes of the two nearest samples, each with its weight. */
  const weigh = (samples, size) => {
    const i = Math.max(0, samples.slice(0, -1).findLastIndex((sample) => sample <= size));
    const fraction = (size - samples[i]) / (samples[i + 1] - samples[i]);
    return [[i, 1 - fraction], [i + 1, fraction]];
  };
  /** @type {(i: number, j: number, k: number) => number} The table holds differences. */
  const valueAt = (i, j, k) => rings[i].slice(0, j + 1).reduce((sum, differences) => sum + differences[k], 0);
  return [0, 1, 2, 3].map((k) => {
    const terms = weigh(widths, width).flatMap(([i, a]) => weigh(heights, height).map(([j, b]) => a * b * valueAt(i, j, k)));
    return terms.reduce((sum, term) => sum + term);
  });
}

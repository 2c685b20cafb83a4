// Orders the functions of a Wasm module so that similar ones are adjacent. gzip only finds repetitions within 32 kB, and
// Brotli encodes near ones with fewer bits.

/** The length of the byte sequences by which functions are compared. */
const NGRAM_BYTES = 5;
/** The amount of preceding code that the next function should resemble. */
const WINDOW_BYTES = 24_000;
const CODE_SECTION = 10;

/**
 * Returns the bodies of the functions that a module defines.
 * @param {Buffer} module
 * @returns {Buffer[]}
 */
function functionBodies(module) {
  let offset = 8;
  const readLeb128 = () => {
    let [value, shift] = [0, 0];
    do value += (module[offset] & 127) << (7 * shift++); while (module[offset++] & 128);
    return value;
  };
  while (offset < module.length) {
    const [section, size] = [module[offset++], readLeb128()];
    if (section === CODE_SECTION) {
      return Array.from({ length: readLeb128() }, () => {
        const length = readLeb128();
        return module.subarray(offset, offset += length);
      });
    }
    offset += size;
  }
  return [];
}

/**
 * Returns the indexes of `bodies` in a greedy order: each shares the most n-grams, for its size, with the window before it.
 * @param {Buffer[]} bodies
 * @returns {number[]}
 */
export function orderBySimilarity(bodies) {
  /** @type {Map<number, { holders: number[], countInWindow: number }>} */
  const index = new Map();
  const ngrams = bodies.map((body, i) => {
    const keys = new Set(Array.from({ length: body.length - NGRAM_BYTES + 1 }, (_, offset) => body.readUIntLE(offset, NGRAM_BYTES)));
    return [...keys].map((key) => {
      const ngram = index.get(key) ?? { holders: [], countInWindow: 0 };
      if (ngram.holders.push(i) === 1) index.set(key, ngram);
      return ngram;
    });
  });
  const scores = new Float64Array(bodies.length);
  const sizeWeights = Float64Array.from(ngrams, ({ length }) => (length + 10) ** -0.8);
  let windowBytes = 0;
  const isWindowFull = () => windowBytes > WINDOW_BYTES;
  /** @type {(i: number, change: 1 | -1) => void} Adds a function to the window, or removes it. */
  const updateWindow = (i, change) => {
    windowBytes += change * bodies[i].length;
    for (const ngram of ngrams[i]) {
      ngram.countInWindow += change;
      if (ngram.countInWindow !== (change > 0 ? 1 : 0)) continue;
      // A common n-gram is likely to be in any window, so it counts less.
      const weight = change / Math.sqrt(ngram.holders.length);
      for (const holder of ngram.holders) scores[holder] += weight * sizeWeights[holder];
    }
  };
  /** @type {number[]} */
  const order = [];
  for (let oldest = 0; order.length < bodies.length;) {
    const next = scores.reduce((best, score, i) => (score > scores[best] ? i : best), 0);
    scores[next] = -Infinity;
    order.push(next);
    updateWindow(next, 1);
    while (oldest < order.length - 1 && isWindowFull()) updateWindow(order[oldest++], -1);
  }
  return order;
}

/** @type {(value: number) => number[]} */
const leb128 = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...leb128(value >> 7)]);
/** @type {(bytes: number[] | Buffer) => number[]} */
const withLength = (bytes) => [...leb128(bytes.length), ...bytes];

/**
 * Names each function after its rank in that order, which `wasm-opt --reorder-functions-by-name` then applies.
 * @param {Buffer<ArrayBuffer>} module A module without a name section.
 * @returns {Buffer}
 */
export function withRanksAsNames(module) {
  const imported = WebAssembly.Module.imports(new WebAssembly.Module(module)).filter(({ kind }) => kind === 'function').length;
  /** @type {number[][]} */
  const names = [];
  for (const [rank, i] of orderBySimilarity(functionBodies(module)).entries()) {
    names[i] = [...leb128(imported + i), ...withLength(Buffer.from(`f${String(rank).padStart(6, '0')}`))];
  }
  const [CUSTOM_SECTION, FUNCTION_NAMES] = [0, 1];
  const section = [...withLength(Buffer.from('name')), FUNCTION_NAMES, ...withLength([...leb128(names.length), ...names.flat()])];
  return Buffer.concat([module, Buffer.from([CUSTOM_SECTION, ...withLength(section)])]);
}

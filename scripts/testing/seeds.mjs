// Derives the seeds of the random tests from QUORUM_SEED. Without it, every run uses the same ones.

export const seed = Number(process.env.QUORUM_SEED ?? 0);

/** A test with a range of seeds gets one that no other value of QUORUM_SEED overlaps. */
const rangeStart = seed * 10_000;

/** A variable that is already set keeps its value. */
export const seedEnv = Object.fromEntries(Object.entries({
  PROPTEST_RNG_SEED: seed + 1,
  QUORUM_WALK: seed + 1,
  QUORUM_HISTORY_SEED: rangeStart + 1,
  QUORUM_CHAOS_SEED: rangeStart,
}).map(([name, value]) => [name, process.env[name] ?? String(value)]));

export const firstNarratorSeed = process.env.QUORUM_NARRATOR_SEED ?? String(rangeStart);

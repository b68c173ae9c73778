/**
 * The core's only random generator: sfc32 with a seed. It gives the same sequence on every machine.
 *
 * Source: Doty-Humphrey 2010, PractRand (sfc, "Small Fast Counting"); splitmix32 spreads the seed.
 */

/** Returns a number in [0, 1). */
export type Random = () => number;

/** How many numbers are skipped at the beginning, so that the state does not resemble the seed. */
const warmUp = 12;

export function createRandom(seed: number): Random {
  // Both halves of the seed are used, so that seeds above 2^32 differ from those below.
  const low = splitmix32(seed >>> 0);
  const high = splitmix32(Math.floor(seed / 2 ** 32) >>> 0);
  let a = low();
  let b = low();
  let c = high();
  let counter = 1;
  const next = () => {
    const sum = (a + b + counter) | 0;
    counter = (counter + 1) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + sum) | 0;
    return (sum >>> 0) / 2 ** 32;
  };
  for (let i = 0; i < warmUp; i++) next();
  return next;
}

function splitmix32(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x9e3779b9) | 0;
    let mixed = state ^ (state >>> 16);
    mixed = Math.imul(mixed, 0x21f0aaad);
    mixed ^= mixed >>> 15;
    mixed = Math.imul(mixed, 0x735a2d97);
    return mixed ^ (mixed >>> 15);
  };
}

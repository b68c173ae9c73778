/**
 * V8's flags for the processes that run test files, and for their pages. The product's own processes get none.
 *
 * V8 assumes idle cores, and compiles and collects garbage in the background. In a test run every core is busy, so these
 * flags trade memory for less of that work.
 */

const common = [
  "--single-threaded-gc",
  "--no-memory-reducer",
  // The same code runs again in the next test.
  "--no-flush-bytecode",
];

export const workerFlags = [
  ...common,
  // Simulations make many short-lived objects.
  "--min-semi-space-size=64",
  "--max-semi-space-size=64",
  "--no-allocation-site-pretenuring",
  "--initial-old-space-size=512",
  "--invocation-count-for-turbofan=30000",
];

export const pageFlags = [
  ...common,
  "--min-semi-space-size=32",
  "--initial-old-space-size=256",
  // Each page load discards the optimised code.
  "--invocation-count-for-maglev=6000",
  "--invocation-count-for-turbofan=60000",
];

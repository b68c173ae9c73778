/**
 * The one place where a hunt meets the kind of node whose code is a user's file: the guarded process for that code, and
 * its loading there. A hunt's worker imports this index, so it stays small.
 */
export { GuardedWorker } from "./algorithm/guarded-worker.ts";
export { loadForHunt } from "./algorithm/hunt.ts";

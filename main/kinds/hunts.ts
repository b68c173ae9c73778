/** The one place where a hunt gets the guarded process for a user's file of code. */
export { GuardedWorker } from "./algorithm/guarded-worker.ts";

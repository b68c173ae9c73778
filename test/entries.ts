/** The programs that tests start: as they are built, for from the sources each start takes three times as long. */
import { join } from "node:path";

const built = join(import.meta.dirname, "..", "dist", "main");

/** `lightcone`, with all its commands. */
export const cliEntry = join(built, "cli.js");
/** A node. */
export const workerEntry = join(built, "worker.js");
/** What runs simulations in threads: hunts, and scenarios in the lab. */
export const huntWorkerEntry = join(built, "hunt-worker.js");
/** What exports, imports and checks sessions for a window. */
export const transferWorkerEntry = join(built, "transfer-worker.js");

/** Starts a thread of experiments. It loads ./jobs.ts through the compile cache, which a short experiment notices. */
import { enableCompileCache, flushCompileCache } from "node:module";

enableCompileCache();
await import("./jobs.ts");
// The thread is ended from outside, and would not write the cache then.
flushCompileCache();

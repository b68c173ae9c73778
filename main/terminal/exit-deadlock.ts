import { setFlagsFromString } from "node:v8";

/**
 * Call this early in a process that may end by `process.exit`. Node then joins V8's threads, and hangs for ever if one
 * of them is waiting for the main thread to collect garbage (nodejs/node#54918). The baseline compiler's thread does
 * that, so this moves its work to the main thread. The flag does not invalidate cached bytecode.
 */
export function preventExitDeadlock(): void {
  setFlagsFromString("--no-concurrent-sparkplug");
}

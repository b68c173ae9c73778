import { setFlagsFromString } from "node:v8";

/**
 * Call this early in a process that may end by `process.exit`. Node then joins the JavaScript engine's threads, and
 * hangs forever if one of them is waiting for the main thread to collect garbage. The baseline compiler's thread does
 * that, so this moves its work to the main thread. The flag does not invalidate cached bytecode.
 *
 * See https://github.com/nodejs/node/issues/54918.
 */
export function preventExitDeadlock(): void {
  setFlagsFromString("--no-concurrent-sparkplug");
}

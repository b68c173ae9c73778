/** The words for a supervised command that has failed: what happened, and what to do. */
import { largerHeap } from "../../files/installation.ts";
import { megabytesOf, usualNeeds } from "./memory.ts";

export const interrupts: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP"];

export interface Ending {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** The exit code that the command had decided on. */
  readonly announced: number | null;
  /** True when it has certainly run out of memory. */
  readonly isFull: boolean;
}

/** On Windows, Node ends with this code instead of SIGABRT. */
const abortCode = 134;

export function failureOf(
  { code, signal, isFull }: Ending,
  command: string,
  memoryBytes: number | null,
): { readonly cause: string; readonly advice: string } {
  const again = command === "hunt" ? "go on with --resume" : "run it again";
  const moreHeap = `${again}, and allow more with ${command === "check" ? "--memory" : largerHeap("MEGABYTES")}`;
  if (isFull) {
    const limit = memoryBytes === null ? "Node's heap has" : `--memory ${megabytesOf(memoryBytes)}M`;
    return { cause: `the check needs more memory than ${limit}`, advice: `${moreHeap}. ${usualNeeds}` };
  }
  if (signal === "SIGABRT" || code === abortCode)
    return { cause: "Node aborted the command, as it does when it runs out of memory", advice: moreHeap };
  if (signal === "SIGKILL")
    return {
      cause: "the command was killed (SIGKILL)",
      advice: `if you know of no other reason, give the machine or container more memory, and ${again}`,
    };
  if (signal !== null && interrupts.includes(signal))
    return { cause: `the command was interrupted (${signal})`, advice: again };
  return {
    cause: `Lightcone itself failed (${signal ?? `exit code ${code}`})`,
    advice: `${again}, and report this output as a bug if it fails again`,
  };
}

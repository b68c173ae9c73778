/** The trace event "recovered": what a start did with the data on the disk. The host puts it into the node's lane. */
import type { TimeMs } from "../ids.ts";
import type { Detail } from "../trace/event.ts";
import type { Emitted } from "./types.ts";

/** `lines`: one sentence for each thing that was read or done about damage. A kind may add further details. */
export const recoveredEvent = (
  detail: Detail & { lines: readonly string[]; ms: number },
  at: TimeMs,
): Emitted => ({
  at,
  type: "local",
  op: "internal",
  name: "recovered",
  clock: null,
  detail,
});

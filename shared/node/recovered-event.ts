/** The trace event "recovered": what a start did with the data on the disk. The host puts it into the node's lane. */
import type { TimeMs } from "../ids.ts";
import type { Detail } from "../trace/event.ts";
import type { Emitted, NodeCore } from "./types.ts";

/** If a node has more keys than this, the event leaves out the others, and readers keep the earlier state for them. */
export const keysMax = 5_000;

/** The details that list what a node has now, which may be less than its "stored" events say. */
export const heldDetail = (core: NodeCore): Detail => {
  const held = core.versions?.();
  if (held === undefined) return {};
  return { held: held.slice(0, keysMax), ...(held.length > keysMax && { more: held.length - keysMax }) };
};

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

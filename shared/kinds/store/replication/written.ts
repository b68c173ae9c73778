/** Finds the version that a write made. */
import type { Dot } from "../../../clock/dotted.ts";
import type { OperationResult } from "./types.ts";

/**
 * The dot of the version that a put or delete wrote. Directly after the write, it is the newest dot with the
 * coordinator's writing name. For a repeated request, it is the dot of the first write with its `token`.
 */
export function writtenDot(
  { coordinator, writer = coordinator, state, repeated }: OperationResult,
  token?: string,
): Dot {
  const mark = repeated && state.marks?.find((known) => known.token === token);
  return mark ? mark.dot : { node: writer, counter: state.context[writer] ?? 0 };
}

/** Finds the version that a write made. */
import { type Dot, sameDot } from "../../../clock/dotted.ts";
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

/**
 * False for a repeated request whose idempotency record has no digest, unless its version still shows that the first
 * write had this `value`. A delete has none.
 */
export function confirmsValue({ state, repeated }: OperationResult, token?: string, value?: string): boolean {
  const mark = repeated && state.marks?.find((known) => known.token === token);
  if (!mark || mark.digest !== undefined) return true;
  return state.versions.some(
    (version) => sameDot(version.dot, mark.dot) && version.value === (value ?? null),
  );
}

/** Describes entries for a decision (./decisions.ts). */
import type { Span } from "./decisions.ts";
import type { Entry, RaftEffects } from "./types.ts";

/** `entries` begin at the index `first`, and are at least one. */
export function spanOf<Command>(
  fx: Pick<RaftEffects<Command, never>, "valueWrittenBy">,
  first: number,
  entries: readonly Entry<Command>[],
): Span {
  const { term, command } = entries[0]!;
  const value = entries.length === 1 && command !== undefined ? fx.valueWrittenBy(command) : undefined;
  return { first, last: first + entries.length - 1, term, ...(value !== undefined && { value }) };
}

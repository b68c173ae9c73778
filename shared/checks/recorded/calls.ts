/** The calls of clients in a recorded session, and what a kind of node says about their meaning. */
import { text } from "../../events/detail.ts";
import type { TraceEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import type { Operation } from "../types.ts";

export interface Call {
  readonly request: TraceEvent;
  reply: TraceEvent | null;
  /** The dot of the version that this call wrote, or that an earlier attempt had written. */
  dot: string | null;
}

/** What a call is about. No model takes keys and a set together. */
export type Part = "keys" | "set";

export interface CallReader {
  /** Null for a call that no checker knows. */
  partOf(call: Call): Part | null;
  /** The calls that this model checks. */
  chosen(calls: readonly Call[], model: string | undefined): readonly Call[];
  /** Whether its events contain the values that it wrote or read. */
  saysValues(call: Call): boolean;
  /** Replaces the usual meaning of a put, get or delete. */
  meaningOf?(call: Call): Pick<Operation, "f" | "key" | "input" | "output" | "outcome"> | null;
}

export const plainCallReader: CallReader = { partOf: () => "keys", chosen: (calls) => calls, saysValues };

/** The values in a reply to a get; null when the reply does not contain them. */
export function valuesIn(reply: TraceEvent | null): readonly string[] | null {
  const { values, digests } = detailOf(reply, "reply");
  return values ?? digests ?? null;
}

export const writtenBy = (event: TraceEvent) =>
  text(detailOf(event, "request").value) ?? detailOf(event, "request").digest ?? null;

function saysValues({ request, reply }: Call): boolean {
  if (request.op === "put") return writtenBy(request) !== null;
  return request.op === "delete" || detailOf(reply, "reply").ok !== true || valuesIn(reply) !== null;
}

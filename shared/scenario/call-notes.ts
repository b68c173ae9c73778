/** Records what the client of a run saw, where its node's events cannot tell. A lab does the same for its own clients. */
import type { LabEventDetails } from "../events/names.ts";
import { tracedValue } from "../events/traced-value.ts";
import { withoutAbsent } from "../fields.ts";
import type { ClientCall } from "./run.types.ts";

type Note =
  | readonly ["request-failed", LabEventDetails["request-failed"]]
  | readonly ["request-answered", LabEventDetails["request-answered"]];

/** The event for a call that has ended after `ms`. `error` says why no answer came. Null unless it is a put, get or delete. */
export function callNote({ id, node, request }: ClientCall, ms: number, error?: string): Note | null {
  if (request.kind !== "data") return null;
  const { op, key, value, consistency } = request;
  const detail = {
    node,
    op,
    key,
    ...withoutAbsent({ value: value && tracedValue(value), consistency }),
    call: id,
    ms,
  };
  return error === undefined ? ["request-answered", detail] : ["request-failed", { ...detail, error }];
}

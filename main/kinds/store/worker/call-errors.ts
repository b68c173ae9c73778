/**
 * Turns a refused call or query into an HTTP error: the status says who has to act, and the code is the module's own.
 */
import type { CallError } from "../../../../shared/kinds/store/tables/runtime.ts";
import { type ErrorCode, HttpError } from "../../../worker/http/http.ts";
import { notDurable } from "../../../worker/host.ts";

export const callErrorKinds: Readonly<Record<string, ErrorCode>> = {
  /** The node has no module of that name. */
  no_such_module: "not_found",
  /** The module has no reducer of that name. */
  no_such_reducer: "not_found",
  /** The module has no query of that name. */
  no_such_query: "not_found",
  /** The module has no table of that name. */
  no_such_table: "not_found",
  /** The arguments do not fit the reducer or query. */
  bad_arguments: "bad_input",
  bad_value: "bad_value",
  /** Clients cannot change this module's tables with a call. */
  read_only: "method_not_allowed",
  replaying: "unavailable",
  /** The module has a bug. The call changed nothing. */
  reducer_failed: "internal",
  /** There is no Raft group with that number. */
  no_such_group: "not_found",
  /** The keys of a transaction belong to different Raft groups. */
  several_groups: "bad_input",
  /** The call or transaction is too large for the Raft log. */
  request_too_large: "too_large",
  quorum_not_met: "quorum_not_met",
  timed_out: "timed_out",
  unavailable: "unavailable",
  leaving: "leaving",
  out_of_memory: "out_of_memory",
  [notDurable.code]: "unavailable",
};

/** A code that a module has defined counts as a refusal. */
export function callError({ code, message, definite }: CallError): HttpError {
  const kind = Object.hasOwn(callErrorKinds, code) ? callErrorKinds[code]! : "refused";
  return new HttpError(kind, message, [], code, definite);
}

/**
 * Turns a refused call or query into an HTTP error: the status says who has to act, and the code is the module's own.
 */
import type { CallError } from "../../../../shared/kinds/store/tables/runtime.ts";
import { type ErrorCode, HttpError } from "../../../worker/http/http.ts";
import { notDurable } from "../../../worker/host.ts";

const kinds: Readonly<Record<string, ErrorCode>> = {
  no_such_module: "not_found",
  no_such_reducer: "not_found",
  no_such_query: "not_found",
  no_such_table: "not_found",
  bad_arguments: "bad_input",
  bad_value: "bad_value",
  read_only: "method_not_allowed",
  replaying: "unavailable",
  reducer_failed: "internal",
  no_such_group: "not_found",
  several_groups: "bad_input",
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
  const kind = Object.hasOwn(kinds, code) ? kinds[code]! : "refused";
  return new HttpError(kind, message, [], code, definite);
}

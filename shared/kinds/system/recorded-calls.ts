/** What the calls to real servers in a recorded session mean to the checkers. */
import type { Call, CallReader, Part } from "../../checks/recorded/calls.ts";
import { detailOf } from "../../events/typed.ts";
import { systemFunctions, systemMeaningOf } from "./operations.ts";

export const systemCallReader: CallReader = {
  partOf: knownPartOf,
  chosen,
  saysValues: (call) => !isCut(call),
  meaningOf,
};

/** The models that take the set of a session, and not its keys. */
const setModels: readonly string[] = ["set", "set-full", "g-set"];

const isCut = ({ request, reply }: Call) =>
  (detailOf(request, "request").size ?? detailOf(reply, "reply").size) !== undefined;

const functionOf = ({ request }: Call) => detailOf(request, "request").f ?? request.op;

const partOf = (f: string): Part => (Object.hasOwn(systemFunctions.set, f) ? "set" : "keys");

/** Null for an operation that no checker knows. */
function meaningOf(call: Call) {
  const { request, reply } = call;
  const { ok, definite, value = null } = detailOf(reply, "reply");
  const answered = reply === null ? null : ok === true ? "ok" : definite === true ? "fail" : "unknown";
  const f = functionOf(call);
  return systemMeaningOf(
    { f, key: request.key, value: detailOf(request, "request").value },
    answered,
    value,
    partOf(f),
  );
}

function knownPartOf(call: Call): Part | null {
  return meaningOf(call) === null ? null : partOf(functionOf(call));
}

/** Without a model, the keys come first. */
function chosen(calls: readonly Call[], model: string | undefined): Call[] {
  const parts = Map.groupBy(calls, knownPartOf);
  return (
    parts.get((model === undefined ? parts.has("keys") : !setModels.includes(model)) ? "keys" : "set") ?? []
  );
}

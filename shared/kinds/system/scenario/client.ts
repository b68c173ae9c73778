/** Real servers as a workload's client sees them: each function is an operation of their driver. */
import { namesOf, operationFor, systemFunctions, systemMeaningOf, type SystemType } from "../operations.ts";
import type { SystemOperation } from "../types.ts";
import type { Json } from "../../../events/event.ts";
import type { ClientCall } from "../../../scenario/run.types.ts";
import type { Action } from "../../../scenario/schema.ts";
import { asText, type Client, type ClientSetting, dataAction } from "../../../scenario/workload/client.ts";
import { clientNodesOf } from "../traits.ts";
import { proveInvalid } from "../../../explain/steps/proof.ts";

const types = Object.keys(systemFunctions) as SystemType[];

export function operationOf({ request }: Pick<ClientCall, "request">): SystemOperation {
  if (request.kind === "data")
    return { f: request.op, key: request.key, ...(request.value !== undefined && { value: request.value }) };
  if (request.kind !== "call") return { f: request.kind };
  const { kind: f, ...others } = request.request;
  return { f, ...others };
}

export function systemClient({ system, workload, nodes: all }: ClientSetting): Client {
  const has = ([name]: [string, string]) => system?.info.operations.includes(name) ?? true;
  const access = new Map(Object.entries(workload?.access ?? {}));
  return {
    functions: {
      own: [...access.keys()],
      ...Object.fromEntries(
        types.map((type) => [
          type,
          namesOf(type)
            .filter(has)
            .map(([, f]) => f),
        ]),
      ),
    },
    apart: ["own", ...types],
    locations: (nodes) => clientNodesOf(system?.info, nodes, all?.[0]),
    servers: workload === undefined && system?.info.parts === undefined ? "replicas" : "instances",
    realTime: { calmMs: 2_000, restarts: false, showsEnding: true },
    encode(invocation, node) {
      const { type, f, key, value } = invocation;
      const isCas = type === "keys" && f === "cas";
      const [from, to] = isCas ? (value as [Json, Json]) : [];
      // A driver need not compare with a key that has no value.
      if (from === null) return dataAction({ ...invocation, f: "write", value: to! }, node);
      if (type === "keys" && f !== "cas") return dataAction(invocation, node);
      const request = {
        kind: type === "own" ? f : operationFor(type, f)!,
        ...(key !== undefined && { key: String(key) }),
        ...(value !== undefined && { value: isCas ? [asText(from), asText(to)] : value }),
      };
      return { name: "call", value: { node, request } } as Action;
    },
    decode({ call, answer, outcome }, type = "keys") {
      const result = answer?.ok === true ? (answer.result ?? answer.values[0] ?? null) : null;
      const operation = operationOf(call);
      const own = access.get(operation.f);
      // A workload's operation takes the place of the driver's with the same name.
      if (type === "logs" || (type === "own") !== (own !== undefined)) return null;
      if (type !== "own") return systemMeaningOf(operation, answer && outcome, result, type);
      const { f, key = null, value: input = null } = operation;
      const known = own === "read" && answer !== null && outcome === "unknown" ? "fail" : outcome;
      return { f, key, input, output: result, outcome: known, rare: { access: own! } };
    },
    explain: (verdict, history, { events }) => proveInvalid(verdict, history, events),
  };
}

/** The protocols in which an operation is one request with at most one field: echo, ids, sets and counters. */
import { topologyOf } from "../topology.ts";
import type { OperationMeaning, Protocol } from "../types.ts";
import { asHarmless, asIndefinite, call, isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { anything, integer, itemsOf, listOf, mapOf, text } from "./shapes.ts";

/** `kinds`: the type of message for a function, where the two differ. */
function plain(
  rpcs: Rpcs,
  judged: (operation: OperationMeaning) => OperationMeaning = (operation) => operation,
  kinds: Readonly<Record<string, string>> = {},
): Protocol {
  const fieldOf = (kind: string) => Object.keys(rpcs[kind]!.request)[0];
  return {
    byHand: Object.keys(rpcs).filter((kind) => kind !== "topology"),
    clients: () => (line) => ({ invoke: (request) => call(line, rpcs, request) }),
    requestOf({ f, value = null }) {
      const kind = kinds[f] ?? f;
      const field = fieldOf(kind);
      return field === undefined ? { kind } : { kind, [field]: value };
    },
    meaningOf(request, completion) {
      if (!isWellFormed(rpcs, request) || request.kind === "topology") return null;
      const field = fieldOf(request.kind);
      return judged(operationOf(request, completion, field === undefined ? null : request[field]));
    },
  };
}

export const echo = plain({ echo: { request: { echo: anything }, reply: ["echo", anything] } });

export const uniqueIds = plain({ generate: { request: {}, reply: ["id", anything] } });

export const counter = plain(
  { add: { request: { delta: integer } }, read: { request: {}, reply: ["value", integer] } },
  asIndefinite,
);

/** A node may write null for an empty set. */
const ofSet = (...[rpcs, ...others]: Parameters<typeof plain>): Protocol => ({
  ...plain(rpcs, ...others),
  clients: () => (line) => ({
    async invoke(request) {
      const completion = await call(line, rpcs, request);
      const isRead = request.kind === "read" && completion.ok;
      return isRead ? { ...completion, result: itemsOf(completion.result) } : completion;
    },
  }),
});

export const gSet = ofSet(
  { add: { request: { element: anything } }, read: { request: {}, reply: ["value", listOf(anything)] } },
  asIndefinite,
);

export const broadcast: Protocol = {
  ...ofSet(
    {
      topology: { request: { topology: mapOf(listOf(text)) } },
      broadcast: { request: { message: anything } },
      read: { request: {}, reply: ["messages", listOf(anything)] },
    },
    (operation) => (operation.f === "read" ? asHarmless(operation) : operation),
    { add: "broadcast" },
  ),
  setUp: ({ settings, nodes }) => [{ type: "topology", topology: topologyOf(settings.topology, nodes) }],
};

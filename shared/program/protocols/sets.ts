/** The workloads broadcast and g-set: clients add the numbers 0, 1, 2 and so on, and in the end each node has them all. */
import { topologyOf } from "../topology.ts";
import type { ProgramRequest } from "../types.ts";
import { type Definition, plainWorkload } from "./plain.ts";
import { asHarmless, asIndefinite, call, isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { anything, itemsOf, listOf, mapOf, text } from "./shapes.ts";

function setWorkload(
  rpcs: Rpcs,
  adding: (element: number) => ProgramRequest,
): Omit<Definition, "name" | "about" | "meaningOf"> {
  return {
    ...plainWorkload(rpcs),
    requests: (_context, _clients, random) => {
      let next = 0;
      return () => (random() < 0.5 ? { kind: "read" } : adding(next++));
    },
    finalRequest: { kind: "read", final: true },
    clients: () => (line) => ({
      async invoke(request) {
        const completion = await call(line, rpcs, request);
        const isRead = request.kind === "read" && completion.ok;
        return isRead ? { ...completion, result: itemsOf(completion.result) } : completion;
      },
    }),
  };
}

const broadcastRpcs: Rpcs = {
  topology: { request: { topology: mapOf(listOf(text)) } },
  broadcast: { request: { message: anything } },
  read: { request: {}, reply: ["messages", listOf(anything)] },
};

export const broadcast: Definition = {
  ...setWorkload(broadcastRpcs, (message) => ({ kind: "broadcast", message })),
  name: "broadcast",
  about: "A message that one node has acknowledged must reach all nodes.",
  setUp: ({ settings, nodes }) => [{ type: "topology", topology: topologyOf(settings.topology, nodes) }],
  meaningOf(request, completion) {
    if (!isWellFormed(broadcastRpcs, request) || request.kind === "topology") return null;
    if (request.kind === "read") return asHarmless(operationOf(request, completion));
    return operationOf(request, completion, request["message"]);
  },
};

const gSetRpcs: Rpcs = {
  add: { request: { element: anything } },
  read: { request: {}, reply: ["value", listOf(anything)] },
};

export const gSet: Definition = {
  ...setWorkload(gSetRpcs, (element) => ({ kind: "add", element })),
  name: "g-set",
  about: "A set that only grows. In the end, each node has every element.",
  meaningOf: (request, completion) =>
    isWellFormed(gSetRpcs, request)
      ? asIndefinite(operationOf(request, completion, request["element"]))
      : null,
};

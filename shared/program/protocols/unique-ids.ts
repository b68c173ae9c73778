/** The workload unique-ids: nodes hand out ids, which may be any JSON, and no two may be equal. */
import { type Definition, plainWorkload } from "./plain.ts";
import { isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { anything } from "./shapes.ts";

const rpcs: Rpcs = { generate: { request: {}, reply: ["id", anything] } };

export const uniqueIds: Definition = {
  ...plainWorkload(rpcs),
  name: "unique-ids",
  about: "Nodes hand out ids, and no id may appear twice.",
  requests: () => () => ({ kind: "generate" }),
  meaningOf: (request, completion) => (isWellFormed(rpcs, request) ? operationOf(request, completion) : null),
};

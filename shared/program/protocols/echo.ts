/** The workload echo: a node returns the text that it was sent. */
import { below } from "../../workloads/key-pool.ts";
import { type Definition, plainWorkload } from "./plain.ts";
import { isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { anything } from "./shapes.ts";

const rpcs: Rpcs = { echo: { request: { echo: anything }, reply: ["echo", anything] } };

export const echo: Definition = {
  ...plainWorkload(rpcs),
  name: "echo",
  about: "A node sends each text back.",
  requests: (_context, _clients, random) => () => ({ kind: "echo", echo: `Hello ${below(random, 1000)}` }),
  meaningOf: (request, completion) =>
    isWellFormed(rpcs, request) ? operationOf(request, completion, request["echo"]) : null,
};

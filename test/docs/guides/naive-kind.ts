/** A naive store: a node saves a write, sends it to all others, and answers at once. */
import { z } from "zod";
import { defineNode } from "../../../shared/node/define-node.ts";
import type { About, KeyRequest } from "../../../shared/node/types.ts";

interface Types {
  readonly settings: object;
  readonly request: KeyRequest;
  readonly message: { readonly kind: "COPY"; readonly about: Required<About>; readonly values: string[] };
  readonly row: string[];
  readonly memory: null;
}

export const naive = defineNode<Types>({
  name: "naive",
  about: "Copies each write to all nodes, and waits for none.",
  features: ["keys"],
  settings: z.strictObject({}),
  requests: z.never(),
  memory: () => null,
  describe: ({ about }) => about,
  detail: () => undefined,

  onRequest(node, request, { op, key, value }) {
    if (op !== "get") {
      const values = value === undefined ? [] : [value];
      node.save(key, values);
      for (const peer of node.peers) node.send(peer, { kind: "COPY", about: { op, key, request }, values });
    }
    node.reply(request, { ok: true, result: { values: node.disk.get(key) ?? [] } });
  },
  onMessage: (node, _from, { about, values }) => node.save(about.key, values),
  onTimer() {},
});

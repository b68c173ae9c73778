#!/usr/bin/env node
/** Mistakes of the workload unique-ids. Its ids are texts, because those of the correct program bypass the library. */
import { node, on, reply } from "../node.mjs";
import { fired } from "./fired.mjs";
import { makeMistake } from "./mistakes.mjs";

const startMs = Date.now();
let count = 0;

const uniqueId = (n) => `${node.id}-${startMs}-${n}`;

/** With a wrong `idOf`, each id is made wrongly, also the first of two equal ones. */
const generate = (idOf) =>
  on("generate", (_, request) => {
    if (idOf !== uniqueId) fired(request);
    reply(request, { id: idOf(++count) });
  });

generate(uniqueId);

makeMistake({
  "same-counter": () => generate((n) => n),

  /** Counts from 1 again after a restart. */
  "counter-in-memory": () => generate((n) => `${node.id}-${n}`),

  "wraps-around": () => generate((n) => `${node.id}-${n % 8}`),

  "one-duplicate": () => generate((n) => `${node.id}-${n === 6 ? 1 : n}`),

  /** Makes 64-bit ids in floating point, which rounds the low bits away. */
  rounded: () => generate((n) => (node.ids.indexOf(node.id) + 1) * 2 ** 56 + n),

  /** Two nodes give equal objects, with their fields in another order. */
  "same-object": () => generate((n) => (node.id === node.ids[0] ? { n, shard: 0 } : { shard: 0, n })),
});

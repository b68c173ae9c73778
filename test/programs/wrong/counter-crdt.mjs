#!/usr/bin/env node
/** Mistakes of a counter that gossips. */
import "../counter-crdt.mjs";
import { codes, node, on, reply, send } from "../node.mjs";
import { fired } from "./fired.mjs";
import { after, error, isLastNode, makeMistake, onReceive, onReply, onRequest } from "./mistakes.mjs";

const read = (edit) => onReply("read", ({ value }) => ({ value: edit(value) }));

/** Only the first two reads of each node are wrong, so the final reads are right. */
function readEarly(edit) {
  const isLate = after(2);
  read((value) => (isLate() ? value : edit(value)));
}

/** Keeps one sum for each node, and merges two copies with `merge`. */
function keepSums(merge) {
  const sums = {};
  on("add", ({ delta }, request) => {
    sums[node.id] = (sums[node.id] ?? 0) + delta;
    reply(request);
  });
  on("read", (_, request) => reply(request, { value: Object.values(sums).reduce((a, b) => a + b, 0) }));
  on("sum", ({ sum }, message) => {
    sums[message.src] = merge(sums[message.src] ?? 0, sum);
    if (sums[message.src] !== sum) fired(message);
  });
  setInterval(() => node.peers.forEach((peer) => send(peer, { type: "sum", sum: sums[node.id] ?? 0 })), 200);
}

makeMistake({
  /** Takes the higher of two sums for the newer one. That is right for g-counter, but undoes decrements. */
  highest: () => keepSums(Math.max),

  /** Adds a peer's whole sum each time that it hears of it. */
  "adds-gossip": () => keepSums((known, heard) => known + heard),

  unsigned: () =>
    onRequest("add", (request, proceed) =>
      proceed({ ...request, body: { ...request.body, delta: Math.abs(request.body.delta) } }),
    ),

  "node-is-deaf": () =>
    onReceive((message, proceed) => (message.body.type === "replicate" && isLastNode()) || proceed(message)),

  /** Accepts only the adds of 0, so that 0 is always the right answer. */
  "only-zero": () =>
    onRequest("add", (request, proceed) =>
      request.body.delta === 0 ? proceed(request) : reply(request, error(codes.crash)),
    ),

  "wild-reads": () => readEarly(() => -1_000_000),

  /** Reads a sum that the adds reach only later. */
  foresees: () => readEarly((value) => value + 40),

  "node-reads-text": () => read((value) => (isLastNode() ? "many" : value)),
  "reads-fraction": () => readEarly((value) => value + 0.5),
  "node-off-by-one": () => read((value) => (isLastNode() ? value + 1 : value)),
});

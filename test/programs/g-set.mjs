#!/usr/bin/env node
/** Workload g-set: each node sends its whole set to all others twice a second, and keeps the union. */
import { node, on, reply, send } from "./node.mjs";

export const elements = new Set();

on("add", ({ element }, request) => {
  elements.add(element);
  reply(request);
});

on("read", (_, request) => reply(request, { value: [...elements] }));

on("replicate", ({ value }) => {
  for (const element of value) elements.add(element);
});

setInterval(() => {
  for (const peer of node.peers) send(peer, { type: "replicate", value: [...elements] });
}, 500);

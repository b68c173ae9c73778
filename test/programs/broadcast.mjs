#!/usr/bin/env node
/** Workload broadcast: passes each new message on to the neighbours, and repeats it until they acknowledge it. */
import { deliver, node, on, reply } from "./node.mjs";

export const messages = new Set();
export let neighbours = [];

on("topology", ({ topology }, request) => {
  neighbours = topology[node.id];
  reply(request);
});

on("broadcast", async ({ message }, request) => {
  reply(request);
  if (messages.has(message)) return;
  messages.add(message);
  const others = neighbours.filter((neighbour) => neighbour !== request.src);
  await Promise.all(others.map((neighbour) => deliver(neighbour, { type: "broadcast", message })));
});

on("read", (_, request) => reply(request, { messages: [...messages] }));

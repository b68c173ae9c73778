#!/usr/bin/env node
/** Mistakes of the workload g-set. */
import { elements } from "../g-set.mjs";
import { on } from "../node.mjs";
import { fired } from "./fired.mjs";
import { isLastNode, makeMistake, onReceive, onReply, onRequest, onSend } from "./mistakes.mjs";

const read = (edit) => onReply("read", ({ value }) => ({ value: edit(value) }));

makeMistake({
  /** Takes the set that it receives, instead of the union. */
  replaces: () =>
    on("replicate", ({ value }, message) => {
      if ([...elements].some((element) => !value.includes(element))) fired(message);
      elements.clear();
      for (const element of value) elements.add(element);
    }),

  /** The last node ignores the others once it has three elements, so only its own final read is stale. */
  "node-goes-deaf": () =>
    onReceive((message, proceed) => {
      if (message.body.type !== "replicate" || !isLastNode() || elements.size < 3) return proceed(message);
    }),

  /** The last node tells nobody, so only its own final read is complete. */
  "node-keeps-quiet"() {
    // A message that is never sent has no step, so the add stands for it.
    onRequest("add", (request, proceed) => {
      if (isLastNode()) fired(request);
      return proceed(request);
    });
    onSend((message, proceed) => (message.body.type === "replicate" && isLastNode()) || proceed(message));
  },

  /** Shows an element until it has five larger ones. */
  "forgets-old": () => read((all) => all.sort((a, b) => a - b).slice(-5)),

  /** Sends a Set, which JSON writes as `{}`. */
  "node-reads-object": () => read((all) => (isLastNode() ? new Set(all) : all)),

  "node-reads-null": () => read((all) => (isLastNode() ? null : all)),

  /** Only its first read has a number that nobody adds. */
  "invents-once"() {
    let reads = 0;
    read((all) => (++reads === 1 ? [...all, 1_000_000] : all));
  },
});

#!/usr/bin/env node
/** Mistakes of a counter in the service seq-kv. */
import "../counter-seq-kv.mjs";
import { on, reply, service } from "../node.mjs";
import { every, makeMistake, onReply } from "./mistakes.mjs";

const store = service("seq-kv");

/** Replaces the add by `save(sum that was read, new sum)`, which says whether it is done. */
const add = (save) =>
  on("add", async ({ delta }, request) => {
    for (;;) {
      const sum = await store.read("sum", 0);
      if (await save(sum, sum + delta)) return reply(request);
    }
  });

makeMistake({
  "no-cas": () => add((_, to) => store.write("sum", to)),

  "cas-ignored": () => add((from, to) => store.cas("sum", from, to).then(() => true)),

  /** Gives up waiting for every third cas that succeeds, and adds again. */
  "retries-after-timeout"() {
    const isLate = every(3);
    add(async (from, to) => (await store.cas("sum", from, to)) && !isLate());
  },

  "caches-read"() {
    let cached;
    onReply("read", (answer) => (cached ??= answer));
  },
});

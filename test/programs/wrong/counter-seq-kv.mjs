#!/usr/bin/env node
/** Mistakes of a counter in the service seq-kv. */
import "../counter-seq-kv.mjs";
import { on, reply, service } from "../node.mjs";
import { every, firedAtCas, makeMistake, onReply, overwrite } from "./mistakes.mjs";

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
  "no-cas": () => add((from, to) => overwrite("seq-kv", "sum", from, to)),

  "cas-ignored": () =>
    add(async (from, to) => {
      if (!(await store.cas("sum", from, to))) firedAtCas("seq-kv", "sum", from, to);
      return true;
    }),

  /** Gives up waiting for every third cas that succeeds, and adds again. */
  "retries-after-timeout"() {
    const isLate = every(3);
    add(async (from, to) => {
      if (!(await store.cas("sum", from, to))) return false;
      if (!isLate()) return true;
      if (from !== to) firedAtCas("seq-kv", "sum", from, to);
      return false;
    });
  },

  "caches-read"() {
    let cached;
    onReply("read", (answer) => (cached ??= answer));
  },
});

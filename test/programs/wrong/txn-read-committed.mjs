#!/usr/bin/env node
/** Mistakes of transactions that are always available. */
import "../txn-read-committed.mjs";
import { on, reply } from "../node.mjs";
import { run } from "../steps.mjs";
import { fired } from "./fired.mjs";
import { makeMistake, onReply, onSend } from "./mistakes.mjs";

makeMistake({
  "never-replicates"() {
    let values = {};
    on("txn", (body, request) => {
      const { txn, after } = run(body.txn, values);
      if (txn.some(([f]) => f === "w")) fired(request);
      values = after;
      reply(request, { txn });
    });
  },

  /** Sends the others a transaction's first write of each key, and not its last. */
  "replicates-first-write"() {
    let first;
    onReply("txn", (answer) => {
      const writes = answer.txn.filter(([f]) => f === "w").map(([, key, value]) => [key, value]);
      first = [...new Map(writes.toReversed())];
      return answer;
    });
    onSend(({ body, ...message }, proceed) =>
      proceed({ ...message, body: body.type === "replicate" ? { ...body, writes: first } : body }),
    );
  },
});

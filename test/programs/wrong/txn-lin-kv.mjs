#!/usr/bin/env node
/** Mistakes of transactions on one value in the service lin-kv. Most fit both lists and registers. */
import { isDeepStrictEqual } from "node:util";
import "../txn-lin-kv.mjs";
import { codes, node, on, reply, service } from "../node.mjs";
import { run } from "../steps.mjs";
import { fired } from "./fired.mjs";
import { after, error, isLastNode, makeMistake, onReply, onRequest, overwrite } from "./mistakes.mjs";

const store = service("lin-kv");

const isRead = ([f]) => f === "r";

const answer = (edit) => onReply("txn", ({ txn }, request) => ({ txn: edit(txn, request.txn) }));

/** Replaces the value of each read by `edit(value, key)`. */
const read = (edit) =>
  answer((steps) => steps.map(([f, key, value]) => [f, key, f === "r" ? edit(value, key) : value]));

/** Replaces the transaction by `execute(steps, database)`, which returns what `run` does. */
const transact = (execute) =>
  on("txn", async (body, request) => {
    const before = await store.read("database", {});
    const { txn, after } = execute(body.txn, before);
    if (!isDeepStrictEqual({ txn, after }, run(body.txn, before))) fired(request);
    reply(request, (await store.cas("database", before, after)) ? { txn } : error(codes.conflict));
  });

/** Loses the first key once the clients have gone on to new ones. */
function forgetOldKeys(isForgetful) {
  const keysAtOnce = 10;
  let newest = 0;
  read((value, key) => {
    newest = Math.max(newest, key);
    return isForgetful() && newest >= keysAtOnce && key === 0 ? null : value;
  });
}

makeMistake({
  "no-cas": () =>
    on("txn", async (body, request) => {
      const before = await store.read("database", {});
      const { txn, after } = run(body.txn, before);
      await overwrite("lin-kv", "database", before, after);
      reply(request, { txn });
    }),

  /** Each step goes to the service on its own, so others see a value that this transaction is about to overwrite. */
  "no-isolation": () =>
    on("txn", async (body, request) => {
      const txn = [];
      const own = {};
      for (const [f, key, value] of body.txn) {
        if (f === "w" && key in own)
          fired({ src: node.id, dest: "lin-kv", body: { type: "write", key, value: own[key] } });
        if (f === "w") await store.write(key, (own[key] = value));
        txn.push([f, key, own[key] ?? (await store.read(key, null))]);
      }
      reply(request, { txn });
    }),

  /** Aborts only if a key that it writes has changed. That is snapshot isolation, which allows write skew. */
  "checks-only-writes": () =>
    on("txn", async (body, request) => {
      const snapshot = await store.read("database", {});
      const keys = body.txn.filter((step) => !isRead(step)).map(([, key]) => key);
      for (;;) {
        const now = await store.read("database", {});
        if (keys.some((key) => String(now[key]) !== String(snapshot[key]))) {
          return reply(request, error(codes.conflict));
        }
        if (!isDeepStrictEqual(run(body.txn, now).txn, run(body.txn, snapshot).txn)) fired(request);
        if (await store.cas("database", now, run(body.txn, now).after)) break;
      }
      reply(request, { txn: run(body.txn, snapshot).txn });
    }),

  /** A transaction without writes sees the empty database of the start. That is serializable, but not strictly. */
  "reads-old-snapshot": () =>
    onRequest("txn", (request, proceed) =>
      request.body.txn.every(isRead) ? reply(request, { txn: request.body.txn }) : proceed(request),
    ),

  "misses-own-writes": () =>
    transact((steps, before) => ({
      txn: steps.map((step) => run([step], before).txn[0]),
      after: run(steps, before).after,
    })),

  "saves-only-first-write": () =>
    transact((steps, before) => ({
      txn: run(steps, before).txn,
      after: run(steps.filter((step) => !isRead(step)).slice(0, 1), before).after,
    })),

  "keeps-first-value": () =>
    transact((steps, before) => {
      const { txn, after } = run(steps, before);
      return { txn, after: { ...after, ...before } };
    }),

  "forgets-old-keys": () => forgetOldKeys(() => true),
  "node-forgets-old-keys": () => forgetOldKeys(isLastNode),

  "stores-nothing": () => answer((_, asked) => asked),
  "no-steps": () => answer(() => []),
  "drops-reads": () => answer((steps) => steps.filter((step) => !isRead(step))),
  "reads-as-writes": (f) => answer((steps) => steps.map(([, key, value]) => [f, key, value])),
  "keys-as-text": () => answer((steps) => steps.map(([f, key, value]) => [f, String(key), value])),

  "reverses-steps-late"() {
    const isLate = after(3);
    answer((steps) => (isLate() ? steps.toReversed() : steps));
  },

  invents: () => read(() => 999),
  "reverses-lists": () => read((list) => list?.toReversed() ?? null),

  /** Reads the value that will be written next. */
  foresees: () => read((value) => (value === null || value >= 8 ? value : value + 1)),
});

#!/usr/bin/env node
/** Mistakes of a key-value store in the service lin-kv. */
import "../lin-kv-service.mjs";
import { codes, on, reply, rpc, service } from "../node.mjs";
import { fired } from "./fired.mjs";
import { error, isLastNode, makeMistake, onReply, onRequest, onSend, overwrite } from "./mistakes.mjs";

const store = service("lin-kv");

const read = (edit) => onReply("read", ({ value }) => edit(value));

/** Changes each request to the service. */
const ask = (edit) =>
  onSend((message, proceed) =>
    proceed(message.dest === "lin-kv" ? { ...message, body: edit(message.body) } : message),
  );

/** Gives `handler` the requests for keys that the clients have left. Only the final reads ask for those. */
function onOldKey(handler) {
  let newest = 0;
  onRequest(undefined, (request, proceed) => {
    newest = Math.max(newest, request.body.key);
    return request.body.key < newest ? handler(request, proceed) : proceed(request);
  });
}

const lacks = (request) => reply(request, error(codes.noKey));

makeMistake({
  /** Reads from a cache that misses the writes of other nodes. */
  "local-reads"() {
    const cache = new Map();
    onReply(undefined, (answer, { key, value, to }) => {
      cache.set(key, answer.value ?? value ?? to);
      return answer;
    });
    onRequest("read", (request, proceed) =>
      cache.has(request.body.key) ? reply(request, { value: cache.get(request.body.key) }) : proceed(request),
    );
  },

  /** Tests the value for truth. */
  "zero-is-missing": () => read((value) => (value ? { value } : error(codes.noKey))),

  "missing-is-zero": () =>
    on("read", async ({ key }, request) => {
      const value = await store.read(key, null);
      if (value === null) fired(request);
      reply(request, { value: value ?? 0 });
    }),

  "reads-text": () => read((value) => ({ value: String(value) })),

  "cas-only-zero": () =>
    onRequest("cas", (request, proceed) =>
      request.body.from === 0 ? proceed(request) : reply(request, error(codes.mismatch)),
    ),

  /** Answers a cas that finds another value with "no such key". */
  "mismatch-is-missing": () =>
    onSend((message, proceed) =>
      proceed(
        message.body.code === codes.mismatch
          ? { ...message, body: { ...message.body, code: codes.noKey } }
          : message,
      ),
    ),

  "cas-never-compares": () =>
    on("cas", async ({ key, from, to }, request) => {
      await overwrite("lin-kv", key, from, to);
      reply(request);
    }),

  "cas-creates": () => ask((body) => (body.type === "cas" ? { ...body, create_if_not_exists: true } : body)),

  /** Compares and writes in two steps, so that another write fits between them. */
  "cas-in-two-steps": () =>
    on("cas", async ({ key, from, to }, request) => {
      const { value } = await rpc("lin-kv", { type: "read", key });
      if (value !== from) return reply(request, error(codes.mismatch));
      await overwrite("lin-kv", key, from, to);
      reply(request);
    }),

  "one-register": () => ask((body) => ({ ...body, key: "the key" })),

  "forgets-old-keys": () => onOldKey(lacks),
  "node-forgets-old-keys": () => onOldKey((request, proceed) => (isLastNode() ? lacks : proceed)(request)),
  "node-hangs-on-old-keys": () => onOldKey((request, proceed) => isLastNode() || proceed(request)),

  /** The keys in the service begin with the id of the process, so a restart loses them. */
  "keys-of-process": () => ask((body) => ({ ...body, key: `${process.pid} ${body.key}` })),
});

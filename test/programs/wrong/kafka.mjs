#!/usr/bin/env node
/** Mistakes of the workload kafka. */
import "../kafka.mjs";
import { node, on, reply, service } from "../node.mjs";
import { fired } from "./fired.mjs";
import {
  after,
  every,
  firedAtCas,
  isLastNode,
  makeMistake,
  onReply,
  onRequest,
  onSend,
  overwrite,
} from "./mistakes.mjs";

const store = service("lin-kv");

const mapValues = (object, change) =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value, key)]));

/** Replaces the send by `save(key in the service, log that was read, new log)`. */
const append = (save) =>
  on("send", async ({ key, msg }, request) => {
    const log = await store.read(`log-${key}`, []);
    await save(`log-${key}`, log, [...log, msg]);
    reply(request, { offset: log.length });
  });

/** Replaces the polled pairs of offset and message of each key by `edit(pairs, key)`. */
const poll = (edit) => onReply("poll", ({ msgs }) => ({ msgs: mapValues(msgs, edit) }));

const pollFrom = (edit) =>
  onRequest("poll", ({ body, ...request }, proceed) =>
    proceed({ ...request, body: { ...body, offsets: mapValues(body.offsets, edit) } }),
  );

const spread = (index) => 100 + 10 * index;

makeMistake({
  "no-cas": () => append((key, from, to) => overwrite("lin-kv", key, from, to)),
  "cas-ignored": () =>
    append(async (key, from, to) => (await store.cas(key, from, to)) || firedAtCas("lin-kv", key, from, to)),

  "logs-of-its-own": () =>
    onSend(({ body, ...message }, proceed) =>
      proceed({ ...message, body: "key" in body ? { ...body, key: `${node.id} ${body.key}` } : body }),
    ),

  /** Answers a send with the length of the log. */
  "offset-off-by-one": () => onReply("send", ({ offset }) => ({ offset: offset + 1 })),

  "offset-as-text-late"() {
    const isLate = after(3);
    onReply("send", ({ offset }) => ({ offset: isLate() ? String(offset) : offset }));
  },

  "polls-after": () => pollFrom((offset) => offset + 1),
  "polls-from-zero": () => pollFrom(() => 0),
  "polls-backwards": () => poll((pairs) => pairs.toReversed()),

  "poll-skips"() {
    const isDue = every(2);
    poll((pairs) => (pairs.length > 2 && isDue() ? pairs.toSpliced(1, 1) : pairs));
  },

  /** Adds a message after the last of a full log. */
  invents: () => poll((pairs) => (pairs.at(-1)?.[0] === 15 ? [...pairs, [16, 777]] : pairs)),

  /** The last node's copy of each log ends after two messages. */
  "node-lags": () => poll((pairs) => pairs.filter(([offset]) => !isLastNode() || offset < 2)),

  /** Deletes the messages that a client has committed, although other clients have not read them. */
  "trims-at-commit"() {
    const committed = {};
    onReply("commit_offsets", (answer, { offsets }) => {
      Object.assign(committed, offsets);
      return answer;
    });
    poll((pairs, key) => pairs.filter(([offset]) => offset > (committed[key] ?? -1)));
  },

  "invents-commits": () =>
    on("list_committed_offsets", ({ keys }, request) => {
      fired(request);
      reply(request, { offsets: Object.fromEntries(keys.map((key) => [key, 999])) });
    }),

  /** Allowed: offsets begin at 100 and have gaps, and a poll returns three messages at most. */
  "gaps-and-short-polls"() {
    onReply("send", ({ offset }) => ({ offset: spread(offset) }));
    pollFrom((offset) => Math.max(0, Math.ceil((offset - 100) / 10)));
    poll((pairs) => pairs.slice(0, 3).map(([index, msg]) => [spread(index), msg]));
  },
});

/** The histories whose verdicts the baseline records. It refers to them by name, so change them only for a release. */

/** One operation. `request` and `reply` are further fields of its two lines. */
const call = (f: string, value: unknown, answer = value, request = {}, reply = {}): object[] => [
  { process: 0, type: "invoke", f, value, ...request },
  { process: 0, type: "ok", f, value: answer, ...request, ...reply },
];
const write = (value: unknown, request = {}, reply = {}) => call("write", value, value, request, reply);
const read = (answer: unknown, request = {}, reply = {}) => call("read", null, answer, request, reply);
const put = (key: string, value: unknown, answer = value) => call("put", value, answer, { key });
const get = (key: string, answer: unknown) => call("get", null, answer, { key });
const nemesis = (f: string) => [{ process: "nemesis", type: "info", f }];
const failed = { type: "fail" };
const final = { "final?": true };
const transfer = call("transfer", { from: "a", to: "b", amount: 1 });
const append = ["append", "x", 1];

export const histories: Record<string, readonly [model: string, ...operations: object[][]]> = {
  fresh: ["register", write(1), read(1)],
  stale: ["register", write(1), write(2), read(1)],
  "failed-write-seen": ["register", write(1, {}, failed), read(1)],
  "open-write-seen": ["register", write(1, {}, { type: "info" }), read(1, { process: 1 })],
  "own-write-missed": ["session", write(1), read(null)],
  "queue-reordered": ["queue", call("enqueue", 1), call("enqueue", 2), call("dequeue", null, 2)],
  "id-twice": ["unique-ids", call("generate", null, 1), call("generate", null, 1)],
  "element-lost": ["set-full", call("add", 1), read([], final)],
  "money-made": ["bank", read({ a: 1, b: 0 }), transfer, read({ a: 1, b: 1 })],
  "append-missed": ["list-append", call("append", 1), read([])],

  // Gaps in the evidence.
  "only-writes": ["register", write(1)],
  "only-reads": ["register", read(null)],
  "unread-key": ["kv", put("a", 1), get("a", 1), put("b", 1)],
  "unread-key-and-stale": ["kv", put("a", 1), get("a", null), put("b", 1)],
  "read-first": ["causal", read(null), write(1)],
  "writes-failed": ["register", write(1, {}, failed), read(null)],
  "cas-failed": ["register-cas", write(1), call("cas", [2, 3], [2, 3], {}, failed), read(1)],
  "idle-fault": ["register", write(1), read(1), nemesis("start"), nemesis("stop")],
  "final-read-failed": ["register", write(1), read(1), read(null, final, failed)],
  "one-transaction": ["txn-list-append", call("txn", [append, ["r", "x", [1]]])],
  "one-acquire": ["mutex", call("acquire", null)],
  "one-id": ["unique-ids", call("generate", null, 1)],
  "one-balance": ["bank", transfer, read({ a: 0, b: 1 })],
  "transfer-unseen": ["bank", read({ a: 1, b: 0 }), transfer, read({ a: 1, b: 0 })],
  "unread-element": ["set-full", call("add", 1), read([1]), call("add", 2)],
  "lagging-reader": ["g-set", call("add", 1), read([], { process: 1 }), read([1])],
  "empty-set": ["set-full", read([])],
  "unchanged-counter": ["g-counter", call("add", 0), read(0, final)],

  // What servers answer, and recorders add.
  "put-answers-200": ["kv", put("a", "x", 200), get("a", "x")],
  "put-answers-200-and-lost": ["kv", put("a", "x", 200), get("a", null)],
  "put-answers-old-value": ["kv", put("a", "x", null), put("a", "y", "x"), get("a", "y")],
  "add-answers-1": ["set", call("add", 5, 1), read([5])],
  "append-answers-length": ["list-append", call("append", 5, 1), read([5])],
  "enqueue-answers-id": ["queue", call("enqueue", 5, "job-1"), call("dequeue", null, 5)],
  "cas-answers-200": ["register-cas", write(5), call("cas", [5, 6], 200), read(6)],
  "count-answers-ok": ["counter", call("add", 5, "OK"), read(5)],
  "count-answers-200": ["counter", call("add", 5, 200), read(5)],
  "node-is-object": ["register", write(1, { node: { host: "a" }, error: null }), read(1, { node: 3 })],
  "version-of-server": ["register", write(1, { version: "7.2" }), read(1, { version: "7.2" })],
  "token-on-read": ["register", write(1, { token: "a" }), read(1, { token: "b" })],
  "token-in-answer": ["register", write(1, {}, { token: 33 }), read(1)],
  "final-in-answer": ["register", write(1), read(1, {}, final)],
  "result-of-write": ["register", call("write", 1, null, {}, { result: "OK" }), read(1, { args: [] })],
};

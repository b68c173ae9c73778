/** What the shipped drivers make of their servers' answers. A failure is definite only where the server promises that. */
import { join } from "node:path";
import { Duplex } from "node:stream";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";

class Refusal extends Error {}

interface Driver {
  ready(lab: object): Promise<unknown>;
  invoke(operation: object, lab: object): Promise<unknown>;
}

const driverOf = (system: string) =>
  import(
    pathToFileURL(join(import.meta.dirname, "../../assets/systems", system, "driver.mjs")).href
  ) as Promise<Driver>;

const labWith = (parts: object) => ({
  node: "B",
  signal: new AbortController().signal,
  settings: {},
  nodeAt: () => ({ node: "A" }),
  refused: (message: string) => new Refusal(message),
  ...parts,
});

const outcomeOf = async (system: string, operation: object, parts: object) =>
  (await driverOf(system)).invoke(operation, labWith(parts)).then(
    (value) => value ?? "ok",
    (error: unknown) => (error instanceof Refusal ? "no effect" : "unknown"),
  );

/** A connection that gives one answer to each request, and closes when it has none left. */
const scripted = (...answers: (string | Buffer)[]) =>
  new Duplex({
    read() {},
    write(_request, _encoding, done) {
      this.push(answers.shift() ?? null);
      done();
    },
  });

const add = { f: "add", value: 1 };

/** A message of PostgreSQL's protocol. */
const message = (type: string, body: string) => {
  const head = Buffer.from(`${type}\0\0\0\0`);
  head.writeInt32BE(4 + body.length, 1);
  return Buffer.concat([head, Buffer.from(body)]);
};
const said = (severity: string, code: string) =>
  message(/ERROR|FATAL|PANIC/.test(severity) ? "E" : "N", `S${severity}\0V${severity}\0C${code}\0Mno\0\0`);
const [ready, complete] = [message("Z", "I"), message("C", "INSERT 0 1\0")];
const answering = (...messages: Buffer[]) => scripted(ready, Buffer.concat([...messages, ready]));
const row = (text: string) => message("D", `\0\x01\0\0\0\0${text}`);

describe("PostgreSQL", () => {
  it.each([
    ["ERROR", "25006", "no effect"],
    ["ERROR", "23505", "no effect"],
    ["ERROR", "40001", "no effect"],
    ["ERROR", "40P01", "no effect"],
    ["ERROR", "55000", "no effect"],
    ["ERROR", "40003", "unknown"],
    ["ERROR", "08007", "unknown"],
    ["ERROR", "57014", "unknown"],
    ["ERROR", "58030", "unknown"],
    ["ERROR", "XX000", "unknown"],
    ["FATAL", "57P01", "unknown"],
    ["FATAL", "40001", "unknown"],
    ["PANIC", "53100", "unknown"],
    // A wait for the synchronous standby that was cancelled.
    ["WARNING", "01000", "unknown"],
    ["NOTICE", "00000", "ok"],
  ])("%s %s after the statement: %s", async (severity, code, outcome) => {
    const dial = async () => answering(said(severity, code), complete);
    expect(await outcomeOf("postgres", add, { dial })).toBe(outcome);
  });

  it("any error before the statement has no effect, and a close after it is unknown", async () => {
    const outcomes = [scripted(said("FATAL", "57P03")), scripted(ready)].map((socket) =>
      outcomeOf("postgres", add, { dial: async () => socket }),
    );
    expect(await Promise.all(outcomes)).toEqual(["no effect", "unknown"]);
  });

  it("a standby is ready only when its primary has had its first status", async () => {
    const driver = await driverOf("postgres");
    const readyIf = (isKnown: string) =>
      driver.ready(
        labWith({ dial: async (node: string) => answering(row(node === "A" ? isKnown : "5432")) }),
      );
    expect([await readyIf("f"), await readyIf("t")]).toEqual([expect.stringContaining("not reported"), true]);
  });
});

it.each([
  [["-READONLY You can't write against a read only replica.\r\n"], "no effect"],
  [[], "unknown"],
  [[":1\r\n", ":1\r\n"], "ok"],
  [[":1\r\n", ":0\r\n"], "unknown"],
  [[":1\r\n", "-UNBLOCKED force unblock from blocking operation\r\n"], "unknown"],
  [[":1\r\n", "-ERR WAIT cannot be used with replica instances.\r\n"], "unknown"],
])("Redis answers a write and its WAIT with %j: %s", async (answers, outcome) => {
  const dial = async (_node: string, port: string) =>
    port === "sentinel"
      ? scripted("+OK\r\n", "*2\r\n+host\r\n+1\r\n")
      : scripted("+OK\r\n", "*1\r\n+master\r\n", ...answers);
  expect(await outcomeOf("redis-sentinel", add, { dial, settings: { wait: 1 } })).toBe(outcome);
});

/** A text is the code of a socket's error. */
const gateway = (...replies: (string | object)[]) => ({
  async http() {
    const reply = replies.shift();
    if (typeof reply === "string") throw Object.assign(new Error(reply), { code: reply });
    return reply;
  },
});
const ok = (json: object) => ({ status: 200, json });

describe("etcd", () => {
  it.each([
    ["ECONNREFUSED", "no effect"],
    ["ECONNRESET", "unknown"],
    [{ status: 503, json: { code: 14, message: "etcdserver: request timed out" } }, "unknown"],
    [{ status: 503, json: { code: 14, message: "etcdserver: leader changed" } }, "unknown"],
    [{ status: 504, json: { code: 4, message: "context deadline exceeded" } }, "unknown"],
    // The gateway leaves out a field that is false.
    [ok({ header: {} }), false],
    [ok({ header: {}, succeeded: true }), true],
  ])("answers a cas with %j: %s", async (reply, outcome) => {
    expect(await outcomeOf("etcd", { f: "cas", value: [1, 2] }, gateway(reply))).toBe(outcome);
  });

  it("a node that goes down after the lead was handed over has not refused it", async () => {
    const status = ok({ leader: "1", header: { member_id: "2" } });
    const members = ok({ members: [{ ID: "1", name: "A" }] });
    expect(await outcomeOf("etcd", { f: "lead" }, gateway(status, members, ok({}), "ECONNREFUSED"))).toBe(
      "unknown",
    );
  });
});

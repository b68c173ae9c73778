import { describe, expect, it } from "vitest";
import type { Source } from "../../../../shared/contract/source.ts";
import type { Detail, TraceEvent } from "../../../../shared/events/event.ts";
import { Redaction } from "../../../../shared/formats/export/redaction.ts";

const event = (node: string, name: string, detail: Detail, more: object = {}) =>
  ({
    node,
    life: 1,
    seq: 1,
    at: 0,
    type: "local",
    op: "internal",
    name,
    clock: null,
    detail,
    ...more,
  }) as TraceEvent;

const clusterWith = (settings: Detail, kind = "/home/ann/shop/system.yaml") =>
  event("lab", "cluster", { kind, features: [kind === "program" ? kind : "system"], settings });

function redactionOf(cluster: TraceEvent, events: readonly TraceEvent[] = [], text = ""): Redaction {
  const variables = { MAIL_API_KEY: "inherited-value", PWD: "/srv/work", HOME: "/home/bob" };
  const redaction = new Redaction(cluster, sourceOf(text), { home: "/home/bob", variables });
  redaction.learn(events);
  return redaction;
}

const sourceOf = (text: string): Source => ({
  format: 1,
  kind: "scenario",
  file: "s.yaml",
  text,
  seed: 1,
  holds: true,
});

const settings = {
  accessKey: "AKIA0123456789",
  secret: 'it\'s "odd"',
  db_token: "redis",
  num_tokens: 256,
  useToken: true,
};

it("hides the settings that name a secret, and no count or switch", () => {
  const cluster = clusterWith(settings);
  expect(redactionOf(cluster).event(cluster).detail).toMatchObject({
    kind: "./system.yaml",
    settings: { accessKey: "***", secret: "***", db_token: "***", num_tokens: 256, useToken: true },
  });
});

it("hides a secret in the command of a program", () => {
  const cluster = clusterWith(
    { command: ["/usr/bin/python3", "/home/ann/p/a.py", "--api-key", "one-1234", "--token=two-1234", "-v"] },
    "program",
  );
  const redaction = redactionOf(cluster);
  expect(redaction.event(cluster).detail!["settings"]).toEqual({
    command: ["/usr/bin/python3", "./a.py", "--api-key", "***", "--token=***", "-v"],
  });
  expect(redaction.text("one-1234 and two-1234")).toBe("*** and ***");
});

describe("a log line or a statement", () => {
  const redaction = redactionOf(clusterWith(settings));

  it.each([
    ["key AKIA0123456789, or AKIA012345…", "key ***, or ***…"],
    [String.raw`{"a":"it's \"odd\""} it's%20%22odd%22`, '{"a":"***"} ***'],
    ["mail inherited-value in /srv/work", "mail *** in /srv/work"],
    ["redis, not redisson", "***, not redisson"],
    ["authorization: Basic YW5uOng= and Bearer e.y.J-x", "authorization: Basic *** and Bearer ***"],
    ['{"refresh_token": "a b", "n": 1}', '{"refresh_token": "***", "n": 1}'],
    ["GET /a?apiKey=abc123&b=1", "GET /a?apiKey=***&b=1"],
    ["postgres://ann:hunter2@db", "postgres://ann:***@db"],
    ["at file:///home/ann/shop/lib/a.js, /home/ann/b and /home/bob/c", "at file:///./lib/a.js, ~/b and ~/c"],
    ["../../ann/shop/system.yaml", "./system.yaml"],
    ["HSET ann private_key abc123 age 3", "HSET ann private_key *** age 3"],
    [
      "INSERT INTO t (id, api_key) VALUES ('a', 'abcd1234')",
      "INSERT INTO t (id, api_key) VALUES ('a', '***')",
    ],
  ])("loses its secret: %s", (text, shown) => expect(redaction.text(text, "statement")).toBe(shown));

  it.each([
    "UPDATE locks SET token = 34 WHERE token = $1",
    "SELECT api_key FROM users",
    "fencing_token=a1b2c3 idempotency_token=d4e5f6",
    "/home/anna/shop",
  ])("stays: %s", (text) => expect(redaction.text(text, "statement")).toBe(text));

  it("keeps the name of a process that equals a secret", () => {
    const line = event("db", "log", { process: "redis", text: "the token expired" });
    expect(redaction.event(line)).toBe(line);
  });
});

it("never changes the keys, values and idempotency keys of clients, wherever they are quoted", () => {
  const value = { token: "AKIA0123456789", file: "/home/bob/a" };
  const text = `steps:\n  - do: { put: { node: a, key: "token:ann", value: AKIA0123456789, token: retry-1234 } }\n`;
  const events = [
    event("app", "request", { f: "put", value }, { key: "token:ann" }),
    event("app", "reply", { ok: true, value }),
    event("n1", "request", { body: '{"type":"write","value":"password=mine1234"}' }),
    event("lab", "request-ended", { key: "token:ann", value: "inherited-value" }),
    event(
      "app",
      "SET",
      { port: "redis", text: "SET token:ann AKIA0123456789 /home/bob/a token=retry-1234" },
      { type: "send" },
    ),
    event("n1", "log", { text: "wrote password=mine1234" }),
  ];
  const redaction = redactionOf(clusterWith(settings), events, text);
  expect(events.map((each) => redaction.event(each))).toEqual(events);
  expect(redaction.source(sourceOf(text))!.text).toBe(text);
});

it("keeps the layout of a scenario, and hides its secrets in comments, aliases and steps", () => {
  const text = `name: &pw plain-1234 # plain-1234
cluster:
  kind: /home/ann/shop/system.yaml
  settings:
    password: *pw
    private_key: |
      first-line
      second-line
    port: 5
steps:
  - do: { note: second-line }
`;
  expect(redactionOf(clusterWith({}), [], text).source(sourceOf(text))!.text).toBe(`name: &pw "***" # ***
cluster:
  kind: "./system.yaml"
  settings:
    password: *pw
    private_key: "***"
    port: 5
steps:
  - do: { note: "***" }
`);
});

/** The whole statements and answers that the decoders of databases find. Texts have one character for each byte. */
import { describe, expect, it } from "vitest";
import { decoderFor } from "../../../../../shared/kinds/system/decoders/all.ts";

/** Each statement with its answers. No decoded text may have the password "hunter2". */
function decode(name: "postgres" | "resp", out: string, back: string): string[] {
  const decoder = decoderFor(name);
  const messages = [
    ...decoder.read("out", Buffer.from(out, "latin1")),
    ...decoder.read("back", Buffer.from(back, "latin1")),
  ];
  expect(JSON.stringify(messages)).not.toContain("hunter2");
  const answers = messages.flatMap(({ answer, consequences }) => answer ?? consequences ?? []);
  return messages
    .flatMap(({ statement }) => statement ?? [])
    .map((statement) =>
      [statement, ...answers.filter(({ number }) => number === statement.number)]
        .map(({ text }) => text)
        .join(" → "),
    );
}

const fromHex = (hex: string) => Buffer.from(hex, "hex").toString("latin1");
const int = (value: number, bytes = 4) => fromHex(value.toString(16).padStart(2 * bytes, "0"));
const list = (items: readonly string[]) => int(items.length, 2) + items.join("");
const values = (all: readonly string[]) => list(all.map((value) => int(value.length) + value));
const message = (type: string, body = "") => type + int(body.length + 4) + body;
const query = (text: string) => message("Q", `${text}\0`);
const parse = (text: string) => message("P", `s\0${text}\0\0\0`);
const execute = (all: readonly string[], formats = list([])) =>
  message("B", `\0s\0${formats}${values(all)}${formats}`) + message("E", "\0\0\0\0\0");
const columns = (names: readonly string[], type = 25) =>
  message("T", list(names.map((name) => `${name}\0${int(0, 6)}${int(type)}${int(0, 8)}`)));
const row = (...all: string[]) => message("D", values(all));
const complete = (tag: string) => message("C", `${tag}\0`);
const error = (text: string) => message("E", `SERROR\0C42601\0M${text}\0\0`);
const sync = message("S");
const ready = message("Z", "I");
const startUp = message("", "\0\x03\0\0password\0hunter2\0\0") + message("p", "hunter2\0");
const postgres = (out: string[], back: string[]) =>
  decode("postgres", startUp + out.join(""), message("R", int(0)) + ready + back.join(""));

describe("PostgreSQL", () => {
  it("keeps a long statement whole, with its rows", () => {
    const text = `select ${"a + ".repeat(200)}a, b from t`;
    const back = [columns(["a", "b"]), row("1", "x"), row("2", "y"), complete("SELECT 2"), ready];
    expect(postgres([query(text)], back)).toEqual([`${text} → (1, x), (2, y)`]);
  });

  it.each([
    ["select /* the user's */ $1, 'x'", ["k"], "select /* the user's */ 'k', 'x'"],
    ["update t set v = '--' -- it's one\n where k = $1", ["k"], "update t set v = '--' where k = 'k'"],
    ["insert $1, $2", ["x".repeat(20_000), "k"], "insert 'a value of 20 kB', 'k'"],
  ])("finds the parameters of %j", (text, given, shown) => {
    expect(postgres([parse(text), execute(given)], [])).toEqual([shown]);
  });

  it("pairs the answers of a pipeline, also after an error has skipped a statement", () => {
    const out = [
      parse("insert $1, '$1'"),
      execute(["1"]),
      execute(["it's"]),
      execute(["3"]),
      sync,
      execute(["4"]),
      sync,
    ];
    const back = [
      complete("INSERT 0 1"),
      error("no"),
      ready,
      complete("INSERT 0 2"),
      error("at commit"),
      ready,
    ];
    expect(postgres(out, back)).toEqual([
      "insert 1, '$1' → 1 row → rolled back",
      "insert 'it''s', '$1' → ERROR: no",
      "insert 3, '$1' → skipped",
      "insert 4, '$1' → 2 rows → ERROR: at commit",
    ]);
  });

  it.each([
    [23, "fffffffe", "-2"],
    [20, "7fffffffffffffff", "9223372036854775807"],
    [701, "3ff8000000000000", "1.5"],
    [1700, "0003000140000002000109291a2c", "-12345.67"],
    [1700, "0001fffe000000051388", "0.00005"],
    [1005, "000000010000000000000015000000020000000100000002002900000002002a", "'{41,42}'"],
    [16, "01", "'t'"],
    [25, "6162", "'ab'"],
    [2950, "00112233445566778899aabbccddeeff", "'00112233-4455-6677-8899-aabbccddeeff'"],
    [17, "0001", String.raw`'\x0001'`],
  ])("reads the binary type %i in parameters and rows: %s", (type, hex, literal) => {
    const out = [parse("select $1"), message("D", "Ss\0"), sync];
    const back = [message("t", list([int(type)])), columns(["a"], type), ready];
    const decoder = decoderFor("postgres");
    const read = (direction: "out" | "back", ...parts: string[]) =>
      decoder.read(direction, Buffer.from(parts.join(""), "latin1"));
    read("out", startUp, ...out);
    read("back", ...back);
    expect(read("out", execute([fromHex(hex)], list([int(1, 2)])))[0]?.statement?.text).toBe(
      `select ${literal}`,
    );
    expect(read("back", row(fromHex(hex)), complete("SELECT 1"))[1]?.answer?.text).toBe(
      literal.replaceAll("'", ""),
    );
  });

  it.each([
    [
      query("alter role a PASSWORD 'hunter2'"),
      error('near "hunter2"'),
      "a statement with a password → ERROR: 42601",
    ],
    [
      parse("update u set passwd = $1") + execute(["hunter2"]),
      complete("UPDATE 1"),
      "a statement with a password → 1 row",
    ],
    [
      query("table u"),
      columns(["name", "password"]) + row("a", "hunter2") + complete("SELECT 1"),
      "table u → (a, ***)",
    ],
    [parse("table u") + execute([]), row("hunter2") + complete("SELECT 1"), "table u → 1 row"],
    [parse("insert $1") + execute(['{"password":"hunter2"}']), "", `insert '{"password ***'`],
    [query("select dblink('postgres://a:hunter2@b')"), "", "select dblink('postgres://a:***@b')"],
  ])("records no password: %#", (out, back, shown) => {
    expect(postgres([out], [back])).toEqual([shown]);
  });
});

const array = (...words: string[]) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join("")}`;

it.each([
  ["resp", "", "INCR k\r\n", "", (count: number) => `:${count}\r\n`, ""],
  [
    "postgres",
    startUp + parse("a"),
    execute([]),
    sync,
    (count: number) => complete(`UPDATE ${count}`),
    ready,
  ],
  [
    "postgres",
    startUp + parse("a"),
    execute([]) + sync,
    "",
    (count: number) => complete(`UPDATE ${count}`) + ready,
    "",
  ],
] as const)(
  "%s marks what does not fit of a long pipeline, and goes on: %#",
  (name, start, request, end, answer, done) => {
    const decoder = decoderFor(name);
    const read = (direction: "out" | "back", text: string) =>
      decoder.read(direction, Buffer.from(text, "latin1"));
    const answers = Array.from({ length: 13_000 }, (_, index) => answer(index + 1));
    const messages = [
      ...read("out", start + request.repeat(answers.length) + end),
      ...read("back", answers.slice(0, 100).join("")),
      ...read("out", request + end),
      ...read("back", answers.slice(100).join("") + done + answer(13_001) + done),
    ];
    const paired = messages.flatMap(({ statement }) =>
      statement && !statement.unpaired ? statement.number : [],
    );
    const given = messages.flatMap((each) => each.answer ?? []);
    expect(paired.length).toBeLessThan(answers.length);
    expect(paired.at(-1)).toBe(13_001);
    expect(given.map(({ number }) => number)).toEqual(paired);
    expect(given.map(({ text }) => Number(text.replaceAll(/\D/gu, "")))).toEqual(paired);
  },
);

describe("Redis", () => {
  it("awaits no answers while they are turned off", () => {
    const out = "CLIENT REPLY OFF;INCR a;CLIENT REPLY ON;client reply skip;INCR b;INCR c;".replaceAll(
      ";",
      "\r\n",
    );
    expect(decode("resp", out, "+OK\r\n:3\r\n").filter((line) => line.includes("→"))).toEqual([
      "CLIENT REPLY ON → OK",
      "INCR c → 3",
    ]);
  });

  it("takes a reply for a message only while there are subscriptions", () => {
    const back = [
      "subscribe c 1",
      "subscribe d 2",
      "message c hi",
      "unsubscribe c 1",
      "unsubscribe d 0",
      "message hello",
    ].map((words) => array(...words.split(" ")));
    expect(decode("resp", "SUBSCRIBE c d\r\nUNSUBSCRIBE\r\nHGETALL h\r\n", back.join(""))).toContain(
      "HGETALL h → message hello",
    );
  });

  it("pairs the answers of a pipeline, without its heartbeats", () => {
    const out = "MULTI\r\nINCR k\r\nEXEC\r\nPING\r\nMGET a b c d e f g h i\r\n";
    expect(decode("resp", out, "+OK\r\n+QUEUED\r\n*1\r\n:7\r\n+PONG\r\n-LOADING not yet\r\n")).toEqual([
      "MULTI → OK",
      "INCR k → QUEUED",
      "EXEC → 7",
      "MGET a b c d e f g h i → LOADING not yet",
    ]);
  });

  it("keeps the keys and arguments of a script, however long that is", () => {
    const out = array("eval", "return\n  1", "0") + array("eval", "x".repeat(20_000), "1", "k", "");
    expect(decode("resp", out, ":1\r\n$-1\r\n")).toEqual([
      'EVAL "return 1" 0 → 1',
      'EVAL "a script of 20 kB" 1 k "" → nil',
    ]);
  });

  it.each([
    ["AUTH hunter2", "+OK\r\n"],
    ["HELLO 3 AUTH a hunter2", "-ERR unknown command 'HELLO', with args beginning with: 'hunter2'\r\n"],
    ["CONFIG SET a 1 b 2 c 3 d 4 requirepass hunter2", "+OK\r\n"],
    ["CONFIG GET *", array("masterauth", "hunter2")],
    ["ACL SETUSER a >hunter2", "-ERR Error in ACL SETUSER modifier '>hunter2'\r\n"],
    ["MIGRATE host 1 k 0 5 AUTH2 a hunter2", "+OK\r\n"],
    ["HSET user password hunter2", ":1\r\n"],
    ["HGETALL user", array("password", "hunter2")],
    ["MULTI\r\nHGET user password\r\nEXEC", `+OK\r\n+QUEUED\r\n${array("hunter2")}`],
    ["SET url redis://:hunter2@cache", "+OK\r\n"],
  ])("records no password of %j", (command, answer) => {
    expect(decode("resp", `${command}\r\n`, answer).at(-1)).toContain(" → ");
  });
});

const insert = (table: string) =>
  postgres([parse(`INSERT INTO ${table} VALUES ($1, $2)`) + execute(["ann", "x"])], []);

it("records a password that no word announces, as the manual warns", () => {
  expect(insert("users")).toEqual(["INSERT INTO users VALUES ('ann', 'x')"]);
  expect(insert("users (name, password)")).toEqual(["a statement with a password"]);
  expect(decode("resp", "SET login:ann x\r\nHSET ann password x\r\n", "")).toEqual([
    "SET login:ann x",
    "HSET ann password ***",
  ]);
});

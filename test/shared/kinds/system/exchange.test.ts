import { expect, it } from "vitest";
import { exchangeOf, matcherOf } from "../../../../shared/kinds/system/exchange.ts";

const frame = (type: string, body: string) => `${type}\0\0\0${String.fromCodePoint(4 + body.length)}${body}`;
const sql = (statement: string, tag: string, state: string) =>
  exchangeOf("postgres", frame("Q", `${statement}\0`), frame("C", `${tag}\0`) + frame("Z", state));
const redis = (words: string[], answer = "+OK\r\n") =>
  exchangeOf(
    "resp",
    `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join("")}`,
    answer,
  );
const http = (line: string, status = 200) =>
  exchangeOf(undefined, `${line} HTTP/1.1\r\n\r\n`, `HTTP/1.1 ${status} X`);

it("takes only what has changed something for good as a write", () => {
  const all = [
    sql("end", "COMMIT", "I"),
    sql("insert into t values (1)", "INSERT 0 1", "I"),
    sql("insert into t values (1)", "INSERT 0 1", "T"),
    sql("select 1", "SELECT 1", "I"),
    redis(["set", "k", "secret"]),
    redis(["GET", "k"]),
    http("POST /pay?card=1"),
    http("GET /seats"),
  ];
  expect(all.map((each) => `${each!.name} ${each!.isWrite}`).join(", ")).toBe(
    "COMMIT true, INSERT true, INSERT false, SELECT false, SET true, GET false, POST /pay true, GET /seats false",
  );
});

it.each([
  ["with p as (insert into t values (1) returning *) select * from p", "SELECT 1", true],
  ["select pay (1)", "SELECT 1", true],
  ['select * from "pay"(1)', "SELECT 1", true],
  ["select shop.count(1)", "SELECT 1", true],
  ["select * into u from t", "SELECT 1", true],
  ["execute pay", "SELECT 1", true],
  ["do $$ begin perform pay(1); end $$", "DO", true],
  ["truncate t", "TRUNCATE TABLE", true],
  ["with p as (select count(*) from t where a in (1, 2)) select updated_at from p", "SELECT 1", false],
  ["set search_path = shop", "SET", false],
  ["commit", "ROLLBACK", false],
])("%s with the tag %s is a write: %s", (statement, tag, isWrite) => {
  expect(sql(statement, tag, "I")!.isWrite).toBe(isWrite);
});

it("knows a bound statement as a read only with its text, and waits for the end of its answer", () => {
  const bind = frame("B", "\0s\0") + frame("S", "");
  const complete = frame("C", "SELECT 1\0");
  const isWrite = (request: string) => exchangeOf("postgres", request, complete + frame("Z", "I"))!.isWrite;
  expect([bind, frame("P", "s\0select 1\0") + bind].map(isWrite)).toEqual([true, false]);
  expect(exchangeOf("postgres", bind, complete)).toBeNull();
});

it.each([
  ["JSON.SET k $ 1", true],
  ["ZRANGESTORE a b 0 1", true],
  ["PUBLISH orders 1", true],
  ["PUBLISH __sentinel__:hello 1", false],
  ["ZRANGEBYSCORE a 0 1", false],
])("Redis' %s is a write: %s", (command, isWrite) => {
  expect(redis(command.split(" "))!.isWrite).toBe(isWrite);
});

it("finds a write behind a read in a pipeline", () => {
  expect(http("GET / HTTP/1.1\r\n\r\nPOST /pay")!.isWrite).toBe(true);
  expect(exchangeOf("resp", "GET k\r\nINCR k\r\n", ":1\r\n")!.isWrite).toBe(true);
});

it("leaves handshakes alone, and requests that have not been carried out", () => {
  expect(
    exchangeOf("postgres", "\0\0\0\u0009\0\u0003\0\0\0", frame("R", "\0\0\0\0") + frame("Z", "I")),
  ).toBeNull();
  expect(redis(["SET", "k", "1"], "+QUEUED\r\n")).toBeNull();
  expect(http("POST /pay", 100)).toBeNull();
});

it("finds whole words in any case, and has no wildcards", () => {
  expect(matcherOf("COMMIT")(sql("begin isolation level read committed", "BEGIN", "T")!)).toBe(false);
  expect(matcherOf("update seats")(sql(`UPDATE seats set a = '${"x".repeat(50)}'`, "UPDATE 1", "T")!)).toBe(
    true,
  );
  expect(matcherOf("SET k")(redis(["set", "k", "1"])!)).toBe(true);
  const matches = matcherOf("POST /book | POST /pay|(.*");
  expect(["POST /pay/7", "POST /payout", "GET /pay"].map((line) => matches(http(line)!))).toEqual([
    true,
    false,
    false,
  ]);
});

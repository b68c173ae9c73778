import { expect, it } from "vitest";
import { matcherOf } from "../../../../shared/kinds/system/exchange.ts";
import type { Detail } from "../../../../shared/events/event.ts";
import { lostRequestOf } from "../../../../shared/trace/faults/hits.ts";
import { TraceBuilder } from "../../trace/events.ts";
import { connect, frame, http, redis, sql } from "./connection.ts";

it("takes only what has changed something for good as a write", () => {
  const all = [
    sql("insert into t values (1)", "INSERT 0 1", "I"),
    sql("insert into t values (1)", "INSERT 0 1", "T"),
    sql("select 1", "SELECT 1", "I"),
    redis(["set", "k", "secret"]),
    redis(["GET", "k"]),
    http("POST /pay?card=1"),
    http("GET /seats"),
  ];
  expect(all.map((each) => `${each!.name} ${each!.effect}`).join(", ")).toBe(
    "INSERT write, INSERT none, SELECT none, SET write, GET none, POST /pay write, GET /seats none",
  );
});

it("marks a request that it cannot read as unnamed", () => {
  expect(connect()("\u0001\u0002", "\u0003")).toMatchObject({ isUnnamed: true, effect: "unknown" });
  for (const named of [http("POST /pay"), redis(["set", "k", "v"])])
    expect(named).not.toHaveProperty("isUnnamed");
});

const nameOf = (detail: Detail) => lostRequestOf(new TraceBuilder().local("A", "answer-lost", { detail }));

it("names the request of a lost answer unless it is marked as unnamed, whatever the placeholder says", () => {
  expect(nameOf({ request: "SET" })).toBe("SET");
  expect(nameOf({ request: "unreadable", isUnnamed: true })).toBeNull();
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
  expect(sql(statement, tag, "I")!.effect !== "none").toBe(isWrite);
});

it.each([
  ["select a from prices", "none"],
  ["select pay(a) from prices", "unknown"],
  ["with p as (delete from prices where password = $1) select 1", "unknown"],
])("knows %s, which was prepared before the loss began, at the end of its answer", (text, effect) => {
  const ask = connect("postgres");
  ask(frame("P", `s\0${text}\0\0\0`) + frame("S", ""), frame("1", "") + frame("Z", "I"), false);
  expect(ask(frame("B", "\0s\0") + frame("E", "\0") + frame("S", ""), frame("C", "SELECT 1\0"))).toBeNull();
  const exchange = ask("", frame("Z", "I"))!;
  expect(exchange.effect).toBe(effect);
  expect(matcherOf("from prices")(exchange)).toBe(true);
});

it.each([
  ["select a from t for update", "none"],
  ["select pay(1)", "unknown"],
  ["delete from t;select 1", "write"],
  ["delete from t;savepoint s;rollback to s", "write"],
  ["delete from t;rollback and chain", "none"],
])("a COMMIT after %s has the effect %s", (statements, effect) => {
  const ask = connect("postgres");
  for (const text of ["begin", ...statements.split(";")])
    expect(sql(text, text.split(" ")[0]!.toUpperCase(), "T", ask)!.effect).toBe("none");
  expect(sql("end", "COMMIT", "I", ask)).toMatchObject({ name: "COMMIT", effect });
});

it.each([
  ["select id from t order by id", "SELECT 2", "write"],
  ["select id from t order by id", "SELECT 0", "unknown"],
  ["select count(*) from t", "SELECT 1", "unknown"],
  ["select 0 union select id from t", "SELECT 1", "unknown"],
  ["select id from times", "SELECT 1", "unknown"],
])("a DELETE within WITH, then %s with the tag %s, has the effect %s", (query, tag, effect) => {
  expect(sql(`with t as (delete from jobs returning id) ${query}`, tag, "I")!.effect).toBe(effect);
});

it.each([
  ["with t as (insert into paid values (7)) select 1", "write"],
  [
    'WITH t AS (\n  INSERT INTO shop."Paid" (a, b) VALUES($1, $2) RETURNING a\n) SELECT count(*) FROM t',
    "write",
  ],
  ["with t as (insert into paid values (7) on conflict do nothing) select 1", "unknown"],
  ["with t as (insert into paid select * from due) select 1", "unknown"],
  ["with t as (insert into paid (select 7 from due) union values (8) except values (8)) select 1", "unknown"],
  ["with t as (insert into paid values (7) except select a from paid) select 1", "unknown"],
  ["with t as (insert into paid values (7) limit 0) select 1", "unknown"],
  ["select 'with t as (insert into paid values (7))'", "unknown"],
])("an INSERT within WITH is a write only if it always has a row: %s", (statement, effect) => {
  expect(sql(statement, "SELECT 1", "I")!.effect).toBe(effect);
});

it("takes no statement as a write that an error has rolled back", () => {
  const answer = frame("C", "DELETE 1\0") + frame("E", "\0") + frame("Z", "I");
  expect(connect("postgres")(frame("Q", "delete from t; select 1/0\0"), answer)!.effect).toBe("none");
});

it.each([
  ["EVALSHA a 0", "-NOSCRIPT No", "refused"],
  ["EVALSHA a 0", "-ERR in line 2", "unknown"],
  ["INCR k", "-READONLY No", "refused"],
  ["INCR k", ":-1", "write"],
  ["VSIM k ELE a", "*0", "unknown"],
  ["SET k 1 NX", "$-1", "unknown"],
  ["SET k 1 GET", "$-1", "write"],
  ["ZCOUNT k 0 1", ":1", "none"],
  ["BRPOP k 1", "*-1", "none"],
  ["ZPOPMIN k", "*0", "none"],
  ["ZPOPMIN k", "*2;$1;a;$1;0", "write"],
  ["SPOP k 2", "~0", "none"],
  ["LPOP k", "_", "none"],
  ["LPOP k", "$0;", "write"],
  ["LPOP k 1", "*1;$0;", "write"],
  ["RPOP k", "$1;0", "write"],
  ["GETDEL k", "$-1", "none"],
  ["SMOVE a b m", ":0", "none"],
  ["SMOVE a b m", ":1", "write"],
  ["MIGRATE h 1 k 0 9", "+NOKEY", "none"],
  ["XREADGROUP GROUP g c STREAMS s 0", "%0", "none"],
  ["XREADGROUP GROUP g c STREAMS s 0", "%1;$1;s;*0", "none"],
  ["XREADGROUP GROUP g c STREAMS s >", "*1;*2;$1;s;*1;*2;$3;1-0;*2;$1;f;$1;v", "write"],
  ["XCLAIM s g c 0 1-0", "*0", "none"],
  ["XAUTOCLAIM s g c 0 0", "*3;$3;0-0;*0;*0", "none"],
  ["XAUTOCLAIM s g c 0 0 JUSTID", "*3;$3;0-0;*1;$3;1-0;*0", "write"],
  ["JSON.ARRPOP k", "*0", "unknown"],
  ["MULTI;LLEN k;ZPOPMIN z;EXEC", "+OK;+QUEUED;+QUEUED;*2;:3;*0", "none"],
  ["MULTI;GET k;LPOP l;EXEC", "+OK;+QUEUED;+QUEUED;*2;$-1;$1;a", "write"],
  ["MULTI;LPOP l;INCR k;EXEC", "+OK;+QUEUED;+QUEUED;*2;$-1;:1", "write"],
  ["MULTI;GET k;EXEC", "+OK;+QUEUED;*1;:1", "none"],
  ["MULTI;INCR k;EXEC", "+OK;+QUEUED;*-1", "none"],
  ["MULTI;INCR k;GET k;EXEC", "+OK;+QUEUED;+QUEUED;*2;:1;:1", "write"],
  ["GET k", "?", "unknown"],
])("Redis' %s with the answer %s has the effect %s, and `after` matches it", (request, answer, effect) => {
  const [out, back] = [request, answer].map((text) => `${text};`.replaceAll(";", "\r\n"));
  const exchange = connect("resp")(out!, back!)!;
  expect(exchange.effect).toBe(effect);
  expect(matcherOf(request.split(";")[0])(exchange)).toBe(true);
});

it.each([
  ["JSON.SET k $ 1", true],
  ["ZRANGESTORE a b 0 1", true],
  ["PUBLISH orders 1", true],
  ["PUBLISH __sentinel__:hello 1", false],
  ["ZRANGEBYSCORE a 0 1", false],
])("Redis' %s is a write: %s", (command, isWrite) => {
  expect(redis(command.split(" "))!.effect !== "none").toBe(isWrite);
});

it("finds a write behind a read in a pipeline", () => {
  expect(http("GET / HTTP/1.1\r\n\r\nPOST /pay")!.effect).toBe("write");
  const ask = connect("resp");
  expect(ask("GET k\r\nINCR k\r\n", ":1\r\n")!.effect).toBe("none");
  expect(ask("", ":2\r\n")).toMatchObject({ name: "INCR", effect: "write" });
});

it("leaves requests alone that have not been carried out", () => {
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

it.each([
  ["select round(a) from t where k = 'x1'", "SELECT 1", ["round"]],
  ["select Pay(round(1)), count(*)", "SELECT 1", ["pay", "round"]],
  ["call report(1)", "CALL", ["CALL", "report"]],
  ["do $$ begin end $$", "DO", ["DO"]],
  ["with t as (delete from jobs returning id) select id from t", "SELECT 0", ["SELECT delete from jobs"]],
  ["with t as (insert into paid select 7) select 1", "SELECT 1", ["SELECT insert into paid"]],
  ["update jobs set a = 1 where false", "UPDATE 0", ["UPDATE"]],
  ["insert into t values (1) on conflict do nothing", "INSERT 0 0", ["INSERT"]],
])("cannot tell whether %s wrote, and names the reason without its values", (statement, tag, doubts) => {
  expect(sql(statement, tag, "I")).toMatchObject({ effect: "unknown", doubts });
});

it("keeps all possible writes of a transaction, and tells scripts apart", () => {
  const ask = connect("postgres");
  for (const text of ["select pay(1)", "select round(1)"]) sql(text, "SELECT 1", "T", ask);
  expect(sql("commit", "COMMIT", "I", ask)!.doubts).toEqual(["pay", "round"]);
  expect(redis(["EVALSHA", "a1", "1", "k"])!.doubts).toEqual(["EVALSHA a1"]);
});

it.each([
  ["DEL k", ":0", "none"],
  ["DEL k", ":1", undefined],
  ["SETNX k 1", ":0", "none"],
  ["LINSERT k BEFORE a b", ":-1", "none"],
  ["HSET k f 1", ":0", undefined],
  ["ZADD k 1 m", ":0", undefined],
  ["DECR k", ":0", undefined],
  ["SINTERSTORE k a b", ":0", undefined],
  ["INCR k;DEL l", ":1;:0", undefined],
  ["DEL l;INCR k", ":0;:1", undefined],
  ["DEL l;EVALSHA a 0;DEL m", ":0;:0;:0", "unknown"],
  ["MULTI;ZCARD k;ZREMRANGEBYSCORE k 0 1;EXEC", "+OK;+QUEUED;+QUEUED;*2;:3;:0", "none"],
  ["MULTI;SREM k a;LREM l 0 a;EXEC", "+OK;+QUEUED;+QUEUED;*2;:1;:0", undefined],
  ["MULTI;SREM k a;LREM l 0 a;EXEC", "+OK;+QUEUED;+QUEUED;*2;-WRONGTYPE No;:0", "none"],
  ["MULTI;DECR k;DEL l;EXEC", "+OK;+QUEUED;+QUEUED;*2;:0;:0", undefined],
  ["MULTI;LPOP k;DEL l;EXEC", "+OK;+QUEUED;+QUEUED;*2;$1;a;:0", undefined],
  ["MULTI;EVALSHA a 0;DEL l;EXEC", "+OK;+QUEUED;+QUEUED;*2;:0;:0", "unknown"],
])("Redis' %s with the answer %s stays a write, with the actual effect %s", (request, answer, actual) => {
  const [out, back] = [request, answer].map((text) => `${text};`.replaceAll(";", "\r\n"));
  const { effect, actualEffect } = connect("resp")(out!, back!)!;
  expect([effect, actualEffect]).toEqual(["write", actual]);
});

/** The names that the lab gives the writes on a connection, and what `writes` matches. No name may have "v4lue". */
import { expect, it } from "vitest";
import { matcherOf } from "../../../../shared/kinds/system/exchange.ts";
import { connect, frame, http, redis, sql } from "./connection.ts";

const extended = (text: string, tag: string) =>
  connect("postgres")(
    frame("P", `\0${text}\0\0\0`) +
      frame("B", "\0\0\0\0\0\u0001\0\0\0\u0005v4lue\0\0") +
      frame("E", "\0\0\0\0\0") +
      frame("S", ""),
    frame("1", "") + frame("2", "") + frame("C", `${tag}\0`) + frame("Z", "I"),
  );
const inserted = (statement: string) => sql(statement, "INSERT 0 1", "I")!;

function committed(...statements: string[]) {
  const ask = connect("postgres");
  for (const text of ["begin", ...statements]) sql(text, text.split(" ")[0]!.toUpperCase(), "T", ask);
  return sql("commit", "COMMIT", "I", ask)!;
}

it.each([
  ["insert into refunds values ('v4lue', $1)", "INSERT 0 1", "INSERT INTO refunds"],
  ["INSERT\n\tINTO Refunds(ref)VALUES(1)", "INSERT 0 1", "INSERT INTO refunds"],
  ['insert into "public"."refunds" values (1)', "INSERT 0 1", "INSERT INTO refunds"],
  ['insert into shop . "Re;""funds" values (1)', "INSERT 0 1", 'INSERT INTO shop."Re;""funds"'],
  ["insert into r\xc3\xbcck values (1)", "INSERT 0 1", "INSERT INTO rück"],
  ["insert into t values (1) on conflict (a) do update set a = 2", "INSERT 0 1", "INSERT INTO t"],
  ["insert into t values (1) on conflict do nothing", "INSERT 0 0", "INSERT INTO t"],
  ["update only seats s set password = 'v4lue'", "UPDATE 1", "UPDATE seats"],
  ["delete from t where a in (select a from u for update skip locked)", "DELETE 1", "DELETE FROM t"],
  ["merge into t using u on (a = b) when matched then update set a = 1", "MERGE 1", "MERGE INTO t"],
  [
    "with d as (delete from a returning *) insert into b table d",
    "INSERT 0 1",
    "DELETE FROM a; INSERT INTO b",
  ],
  ["truncate table t", "TRUNCATE TABLE", "TRUNCATE t"],
  ["copy t (a) from stdin", "COPY 1", "COPY t"],
  ["call shop.pay('v4lue')", "CALL", "CALL shop.pay"],
  ["execute pay('v4lue')", "INSERT 0 1", "EXECUTE pay"],
  ["select count(*), shop.pay('v4lue(1)')", "SELECT 1", "SELECT shop.pay"],
  ["do $$ begin (insert into v4lue); end $$", "DO", "DO"],
  ["create table t (a text default 'v4lue')", "CREATE TABLE", "CREATE"],
  ["/* /* */ (update v4lue */ -- (update v4lue\ninsert into t values (1)", "INSERT 0 1", "INSERT INTO t"],
  ["insert into t values ('it''s (update v4lue', E'\\' (update v4lue')", "INSERT 0 1", "INSERT INTO t"],
  ["insert into t values (E'a'\n'\\' (update v4lue')", "INSERT 0 1", "INSERT INTO t"],
  ["insert into t values ($a$ $$ (update v4lue $a$, '\\' (update v4lue')", "INSERT 0 1", "INSERT INTO t"],
  [`insert into t values ('${"(update v4lue ".repeat(2_000)}')`, "INSERT 0 1", "INSERT INTO t"],
])("names statement %# in both protocols, and finds it by that name", (statement, tag, name) => {
  for (const exchange of [sql(statement, tag, "I")!, extended(statement, tag)!]) {
    expect(exchange.writes).toEqual([name]);
    expect(matcherOf(undefined, [name])(exchange)).toBe(true);
  }
});

it("names each statement of a simple query that has several", () => {
  const ask = connect("postgres");
  const answer = ["SELECT 1", "INSERT 0 1", "UPDATE 1"].map((tag) => frame("C", `${tag}\0`)).join("");
  const query = frame("Q", "select ';';; insert into a values (1); update b set c = 1\0");
  for (let round = 0; round < 2; round += 1)
    expect(ask(query, answer + frame("Z", "I"))!.writes).toEqual(["INSERT INTO a; UPDATE b"]);
});

it("names a COMMIT after the writes of its transaction", () => {
  const [insert, update] = ["insert into a values (1)", "update b set c = 1"];
  expect(committed(insert, "select 1", update, insert).writes).toEqual(["INSERT INTO a; UPDATE b"]);
  expect(committed(insert, "rollback and chain", update).writes).toEqual(["UPDATE b"]);
  expect(committed("select 1").writes).toEqual([]);
});

it("matches the response that makes a named write durable, and one with all the writes of a transaction", () => {
  const [refund, audit] = ["insert into refunds values (1)", "insert into audit values (1)"];
  const all = [
    sql(refund, "INSERT 0 1", "T")!,
    committed(refund),
    committed(audit),
    committed(audit, refund),
  ];
  expect(all.map(matcherOf(undefined, ["INSERT INTO refunds"]))).toEqual([false, true, false, true]);
  expect(all.map(matcherOf("INSERT", ["INSERT INTO refunds"]))).toEqual([true, false, false, false]);
  const both = matcherOf(undefined, ["INSERT INTO refunds; INSERT INTO audit"]);
  expect(all.map(both)).toEqual([false, false, false, true]);
  const either = matcherOf(undefined, ["INSERT INTO refunds", "INSERT INTO audit"]);
  expect(all.map(either)).toEqual([false, true, true, true]);
});

it.each([
  ["refunds_log", false],
  ["refund", false],
  ["refunds$1", false],
  ["refunds.log", false],
  ["old.refunds", false],
  ['"Refunds"', false],
  ['"refunds log"', false],
  ["audit select 'insert into refunds' union", false],
  ["public.REFUNDS", true],
  ['"refunds"', true],
])("an INSERT into %s is one into refunds: %s", (table, isMatch) => {
  for (const name of ["INSERT INTO refunds", 'insert public."refunds"'])
    expect(matcherOf(undefined, [name])(inserted(`insert into ${table} values (1)`))).toBe(isMatch);
});

it.each([
  ["INCR balance:v4lue", ":1", ["INCR balance:*"]],
  ["RPUSH refunds v4lue", ":1", ["RPUSH"]],
  ["SET v4lue:a 1", "+OK", ["SET"]],
  ["EVALSHA v4lue 0", "-NOSCRIPT No", ["EVAL"]],
  ["FCALL pay 1 v4lue", ":1", ["FCALL pay"]],
  ["GET balance:v4lue", ":1", []],
  ["INCR paid:1;DEL due:1", ":1;:1", ["INCR paid:*", "DEL due:*"]],
  [
    "MULTI;INCR paid:1;GET k;DEL due:1;EXEC",
    "+OK;+QUEUED;+QUEUED;+QUEUED;*3;:1;:1;:1",
    ["INCR paid:*; DEL due:*"],
  ],
])("Redis' %s with the answer %s has the writes %j", (request, answer, writes) => {
  const [out, back] = [request, answer].map((text) => `${text};`.replaceAll(";", "\r\n"));
  expect(connect("resp")(out!, back!)!.writes).toEqual(writes);
});

it.each([
  ["POST /api/v1/accounts/v4lue/pay?card=v4lue", ["POST /api/v1/accounts/*/pay"]],
  ["DELETE /users/ann@example.com", ["DELETE /users/*"]],
  ["GET /a HTTP/1.1\r\n\r\nPUT /seats/7", ["PUT /seats/*"]],
  ["GET /seats", []],
])("%j has the writes %j", (line, writes) => {
  expect(http(line)!.writes).toEqual(writes);
});

it("matches whole paths and key prefixes, and any target of a verb alone", () => {
  const lines = ["POST /pay/7", "POST /pay/ann.lee", "POST /payout/7", "POST /pay/7/undo", "PUT /pay/7"];
  const requests = lines.map((line) => http(line)!);
  expect(requests.map(matcherOf(undefined, ["POST /pay/*"]))).toEqual([true, true, false, false, false]);
  const commands = ["paid:1", "paid_log:1", "paid"].map((key) => redis(["SET", key, "1"])!);
  expect(commands.map(matcherOf(undefined, ["SET paid:*"]))).toEqual([true, false, false]);
  expect(commands.map(matcherOf(undefined, ["SET"]))).toEqual([true, true, true]);
  expect(matcherOf(undefined, ["SET"])(connect()("SET \u0001", "\u0003")!)).toBe(false);
});

/** A user's module: each mistake in it gets a sentence with its file and line, and changes nothing. */
import { describe, expect, it } from "vitest";
import { loadAlgorithm } from "../../../../../../shared/kinds/algorithm/load.ts";
import { asNodeId } from "../../../../../../shared/ids.ts";
import { Schema } from "../../../../../../shared/node/tables/schema.ts";
import { userModulesText, withUserModules } from "../../../../../../shared/kinds/store/tables/modules.ts";
import { runQuery } from "../../../../../../shared/kinds/store/tables/query.ts";
import { Runtime } from "../../../../../../shared/kinds/store/tables/runtime.ts";
import { quotations } from "../../../../../docs/guides/guide.ts";
import { loaded, manual, stock, stock2 } from "./modules.ts";

const chance = "Math.random()";
const context = { now: 5, random: () => 0.5, node: asNodeId("A") };

function running(text: string, file?: string) {
  const runtime = new Runtime([loaded(text, file)]);
  const call = (reducer: string, args?: unknown) =>
    runtime.call({ module: "stock", reducer, args }, context).outcome;
  const ask = (query: string, args?: unknown) =>
    runQuery(runtime.tables, runtime.modules, { module: "stock", query, args });
  return { call, ask, tables: runtime.tables };
}

/** `take` runs this after it has written its row, on line 17. */
const taking = (code: string) => stock.replace(/(sold_out[^]*?)return left;/, `$1${code}`);

const named = (...texts: string[]) =>
  userModulesText(withUserModules(texts.map((text, index) => loaded(text, `${index}.js`))));

const read = (text: string, module = "stock", version = 1) =>
  new Schema(withUserModules([loaded(text)])).read(
    { module, table: "items", key: "tea", row: 3 },
    { [module]: version },
  );

it("a module that is run as an algorithm says how to start it", () => {
  expect(() => loadAlgorithm({ file: "stock.js", text: stock })).toThrow(/^stock\.js:1: .*--module FILE/);
});

describe("a call", () => {
  it("changes the tables, or is refused with the module's own code", () => {
    const { call, ask } = running(stock);
    expect(call("receive", { item: "tea", count: 1 })).toEqual({ ok: true, result: 1, changed: 1 });
    expect(call("take", { item: "tea" })).toMatchObject({ result: 0 });
    expect(call("take", { item: "tea" })).toEqual({
      ok: false,
      error: { code: "sold_out", message: "There is not enough tea left." },
    });
    expect(ask("left", { item: "tea" })).toEqual({ ok: true, result: 0 });
  });

  it.each([
    [{ item: 1, count: 1.5 }, '"item" must be a string; "count" must be an integer'],
    [{ itme: "tea" }, '"itme" is not an argument; "item" is missing'],
    [["tea"], "The arguments must be an object"],
  ])("is refused with the arguments %j", (args, problem) => {
    const message = `stock.take was called wrongly. It takes item, count. ${problem}.`;
    expect(running(stock).call("take", args)).toEqual({
      ok: false,
      error: { code: "bad_arguments", message },
    });
  });

  it.each([
    ["return item.no.such;", "17: TypeError: Cannot read properties of undefined"],
    ['throw "no";', "17: Error: no."],
    [
      "for (;;) try { while (true); } catch {}",
      "17: RangeError: The loop has not ended after 1,000,000 steps",
    ],
    ["const f = () => f(); f();", "17: RangeError: The calls are more than 1000 deep"],
    ['Math["ran" + "dom"]();', "17: RangeError: Math.random gives other numbers in each run: use `random()`"],
    [
      'tables.put("items", item, new Map());',
      "17: TypeError: the row for items holds an object that is not a plain",
    ],
    [
      'tables.put("items", item);',
      "17: TypeError: the row for items holds something that is not JSON (undefined)",
    ],
    ['tables.put("other", item, 1);', "17: TypeError: module stock has no table other: it has items."],
    ['tables.put("items", 7, 1);', "17: TypeError: the key of a row of stock.items is not a text"],
    [
      'tables.put("items", item, "x".repeat(2 ** 20));',
      "17: TypeError: one call may write and return at most",
    ],
    [
      'tables.put("items", item, []); tables.get("items", item).push(1);',
      "17: TypeError: This value is read-only",
    ],
    ["return () => 1;", "13: TypeError: what it returned holds something that is not JSON (function)."],
  ])("changes nothing after `%s`", (code, sentence) => {
    const { call, ask } = running(taking(code));
    call("receive", { item: "tea", count: 2 });
    expect(call("take", { item: "tea" })).toMatchObject({
      error: {
        code: "reducer_failed",
        message: expect.stringContaining(`stock.take has a bug and changed nothing: stock.js:${sentence}`),
      },
    });
    expect(ask("left", { item: "tea" })).toEqual({ ok: true, result: 2 });
  });

  it("fails as the manual quotes it", () => {
    const outcome = running(stock.replace("count = 1", "count")).call("take", { item: "tea" });
    expect(quotations(manual)).toContain(outcome.ok || outcome.error.message);
  });

  it.each(["let calls = 0;|calls++;", "const seen = [];|seen.push(1);"])(
    "cannot keep state in `%s`",
    (code) => {
      const [declaration, change] = code.split("|");
      const outcome = running(`${taking(change!)}${declaration!}`).call("take", { item: "tea", count: 0 });
      expect(outcome).toMatchObject({
        error: { message: expect.stringMatching(/stock\.js:17: .*in a table/) },
      });
    },
  );

  it("gets rows in the order of their keys, whatever the order in which they came", () => {
    const { call } = running(taking('return [...tables.rows("items")].map(([key]) => key);'));
    for (const item of ["c", "a", "b"]) call("receive", { item, count: 1 });
    expect(call("take", { item: "a" })).toMatchObject({ result: ["a", "b", "c"] });
  });

  it("is ended when it lists a table again and again", () => {
    const { call } = running(taking('for (;;) tables.rows("items");'));
    for (let item = 0; item < 100; item++) call("receive", { item: `${item}`, count: 1 });
    expect(call("take", { item: "1" })).toMatchObject({
      error: { message: expect.stringContaining("stock.js:17: RangeError: one call may list at most") },
    });
  });

  it("may be written in TypeScript", () => {
    const typed = stock.replace("{ query,", "{ type Module, query,").replace(/\};\n$/, "} satisfies Module;");
    expect(running(typed, "stock.ts").call("receive", { item: "tea", count: 1 })).toMatchObject({ ok: true });
  });
});

describe("a file", () => {
  it.each([
    ["return left;", "return left left;", /^stock\.js:11: /],
    ["export default", "const stock =", /^stock\.js: The file has no default export/],
    ["(tables, { item, count })", "async (tables, { item, count })", /^stock\.js:8: .*must not be async/],
    ["return left;", "return Date.now();", /^stock\.js:11: Date reads the real clock.*use `now`/],
    ["return left;", `return ${chance};`, /^stock\.js:11: Math\.random gives other numbers/],
    ['"lightcone/log"', '"zod"', /^stock\.js:1: The file can import only "lightcone\/log".*"string"/],
    ['"lightcone/log"', '"lightcone"', /^stock\.js:1: .*: import from "lightcone\/log"/],
    ['"integer"', '"int"', /^stock\.js:\d+: the type of the argument count must be "string", /i],
    [/receive: reducer\(.*?\}, /, "receive: (", /^stock\.js:8: receive is not a reducer: import reducer/],
    ["queries:", "querys:", /^stock\.js:20: a module has no field "querys".*"queries"/],
    ["  migrations: [],\n", "", /^stock\.js:3: "migrations" must be a list: write \[\] for none\.$/],
    ["version: 1", "version: 0", /^stock\.js:5: "version" must be a whole number from 1\.$/],
    ['"stock"', '"my/stock"', /^stock\.js:4: "name" must be a letter/],
    ['"stock"', '"bank"', /^stock\.js:4: Lightcone has a module "bank" of its own: choose another name\.$/],
    ['"stock"', '"strong-stock"', /^stock\.js:4: names that begin with "strong-" are those of replicated/],
  ])("is refused with %s as %s", (from, to, sentence) => {
    expect(() => loaded(stock.replace(from, to))).toThrow(sentence);
  });

  it("is refused when another has its name", () => {
    expect(() => loaded(stock, "copy.js", [loaded(stock)])).toThrow(
      /^copy\.js:4: stock\.js has a module "stock" too/,
    );
  });

  it.each([
    ["version: 3", /^stock\.js:23: the migration to version 3 is missing/],
    ["version: 1", /^stock\.js:22: "version" is 1, but a migration leads to 2/],
  ])("is refused when its migrations do not fit %s", (version, sentence) => {
    expect(() => loaded(stock2.replace("version: 2", version))).toThrow(sentence);
  });

  it("is known by its text, but not by its line ends, its file's name or its place in the list", () => {
    const others = ["a", "b", "c", "d"].map((letter) => stock.replace("stock", letter.repeat(30)));
    expect(named()).toBe("none");
    expect(named(stock)).toMatch(/^stock@1#\w{12}$/);
    expect(named(stock.replaceAll("\n", "\r\n"), ...others)).toBe(named(...others, stock));
    expect(named(...others, stock.replace("< 0", "< 1"))).not.toBe(named(...others, stock));
    expect(named(...others, stock)).toHaveLength(80);
  });
});

describe("old rows", () => {
  it.each(["stock", "strong-stock"])("of %s are migrated, and stay in their tables", (module) => {
    const moving = stock2.replace("...mutation,", '...mutation, module: "bank",');
    expect(read(moving, module)).toEqual([{ module, table: "items", key: "tea", row: { left: 3, sold: 0 } }]);
  });

  it("are refused without their migration, as the manual quotes it", () => {
    const quoted = quotations(manual).find((sentence) => sentence.includes("no migration"))!;
    expect(() => read(stock.replace("version: 1", "version: 2"))).toThrow(quoted);
  });

  it("are refused by an earlier version", () => {
    expect(() => read(stock, "stock", 2)).toThrow(
      "are of version 2, and stock.js has version 1: use the version",
    );
  });

  it.each([
    [
      "row, sold: 0",
      "row, sold: mutation.no.such",
      /\(stock\.js:28: TypeError: Cannot read .*\): correct the migration\.$/,
    ],
    ["row, sold: 0", "row, sold: NaN", /\(stock\.js:24: TypeError: the new row holds the number NaN\)/],
    [/\[(\{ \.\.\.mutation.*\})\]/, "$1", /\(stock\.js:24: TypeError: a migration must return a list/],
  ])("are refused when the migration has %s as %s", (from, to, sentence) => {
    expect(() => read(stock2.replace(from, to))).toThrow(sentence);
  });
});

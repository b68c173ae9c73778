/** The guard keeps the meaning of correct code, and gives each mistake its line. */
import { describe, expect, it } from "vitest";
import { compile } from "../../../shared/guard/compile.ts";
import type { Printed } from "../../../shared/guard/types.ts";

const chance = "Math.random()";
const advice = { clock: "CLOCK", chance: "CHANCE", waiting: "WAITING", outside: "OUTSIDE", state: "STATE" };
const imports = { lib: { double: (n: number) => 2 * n } };

const evaluated = (text: string, file = "f.ts", print?: (printed: Printed) => void) =>
  compile({ file, text }, advice).evaluate({ imports, stepsMax: 10_000, ...(print && { print }) });

/** Calls the default export, and returns "line: message" of what it throws. */
function mistakeOf(...lines: string[]): string {
  const file = evaluated(lines.join("\n"));
  try {
    (file.exported as () => void)();
  } catch (error) {
    return `${file.lineOf(error)}: ${(error as Error).message}`;
  }
  return "none";
}

describe("correct code", () => {
  it.each([
    "let n = 0; a: b: for (let i = 0; i < 3; i++) for (const j of [1, 2]) { if (j > 1) continue a; n++ } return n",
    "let n = 0; do n++; while (n < 3) n *= 2; while (n < 9) if (n % 2) n += 2; else n++; return n",
    "let n = 1\nconst f = () => n\n;[n] = [5]\n++n\nreturn f()",
    "let s = ''; for (const k in { a: 1, b: 2 }) switch (k) { case 'a': s += 1; default: s += 2 } return s",
    "class A { #n = 1; static s = 2; static { A.s++ } get n() { return this.#n } }\nclass B extends A { m = A.s; constructor() { super() } }\nreturn [new B().n, new B().m]",
    "const f = (a, b = () => a, ...c) => ({ a, b: b(), c }); return [f(1), f.length, f.name]",
    "const f = a => b => `${a}${[b].map(c => c + 1)}`; return f(1)(2)",
    "let a, b; const set = () => { ({ a, b = 2 } = { a: 1 }); a ||= 3; (b)++ }; set(); return [a, b]",
    "try { (() => { throw 'text' })() } catch (e) { return typeof e } finally { g() } function g() {}",
    "const process = { Date: 1 }, { Date } = process; if (Date) { var self = 2 } return [Date, self, Math.max(1, 2)]",
    "function f() { return arguments.length } return f(\n...[1, 2],\n(3, 4),\n)",
    "const o = { __proto__: null, a: 1, [`b`]: class {}, f() { return this?.a } }; return [o.f(), o.toString, o.g?.(\n1)]",
    "const t = (s, ...v) => s.raw.join('|') + v; return t`a$$${1}b` + /}\\/$/.source // comment",
  ])("means the same: %s", (body) => {
    // oxlint-disable-next-line typescript/no-implied-eval
    const plain = (new Function(body) as () => unknown)();
    for (const file of ["f.js", "f.ts"])
      expect((evaluated(`export default () => {${body}\n}`, file).exported as () => unknown)()).toEqual(
        plain,
      );
  });

  it.each([
    "\uFEFF#!/usr/bin/env node\r\nexport default 4",
    "import { double as twice, type T } from 'lib'; import type U from 'other'; export default twice(2) as T",
    "import * as lib from 'lib'; export const two = 2; export default lib.double(two)",
    "export { four as default }; enum E { A = 4 } interface I {} const four: number = E.A satisfies number",
    "class Counts extends Map { get(key) { return super.get(key) ?? 4 } } export default new Counts().get(1)",
    "let sum = 0; [1, 3].forEach((n) => (sum += n)); const console = sum; export default console",
  ])("has its export: %s", (text) => {
    expect(evaluated(text).exported).toBe(4);
  });

  it("may bind a method of a class at the top of the file", () => {
    const text = "class A { constructor() { this.f = this.f.bind(this) } f() { return 4 } }";
    expect((evaluated(`${text} export default () => new A().f()`).exported as () => number)()).toBe(4);
  });

  it("may use every method of the console", () => {
    const printed: string[] = [];
    evaluated("console.group('a'); console.time(); console.groupEnd()", "f.js", ({ text }) =>
      printed.push(text),
    );
    expect(printed).toEqual(["a"]);
  });

  it("gets a fresh budget for each call, also after one that has used it up", () => {
    const count = evaluated("export default (n) => { for (let i = 0; i < n; i++); return n }").exported as (
      n: number,
    ) => number;
    expect([count(9_000), count(9_000)]).toEqual([9_000, 9_000]);
    expect(() => count(Infinity)).toThrow("has not ended");
    expect(count(9_000)).toBe(9_000);
  });

  it("prints with lines", () => {
    const printed: Printed[] = [];
    evaluated("const o = { s: new Set(['a']) }; o.o = o\n\nconsole.log('x', o, 1n)", "f.js", (line) =>
      printed.push(line),
    );
    expect(printed).toEqual([{ line: 3, text: 'x { s: ["a"], o: … } 1' }]);
  });
});

it.each(
  [
    ["type T = {\n a: 1\n}\nconst a = ;", /^f.ts:4: The file has a syntax error: Unexpected token\.$/],
    ["let a;\nlet a;", /^f.ts:2: .*already been declared/],
    [" \n", /^f.ts: The file is empty/],
    ["//".repeat(600_000), /^f.ts: The file is larger than 1 MB/],
    ["[".repeat(100_000), /^f.ts(:1)?: The file (is nested too deeply|has a syntax error)/],
    ["\nimport fs from 'node:fs'; fs", /^f.ts:2: The file can import only "lib", not "node:fs"/],
    ["import { duble } from 'lib'; duble", /^f.ts:1: .*did you mean "double"/],
    ["() => import('lib')", /^f.ts:1: The file cannot use import\(\)/],
    ["export * from 'lib'", /^f.ts:1: The file cannot export from/],
    ["\nmodule.exports = {}", /^f.ts:2: module belongs to CommonJS/],
    ["const count = 1;\n() => cuont", /^f.ts:2: cuont is not defined: did you mean "count"\?$/],
    ["() => {\n{ let a }\na = 1 }", /^f.ts:3: a is not defined/],
    [`() => {\nDate.now()\n${chance} }`, /^f.ts:2: Date .*CLOCK/],
    ["() => ({ performance })", /CLOCK/],
    [`() => ${chance}`, /^f.ts:1: Math.random .*CHANCE/],
    ["const { random } = Math;\nrandom()", /^f.ts:2: Math.random .*CHANCE/],
    ["() => setTimeout(() => {})", /setTimeout .*WAITING/],
    ["({\nasync f() {} })", /^f.ts:2: A function must not be async.*WAITING/],
    ["function* f() {}", /must not be a generator: return an array/],
    ["await 1", /cannot use await/],
    ["() => process.env", /OUTSIDE/],
    ["() => fetch('')", /OUTSIDE/],
    ["() => globalThis.x", /STATE/],
    ["() => { Array.prototype.last = 1 }", /Array is shared.*STATE/],
    ["() => eval('1')", /^f.ts:1: eval/],
    ["\nfor (;;) {}", /^f.ts:2: The loop has not ended after 10,000 steps/],
    ["const o = {};\nexport default {\n a: 1,\n b: o.x.y,\n}", /^f.ts:4: Cannot read/],
    ["\nObject.keys(\n{ a: null }.a,\n)", /^f.ts:2: Cannot convert/],
  ].map(([text, sentence]) => [(text as string).slice(0, 60), text as string, sentence as RegExp] as const),
)("refuses %j", (_, text, sentence) => {
  expect(() => evaluated(text)).toThrow(sentence);
});

it("says when a file has the wrong ending", () => {
  expect(() => evaluated("let a: number", "f.js")).toThrow(/^f.js:1: .*give the file the extension \.ts/);
  expect(() => evaluated("1", "f.py")).toThrow(/^f.py: The file is not TypeScript or JavaScript/);
});

describe("a call", () => {
  it("names the loop that does not end, and not a helper or a loop around it", () => {
    const helper = "function helper() { for (let i = 0; i < 100; i++); }";
    expect(
      mistakeOf(helper, "export default () => { for (const a of [1, 2])", "while (a)", "helper() }"),
    ).toMatch(/^3: The loop/);
  });

  it("cannot catch the end of its budget", () => {
    expect(mistakeOf("export default () => { try {", "for (;;); } catch {} }")).toMatch(/^2: The loop/);
  });

  it("ends a recursion at the same depth on every host", () => {
    expect(mistakeOf("", "const f = () => f()", "export default f")).toMatch(
      /^2: The calls are more than 1000 deep/,
    );
    expect(mistakeOf("const f = (n = 50) => n && f(n - 1) + f(n - 1)", "export default f")).toMatch(
      /^1: The function has not returned/,
    );
  });

  it("has the line where it threw, also after a helper has returned", () => {
    expect(mistakeOf("const f = () => {", "throw { a: 1 } }", "export default () => f()")).toBe(
      "2: { a: 1 }",
    );
    expect(mistakeOf("const f = () => null", "export default () => {", "f().x }")).toMatch(/^3: Cannot read/);
    expect(mistakeOf("export default () => { let a = {}", "while (!a.x)", "a = null }")).toMatch(
      /^2: Cannot read/,
    );
  });

  it.each([
    ["let n = 0", "n++"],
    ["var n = 0", "[n] = [1]"],
    ["const next = (() => { let n = 0; return () =>", "++n })(); const f = next; {}", "f()"],
    ["const all = { list: [] }", "all.list.push(1)"],
    ["const seen = new Set()", "seen.add(1)"],
    ["const map = new Map([[1, {}]])", "map.get(1).x = 1"],
    ["function f() {}", "f.calls = 1"],
    ["class C { n = 0; up() {", "this.n++ } }; const c = new C()", "c.up()"],
  ])("cannot keep state in %s", (first, ...rest) => {
    const lines = [first, ...rest.slice(0, -1), `export default () => { ${rest.at(-1)} }`];
    expect(mistakeOf(...lines)).toMatch(/^2: .*STATE$/);
  });
});

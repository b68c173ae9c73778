import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, sep } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { importPlugIn, PlugInError } from "../../../main/plug-ins/plug-in.ts";

const dir = realpathSync(mkdtempSync(join(tmpdir(), "lightcone plug-in #")));
afterAll(() => rmSync(dir, { recursive: true, force: true }));
// What a file is must not depend on the package around it.
writeFileSync(join(dir, "package.json"), '{"type": "commonjs"}');

function write(name: string, text: string | Buffer): string {
  writeFileSync(join(dir, name), text);
  return join(dir, name);
}

const imported = (name: string, text: string | Buffer) => importPlugIn(write(name, text), "export default 1");
const short = ({ message }: Error) => message.replaceAll(dir + sep, "");

async function refusal(file: string): Promise<string> {
  const error: unknown = await importPlugIn(file, "export default 1").catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(PlugInError);
  return short(error as Error);
}

describe("a plug-in", () => {
  it.each([
    ["module.js", "export default await Promise.resolve(7);"],
    ["common.js", 'require("node:fs");\nmodule.exports = 7;'],
    ["typed.ts", "const seven: number = 7;\nexport default seven;"],
    [
      "class.ts",
      'import { Stats } from "node:fs";\nimport { Nope } from "./types";\nenum E { A = 7 }\nclass C { constructor(readonly e: E | Nope | Stats) {} }\nexport default new C(E.A).e;',
    ],
    ["windows.js", Buffer.from("\uFEFFconst a = 7;\r\nexport default a;\r\n", "utf16le")],
  ])("%s is imported", async (name, text) => {
    expect((await imported(name, text)).exported).toBe(7);
  });

  it("imports its own files, however TypeScript's users write their names", async () => {
    write("part.ts", "export const part: number = 2;");
    const names = ["./part", "./part.js", "./part.ts"];
    const imports = names.map((name, at) => `import { part as p${at} } from "${name}";`).join("\n");
    expect((await imported("whole.ts", `${imports}\nexport default p0 + p1 + p2;`)).exported).toBe(6);
  });

  it("finds the running product without an install", async () => {
    const text = 'import own from "lightcone/package.json" with { type: "json" };\nexport default own.name;';
    expect((await imported("product.js", text)).exported).toBe("lightcone");
  });

  it.each([
    [
      "syntax.js",
      "const a = 1;\nconst = 2;\nexport default a;",
      /^syntax\.js:2: the file has a syntax error/,
    ],
    ["syntax.ts", "\n\nexport default (a: ) => 1;", /^syntax\.ts:3: the file has a syntax error/],
    ["throws.ts", "type A = 1;\n\nnull.a;\nexport default 1;", /^throws\.ts:3: .* loaded: TypeError: Cannot/],
    ["text.js", 'throw "no";\nexport default 1;', /^text\.js: the file failed while it was loaded: no\.$/],
    [
      "none.js",
      "export const a = 1;",
      /^none\.js: the file has no default export: write export default 1\.$/,
    ],
    [
      "package.js",
      '\nimport "no-such-package";',
      /^package\.js:2: the import "no-such-package" was not found/,
    ],
    [
      "library.js",
      'import "lightcone/clock";',
      /^library\.js:1: .* Lightcone has no library of this name\.$/,
    ],
    ["name.js", '\nimport { nope } from "node:fs";\nexport default nope;', /^name\.js:2: .*'nope'/],
    ["store.py", "print(1)", /^store\.py is not JavaScript or TypeScript/],
    ["packed.js", Buffer.from([0x1f, 0x8b, 8, 0]), /^packed\.js is not UTF-8 text/],
  ])("%s is refused with a sentence", async (name, text, sentence) => {
    expect(await refusal(write(name, text))).toMatch(sentence);
  });

  it("that is missing or a folder is refused", async () => {
    mkdirSync(join(dir, "folder.js"));
    expect(await refusal(join(dir, "folder.js"))).toBe("folder.js cannot be read: it is a folder.");
    expect(await refusal(join(dir, "missing.js"))).toMatch(/missing\.js/);
  });

  it("has its later failures and mistakes described with their lines", async () => {
    write("inner.ts", 'export function fail(): never {\n  throw new RangeError("too far");\n}');
    const plugIn = await imported(
      "outer.js",
      'import { fail } from "./inner.ts";\n\nexport default () => fail();',
    );
    const thrown = await Promise.try(plugIn.exported as () => unknown).catch((error: unknown) => error);
    expect(short(plugIn.failure("save failed", thrown))).toBe(
      "inner.ts:2: save failed: RangeError: too far.",
    );
    expect(short(plugIn.mistake("it hangs", plugIn.exported))).toBe("outer.js:3: it hangs.");
  });
});

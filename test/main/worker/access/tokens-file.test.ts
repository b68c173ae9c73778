import { expect, it } from "vitest";
import { parseTokens, tokensAtStart } from "../../../../main/worker/access/tokens-file.ts";
import { tokenOf } from "./tokens.ts";

const [one, two] = [tokenOf("one"), tokenOf("two")];

const atStart = (text: string) => tokensAtStart(parseTokens(text, "tokens"), "tokens");

it("reads names, rights and tokens, however they are spaced", () => {
  const base64 = "q83v+/EjRWeJq83vEjRWeJq83vEjRWeJq83vEjRWeJA=";
  const text = `# NAME RIGHTS TOKEN\r\n\r\napp\tRead, write  ${one} # since May\r\n  ann@example.org operate ${base64}`;
  expect(atStart(text)).toEqual([
    { name: "app", rights: ["read", "write"], token: one },
    { name: "ann@example.org", rights: ["operate"], token: base64 },
  ]);
});

it.each([
  ["only a token", two, "must have three words"],
  ["no token", "b read", "must have three words"],
  ["rights without commas", `b read write ${two}`, "must have three words"],
  ["a token in place of the rights", `b ${two} read`, "has an unknown right"],
  ["a token in place of the name", `${two} read b`, "has a token of fewer than 32"],
  ["the token as its own name", `${two} read ${two}`, "must begin with a name"],
  ["a name that would break a line of the log", `b" read ${two}`, "must begin with a name"],
  ["an unknown right", `b read,admin ${two}`, "has an unknown right"],
  ["an empty right", `b read,,write ${two}`, "has an unknown right"],
  ["a short token", `b read ${two.slice(0, 31)}`, "has a token of fewer than 32"],
  ["a long token", `b read ${two.repeat(13)}`, "has a token of more than 512"],
  ["a token in quotes", `b read "${two}"`, "has a token with a character other than"],
  ["a comment that touches the token", `b read ${two}#old`, "has a token with a character other than"],
  ["a name twice", `a write ${two}`, "repeats the name of line 1"],
  ["a token twice", `b write ${one}`, "repeats the token of line 1"],
])("refuses %s by its line, and quotes no token", (_, line, problem) => {
  const parse = () => atStart(`a read ${one}\n\n${line}\n`);
  expect(parse).toThrow(`Line 3 of the tokens file tokens ${problem}`);
  expect(parse).not.toThrow("token-of");
});

it.each(["", "\n", `# a read ${one}\n`])("refuses the file %j, which has no token", (text) => {
  expect(() => atStart(text)).toThrow("The tokens file tokens has no token");
});

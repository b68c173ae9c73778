/** Numbers that JavaScript would round, and values that only EDN has: read, compared and added exactly. */
import { describe, expect, it } from "vitest";
import { checkAnswers } from "../../../shared/checks/check-answers.ts";
import { givenValue, parseEdn } from "../../../shared/checks/reading/edn.ts";
import { fractionOf, sumOf, valueOfFraction } from "../../../shared/checks/sums/exact.ts";
import { canonical, exactNumber, inShort, Numeral, parseJson } from "../../../shared/checks/value.ts";
import { noLimits } from "./histories.ts";
import { read } from "./history-files.ts";

const written = (text: string) => parseEdn(text).map(canonical);

describe("a number", () => {
  it.each([
    ["9007199254740993", "9007199254740993"],
    ["9007199254740992", "9007199254740992"],
    ["-9223372036854775808", "-9223372036854775808"],
    ["0.1", "0.1"],
    ["0.10000000000000000001", "0.10000000000000000001"],
    ["1.50", "1.5"],
    ["100000000000000000000000.00", "1e+23"],
    ["1e400", `1${"0".repeat(400)}`],
    ["-0.0000000000000000001234567890123456789", "-0.0000000000000000001234567890123456789"],
  ])("%s is kept", (text, kept) => {
    expect(canonical(exactNumber(text))).toBe(kept);
    expect(canonical(parseJson(`{"a":[${text}]}`))).toBe(`{"a":[${kept}]}`);
  });

  it("goes out as JSON as it came in", () => {
    expect(JSON.stringify(parseJson("[9007199254740993,0.10000000000000000001]"))).toBe(
      "[9007199254740993,0.10000000000000000001]",
    );
    expect(JSON.stringify([new Numeral("##NaN"), new Numeral("1/3")])).toBe('["##NaN","1/3"]');
    expect(inShort(new Numeral("##NaN"))).toBe("##NaN");
  });

  it.each([
    [["0.1", "0.2"], "0.3"],
    [["9007199254740993", "1"], "9007199254740994"],
    [["0.1", "-0.1"], "0"],
    [["1e-7", "1e21"], "1000000000000000000000.0000001"],
  ])("the sum of %j is %s", (texts, sum) => {
    const fractions = texts.map((text) => fractionOf(exactNumber(text))!);
    expect(canonical(valueOfFraction(sumOf(fractions)))).toBe(sum);
  });
});

describe("EDN", () => {
  it.each([
    ["9007199254740993 9007199254740993N 12N 1.50M", ["9007199254740993", "9007199254740993", "12", "1.5"]],
    ["1/3 2/6 4/2", ["1/3", "1/3", "2"]],
    ["##NaN ##Inf ##-Inf nil", ["##NaN", "##Inf", "##-Inf", "null"]],
    ["#{3 1 20} #{20 3 1} #{:b nil 1}", ["[1,3,20]", "[1,3,20]", '[1,"b",null]']],
    ['#inst "2026-01-02T03:04:05.678-00:00"', ['"2026-01-02T03:04:05.678Z"']],
    ['#uuid "f81d4fae-7dec-11d0-a765-00a0c91e6bf6"', ['"f81d4fae-7dec-11d0-a765-00a0c91e6bf6"']],
    ["#jepsen.history.Op{:f :read} #:a{:b 1, :c/d 2}", ['{"f":"read"}', '{"a/b":1,"c/d":2}']],
    ["\\a \\newline \\{ \\u00e9 (1 [2 ()])", ['"a"', '"\\n"', '"{"', '"é"', "[1,[2,[]]]"]],
    ['"a\\"b\\u00e9\\n" #_ 1 #_ #_ 2 3 4 ; 5', ['"a\\"bé\\n"', "4"]],
    [
      '#object[java.lang.Thread 0x1f "t"] #"a\\d\\"" ^{:a 1} [1]',
      ['["java.lang.Thread","0x1f","t"]', '"a\\\\d\\\\\\""', "[1]"],
    ],
  ])("reads %s", (text, values) => {
    expect(written(text)).toEqual(values);
  });

  it.each(["##Nan", '#inst "noon"', "{:a}", "[1 2", '"a', '"\\q"', "#_", "#tag", "{:a 1 :a 2}"])(
    "refuses %s",
    (text) => {
      expect(() => parseEdn(text)).toThrow();
    },
  );
});

it("a value on a command line is JSON, else EDN, else itself", () => {
  const values = ["0", '"0"', "red", ":a", "nil", "[1,2]", "2/6", "milk and eggs", "(", "9007199254740993"];
  expect(values.map((text) => canonical(givenValue(text)))).toEqual([
    "0",
    '"0"',
    '"red"',
    '"a"',
    "null",
    "[1,2]",
    "1/3",
    '"milk and eggs"',
    '"("',
    "9007199254740993",
  ]);
});

/** A write and a read of the register by two clients, one after the other. */
const writeAndRead = (put: string, got: string) =>
  read(
    `{:process :a, :type :invoke, :f :write, :value ${put}}
{:process :a, :type :ok, :f :write, :value ${put}}
{:process b, :type :invoke, :f :read, :value nil}
{:process b, :type :ok, :f :read, :value ${got}}`,
    "h.edn",
  );

describe("a register", () => {
  it.each([
    ["9007199254740993", "9007199254740992", "invalid"],
    ["9007199254740993", "9007199254740993N", "valid"],
    ["##NaN", "nil", "invalid"],
    ["##NaN", "##NaN", "valid"],
    ["#{1 2}", "#{2 1}", "valid"],
    ["1/3", "0.3333333333333333", "invalid"],
    ["1.0M", "1.00M", "valid"],
  ])("%s written and %s read is %s", (put, got, verdict) => {
    for (const model of ["register", "register-cas"] as const) {
      expect(checkAnswers(model, writeAndRead(put, got), noLimits)).toMatchObject({ verdict });
    }
  });
});

const counted = (added: readonly string[], sum: string) => {
  const lines = [...added.map((value) => ["add", value, value]), ["read", "null", sum]].flatMap(
    ([f, input, output]) => [
      `{"process":0,"type":"invoke","f":"${f}","value":${input}}`,
      `{"process":0,"type":"ok","f":"${f}","value":${output}}`,
    ],
  );
  return checkAnswers("counter", read(lines.join("\n")), noLimits);
};

describe("a counter", () => {
  it.each([
    [["0.1", "0.2"], "0.3", "valid"],
    [["0.1", "0.2"], "0.30000000000000004", "invalid"],
    [["9007199254740992", "1"], "9007199254740993", "valid"],
    [["9007199254740992", "1"], "9007199254740992", "invalid"],
    [["19.99", "-19.99"], "0", "valid"],
    [["1", "2"], "3", "valid"],
  ])("of %j at %s is %s", (added, sum, verdict) => {
    expect(counted(added, sum)).toMatchObject({ verdict });
  });

  it("shows its sums as people write them", () => {
    expect(counted(["0.1", "0.25"], "0.1").counterExample!.why.join(" ")).toContain(
      "the counter is 0.35, but",
    );
  });
});

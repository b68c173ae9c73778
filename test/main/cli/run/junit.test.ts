/** `--junit`: what a course or CI system reads. Python's parser of XML stands for theirs. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { JunitReport, junitXml, withJunit } from "../../../../main/cli/run/junit.ts";
import type { ExpectationResult } from "../../../../shared/scenario/run.types.ts";
import { isMissing } from "../../../installed.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { inProcess } from "../../../command/in-process.ts";

const result = (
  words: string,
  verdict: ExpectationResult["verdict"],
  found = "It is so.",
): ExpectationResult => ({
  words,
  verdict,
  found,
  proof: [],
});

it("has a case for each expectation, and one for a run that ended early", () => {
  const results = [result("a", "holds"), result("a", "violated", "Lost.\nAt n1."), result("b", "unknown")];
  const suite = {
    name: "x",
    verdict: { results, broken: "Cancelled." },
    ms: 2_000,
    seed: 7,
    output: ["1", "2"],
  };
  expect(junitXml([suite])).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="lightcone" tests="4" failures="1" errors="2" time="2.000">
  <testsuite name="x" tests="4" failures="1" errors="2" time="2.000">
    <properties><property name="seed" value="7"/></properties>
    <testcase classname="x" name="a" time="0.500"/>
    <testcase classname="x" name="a (2)" time="0.500">
      <failure type="violated" message="Lost.">Lost.
At n1.</failure>
    </testcase>
    <testcase classname="x" name="b" time="0.500">
      <error type="unknown" message="It is so.">It is so.</error>
    </testcase>
    <testcase classname="x" name="the run reaches its end" time="0.500">
      <error type="unknown" message="Cancelled.">Cancelled.</error>
    </testcase>
    <system-out>1
2</system-out>
  </testsuite>
</testsuites>
`);
});

it.skipIf(isMissing("python3"))("is valid XML whatever a program has printed", () => {
  const text = `</failure>]]>&"'<!-- ${String.fromCharCode(...Array(0x10000).keys())}\ud800`;
  const verdict = { results: [result(text, "violated", text)], broken: text };
  const count =
    "import sys, xml.etree.ElementTree as E; print(len(E.parse(sys.stdin.buffer).findall('.//testcase')))";
  const input = junitXml([{ name: text, verdict, ms: 0, output: [text] }]);
  expect(spawnSync("python3", ["-c", count], { input, encoding: "utf8" })).toMatchObject({
    stdout: expect.stringMatching(/^2\s+$/) as string,
    stderr: "",
  });
});

describe("the file", () => {
  it("holds an error while a run lasts, in place of an earlier pass", () => {
    const file = join(temporaryDir(), "new", "report");
    new JunitReport(file, "x").add({ name: "x", verdict: { results: [], broken: null }, ms: 0 });
    expect(readFileSync(file, "utf8")).toContain('tests="1" failures="0" errors="0"');
    new JunitReport(file, "x").begin();
    expect(readFileSync(file, "utf8")).toContain('tests="1" failures="0" errors="1"');
  });

  it("has the sentence of a command that refuses to run", async () => {
    const file = join(temporaryDir(), "report.xml");
    await expect(withJunit(file, "x", () => Promise.reject(new Error("No such file.")))).rejects.toThrow(
      "No such",
    );
    expect(readFileSync(file, "utf8")).toContain('<error type="unknown" message="No such file.">');
  });

  it("never replaces a program that was named by mistake", () => {
    const file = join(temporaryDir(), "node.py");
    writeFileSync(file, "print(1)");
    expect(() => new JunitReport(file, "x")).toThrow("exists and is not a JUnit report");
  });

  it("of simulate fails when the trace is another one, and may be inside the run's folder", () => {
    const cwd = temporaryDir();
    const words = "simulate 02-reply-before-question --expect-sha256 0 --out run --junit run/report.xml";
    expect(inProcess(words.split(" "), { cwd }).status).toBe(1);
    const xml = readFileSync(join(cwd, "run", "report.xml"), "utf8");
    expect(xml).toContain('failures="1" errors="0"');
    expect(xml).toMatch(/name="the trace is the expected one".*\n\s+<failure/);
  });
});

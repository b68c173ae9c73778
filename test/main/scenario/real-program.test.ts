/** Scenarios of programs on real processes, from their text to the folder that they leave. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runScenario } from "../../../main/scenario/real-run.ts";
import { leaveRun, realRun } from "../../../main/scenario/run-folder.ts";
import { checkModel } from "../../../shared/checks/check-model.ts";
import { JsonLinesReader } from "../../../shared/checks/reading/json-lines.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { codeBlocks, guideText } from "../../docs/guides/guide.ts";
import { cliEntry } from "../../entries.ts";
import { temporaryDir } from "../lab/temporary.ts";

const programs = join(import.meta.dirname, "../../programs");
const node = (file: string) => [process.execPath, join(programs, file)];

const textOf = (command: readonly string[], workload: string, rest: string, nodes = 2) =>
  `name: x\ncluster: { kind: program, nodes: ${nodes}, settings: ${JSON.stringify({ command, workload })} }\n${rest}`;

const play = (text: string) =>
  runScenario({ scenario: parseScenario(text, "x.yaml"), seed: 1, version: "test", workerEntry: "" });

it("the manual's steps lose a value of a program that never retries, and the folder shows it", async () => {
  const example = codeBlocks(guideText("scenarios.md")).find(({ text }) => text.includes("message: 17"))!;
  const command = JSON.stringify(node("wrong/broadcast-flood.mjs"));
  const text = example.text.replace("[python3, ./node.py]", command).replace("calm: 2s", "calm: 100ms");
  const result = await play(text);
  expect(result.verdict).toMatchObject({ verdict: "violated", broken: null });
  expect(result.verdict.results[0]!.found).toMatch(/17.*n2/);
  const folder = temporaryDir();
  const run = realRun("x", text, { seed: 1, version: "test", ...result });
  leaveRun(folder, run, {});
  // The second run knows the files of the first one.
  leaveRun(folder, run, {});
  expect(readdirSync(join(folder, "set-aside"))).toEqual([expect.stringMatching(/-violated$/)]);
  expect(readFileSync(join(folder, "nodes", "n0.stderr"), "utf8")).toContain("17");
  const reader = new JsonLinesReader("history.jsonl");
  reader.push(readFileSync(join(folder, "history.jsonl"), "utf8"));
  const history = reader.end();
  expect(history.filter(({ isFinal }) => isFinal).map(({ events }) => events?.length)).toEqual([2, 2, 2]);
  expect(checkModel("broadcast", history, { states: 1e6, isTimeUp: () => false }).verdict).toBe("invalid");
});

it("nodes that send each other nothing pass a storm, with their warnings", async () => {
  const command = ["sh", "-c", 'echo debug; exec "$0" "$1"', ...node("unique-ids.mjs")];
  const rest = "load: { for: 500ms, rate: 200 }\nstorm: { for: 500ms, faults: [partition, one-way, pause] }";
  const { verdict, results } = (await play(textOf(command, "unique-ids", rest))).verdict;
  expect(results[0]!.evidence!.operations).toMatchObject([{ name: "generate", failed: 0 }]);
  expect([results[0]!.found, ...results[0]!.notes!, verdict]).toEqual([
    expect.stringMatching(/The nodes sent no message to each other.* 1 pause took place\.$/),
    expect.stringMatching(/debug.*This happened 2 times\.$/),
    "holds",
  ]);
});

it("a cut that meets no message is not a pass", async () => {
  const rest = `calm: 0
steps:
  - do: { call: { node: n0, request: { kind: broadcast, message: 1 } } }
  - when: { event: { node: n0, type: receive } }
    do: [{ cut: { from: n1, to: n0 } }, { heal: cuts }]`;
  const { verdict } = await play(textOf(node("broadcast.mjs"), "broadcast", rest));
  expect(verdict.verdict).toBe("unknown");
  expect(verdict.results[0]!.found).toContain("No one-way partition stopped a message");
});

const initOk = String.raw`sed 's/.*"src":\("[^"]*"\).*/{"src":"n0","dest":\1,"body":{"type":"init_ok","in_reply_to":1}}/'`;

it.each([
  ["before init", "exit 3"],
  ["under load", `read init; echo "$init" | ${initOk}; read next; exit 3`],
])("a node that ends %s fails the run at once", async (_, script) => {
  const { verdict } = await play(textOf(["sh", "-c", script], "echo", "load: { for: 1h }", 1));
  expect(verdict).toMatchObject({ verdict: "violated", broken: null });
  expect(verdict.results.at(-1)!.found).toContain("n0 ended with exit code 3");
});

it("a program that cannot be started has no verdict", async () => {
  const { verdict } = await play(textOf([join(programs, "gone")], "echo", "load: { for: 1h }"));
  expect(verdict).toMatchObject({ verdict: "unknown", broken: expect.stringContaining("did not start") });
});

it.each([
  ["run", "a.yaml names code, which would run with all your rights: sh -c 'touch ran'. If you trust it"],
  ["simulate --allow-code", 'cannot be simulated: play the scenario with "lightcone run"'],
])("%s starts nothing", (command, sentence) => {
  const cwd = temporaryDir();
  writeFileSync(join(cwd, "a.yaml"), textOf(["sh", "-c", "touch ran"], "echo", ""));
  const words = [cliEntry, ...command.split(" "), "a.yaml"];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: "utf8", cwd });
  expect(stderr).toContain(sentence);
  expect([status, existsSync(join(cwd, "run-a-1"))]).toEqual([2, false]);
});

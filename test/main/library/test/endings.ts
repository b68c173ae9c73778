/** The ways in which a test can end, each played in a real runner while a node is paused. */
import { existsSync, writeFileSync } from "node:fs";
import { expect } from "vitest";
import { procFile } from "../../../../main/lab/hosting/process-table.ts";
import { eventually } from "../../../eventually.ts";
import { stateOf } from "../../lab/hosting/process-states.ts";
import { Project, type Runner, runners } from "./project.ts";

interface Ending {
  /** The last lines of the test, which never closes its system. */
  readonly code: string;
  /** The test's time limit, which also covers the start. With it, the system gets the test's signal. */
  readonly timeoutMs?: number;
  /** What happens to the runner from outside. */
  readonly blow?: (runnerPid: number, project: Project) => void;
  /** What the runner says. Without a blow, it must also end by itself, with this exit code. */
  readonly says?: RegExp;
  readonly exitCode?: number;
}

const waits = 'await system.wait("1h");';
const isLab = (pid: number) => procFile(pid, "cmdline")?.includes("--lab-of-a-test") === true;

export const endings = {
  fails: {
    code: "await system.verify();",
    says: /violated[^]*report: +\S+lightcone-runs\/\S+\/report\.html/,
    exitCode: 1,
  },
  "throws before the verdict": { code: 'throw new Error("my own");', says: /my own/, exitCode: 1 },
  "forgets to close": { code: "", exitCode: 0 },
  "times out": { code: waits, timeoutMs: 15_000, says: /timed out/, exitCode: 1 },
  "is interrupted by Ctrl+C": { code: waits, blow: (pid) => process.kill(-pid, "SIGINT") },
  "has its runner killed": { code: waits, blow: (pid) => process.kill(pid, "SIGKILL") },
  "has all processes of its runner killed": { code: waits, blow: (pid) => process.kill(-pid, "SIGKILL") },
  "has its lab killed": {
    code: waits,
    blow: (_, project) => process.kill(project.processes().find(isLab)!, "SIGKILL"),
    says: /The lab of this test has ended \(SIGKILL\)/,
    exitCode: 1,
  },
} satisfies Record<string, Ending>;

const testOf = (runner: Runner, { code, timeoutMs }: Ending, system: string) => `
import { existsSync, writeFileSync } from "node:fs";
import { test } from "${runners[runner].from}";
import { startSystem } from "lightcone/test";

test("a paused node", { timeout: ${timeoutMs ?? 120_000} }, async (t) => {
  const system = await startSystem({
    system: "${system}",
    nodes: ["A", "B"],
    expect: [{ operations: { f: "put", count: 2 } }],
    ${timeoutMs === undefined ? "" : "signal: t.signal,"}
  });
  await system.call("A", "put", { key: "k", value: "1" });
  await system.pause("B");
  writeFileSync("paused", "");
  while (!existsSync("seen")) await system.wait(20);
  ${code}
});
`;

export async function expectNothingLeft(
  runner: Runner,
  name: keyof typeof endings,
  system: "./system.yaml" | "postgres" = "./system.yaml",
): Promise<void> {
  const ending: Ending = endings[name];
  const project = new Project();
  writeFileSync(project.at("paused.test.mjs"), testOf(runner, ending, system));
  const { pid, ended } = project.start(runner);
  const isPaused = () => existsSync(project.at("paused"));
  await Promise.race([
    eventually(() => expect(isPaused()).toBe(true)),
    ended.then(({ output }) => expect(isPaused(), output).toBe(true)),
  ]);

  // What is looked for afterwards is there now.
  const sharedMemory = project.sharedMemory();
  expect(project.processes().map(stateOf)).toContain("paused");
  expect(project.leftovers()).toContainEqual(expect.stringMatching(/^lightcone-/));
  expect(sharedMemory.length > 0).toBe(system === "postgres");

  writeFileSync(project.at("seen"), "");
  ending.blow?.(pid, project);
  const { code, output } = await ended;
  if (ending.says !== undefined) expect(output).toMatch(ending.says);
  if (ending.exitCode !== undefined) expect(code, output).toBe(ending.exitCode);
  await eventually(() => expect(project.leftovers(sharedMemory)).toEqual([]));
  expect(existsSync(project.at("lightcone-runs"))).toBe(name !== "has its lab killed");
}

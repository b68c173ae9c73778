/**
 * The parts of the starters that echo does not use. Each gets a timer that asks a service, and then a node that does
 * not exist, which never replies.
 */
import { expect, it } from "vitest";
import { isMissing } from "../../../installed.ts";
import { studentFolder } from "../../kinds/program/cli/student.ts";

function hasRpcAndTimers(file: string, old: string, code: string): void {
  const { start, change, shell } = studentFolder();
  const commands = start(file);
  change(file, old, code);
  const test = commands.pop()!;
  for (const build of commands) expect(shell(build)).toMatchObject({ status: 0, stderr: "" });
  const { stdout, stderr } = shell(`${test} --log-stderr --rate 200`);
  expect(stdout).toContain("verdict: valid");
  expect(stderr.match(/ n0 ts_ok then 0$/gm)!.length).toBeGreaterThan(1);
  expect(shell(`${test} -w unique-ids --time-limit 1`).stdout).toMatch(/generate[^]*verdict: invalid/);
}

it("JavaScript has rpc and timers", () =>
  hasRpcAndTimers(
    "node.js",
    "log(`${nodeId} is one of ${nodeIds.length} nodes`);",
    `every(100, async () => log((await rpc("lin-tso", { type: "ts" })).type, "then", (await rpc("n9", { type: "x" })).code));`,
  ));

it.skipIf(isMissing("python3"))("Python has rpc and timers", () =>
  hasRpcAndTimers(
    "node.py",
    'log(f"{node_id} is one of {len(node_ids)} nodes")',
    `async def ask(): log((await rpc("lin-tso", {"type": "ts"}))["type"], "then", (await rpc("n9", {"type": "x"}))["code"])
    every(0.1, ask)`,
  ),
);

it.skipIf(isMissing("go"))("Go has rpc and timers", () =>
  hasRpcAndTimers(
    "node.go",
    'log.Printf("%s is one of %d nodes", nodeID, len(nodeIDs))',
    `every(100*time.Millisecond, func() { log.Println(rpc("lin-tso", Body{"type": "ts"})["type"], "then", rpc("n9", Body{"type": "x"})["code"]) })`,
  ),
);

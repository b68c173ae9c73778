/** `lightcone run` and `lightcone lab` with a user's algorithm. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { cliEntry } from "../../../entries.ts";
import { writeProbe } from "../../kinds/algorithm/lab/probe.ts";
import { temporaryDir } from "../../lab/temporary.ts";

const text = `import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["A", "B"],
  duration: 200,
  options: { most: 2 },
  state: () => ({ heard: false, most: 2 }),
  start({ state, options, send, peers }) {
    state.most = options.most;
    send(peers, "HELLO", {});
  },
  on: { HELLO: ({ state }) => void (state.heard = true) },
  always: { few: (all) => all.filter((n) => n.state.heard).length <= all[0].state.most },
  atEnd: { "all have heard": (all) => all.every((n) => n.up && n.state.heard) },
});
`;

it("judges the properties of a file with its settings, and leaves a copy of it", () => {
  const cwd = temporaryDir();
  writeProbe(cwd, text, "hello.js");
  const args = [cliEntry, "run", "hello.js", "--json", "--settings", '{"options":{"most":1},"maxDelay":20}'];
  const { status, stdout } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
  expect(JSON.parse(stdout).verdict).toMatchObject({
    broken: null,
    results: [{ verdict: "violated", found: expect.stringMatching(/^"few" is false/) }, { verdict: "holds" }],
  });
  expect(status).toBe(1);
  expect(readFileSync(join(cwd, "run-hello-1", "hello.js"), "utf8")).toBe(text);
});

it.each([
  [["wrong.ts"], 1, /^wrong\.ts:1: The default export is not an algorithm/],
  [["wrong.ts", "--resume"], 2, /wrong\.ts and --resume both say which cluster to run/],
])("lab %j is refused", (given, code, sentence) => {
  const cwd = temporaryDir();
  writeProbe(cwd, "export default 3", "wrong.ts");
  const args = [cliEntry, "lab", ...given, "--no-open", "--data-dir", "lab"];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
  expect([status, stderr]).toEqual([code, expect.stringMatching(sentence)]);
});

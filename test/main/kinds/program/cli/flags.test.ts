/** From the words of `maelstrom test` to a scenario. Nothing runs. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { addArgumentParsers } from "../../../../../main/cli/arguments.ts";
import { commandWithFlags, type TestFlags } from "../../../../../main/kinds/program/cli/flags.ts";
import { scenarioOfFlags } from "../../../../../main/kinds/program/cli/scenario.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { programSettingsOf } from "../../../../../shared/kinds/program/scenario/cluster.ts";
import { shellLines, textOfFile, wordsOf } from "../../../../docs/guides/guide.ts";
import { temporaryDir } from "../../../lab/temporary.ts";

function typed(line: string) {
  const command = commandWithFlags()
    .exitOverride()
    .configureOutput({ outputError: () => undefined });
  addArgumentParsers(command);
  return command.parse(wordsOf(line), { from: "user" });
}

/** Any executable will do. */
function scenarioOf(line: string) {
  const command = typed(line);
  const { scenario, text } = scenarioOfFlags(
    { ...command.opts<TestFlags>(), bin: process.execPath },
    command.args,
  );
  expect(parseScenario(text, "")).toEqual(scenario);
  return { ...scenario, settings: programSettingsOf(scenario.cluster) };
}

it("has Maelstrom's defaults", () => {
  const {
    cluster,
    settings,
    load,
    storm,
    calm,
    expect: expected,
  } = scenarioOf("-w broadcast --nemesis partition");
  expect(cluster.nodes).toEqual(["n1", "n2", "n3", "n4", "n5"]);
  expect(settings).toMatchObject({ topology: "grid", latency: 0, latencyDist: "constant" });
  expect(settings).toMatchObject({ maxTxnLength: 4, maxWritesPerKey: 16 });
  expect(load).toMatchObject({ for: 60_000, rate: 5, clients: 5 });
  expect([storm, calm]).toEqual([{ for: 60_000, every: 10_000, faults: ["partition"] }, 10_000]);
  expect(expected).toEqual([{ workload: {} }]);
  expect(scenarioOf("")).toMatchObject({ settings: { workload: "lin-kv" }, load: { clients: 10 } });
});

it.each<[string, object]>([
  ["-wecho --nodes n1", { cluster: { nodes: ["n1"] }, settings: { workload: "echo" } }],
  ["--nodes a,b -n d --node e", { cluster: { nodes: ["a", "b", "d", "e"] } }],
  ["--nodes n7 --node-count=2", { cluster: { nodes: ["n0", "n1"] } }],
  ["--node-count 3 --concurrency 10n", { load: { clients: 30 } }],
  ["-w kafka --concurrency 7 --key-count 2", { load: { clients: 7 }, settings: { keyCount: 2 } }],
  ["--time-limit 30 --rate 0.5 --time-limit 2", { load: { for: 2_000, rate: 0.5 } }],
  ["--time-limit 2m --rate 0", { load: { for: 120_000, rate: 0 } }],
  ["--latency 100 --latency-dist Exponential", { settings: { latency: 100, latencyDist: "exponential" } }],
  [
    "--nemesis 'partition, one-way' --nemesis kill,partition --nemesis-interval 0.5",
    { storm: { every: 500, faults: ["partition", "one-way", "kill"] } },
  ],
  ["-w g-set --final-wait 0.25", { calm: 250 }],
  [
    "-w txn-rw-register --availability 0.9 --consistency-models read-committed,serializable",
    { expect: [{ workload: { availability: 0.9, consistency: ["read-committed", "serializable"] } }] },
  ],
  [
    "-w broadcast --max-msgs-per-op 30 --max-stable-median 400 --max-stable-latency 600",
    {
      expect: [
        {},
        { figures: { msgsPerOp: 30 } },
        { figures: { stableMedian: 400 } },
        { figures: { stableLatency: 600 } },
      ],
    },
  ],
  [
    "serve --rate 1 -- --rate 2",
    { load: { rate: 1 }, settings: { command: [process.execPath, "serve", "--rate", "2"] } },
  ],
])("takes %s", (line, wanted) => expect(scenarioOf(line)).toMatchObject(wanted));

it("takes each line of the manual", () => {
  const lines = shellLines(textOfFile("docs/maelstrom.md")).filter((line) =>
    line.startsWith("lightcone maelstrom test "),
  );
  expect(lines.length).toBeGreaterThan(15);
  for (const line of lines) scenarioOf(line.replace("lightcone maelstrom test ", ""));
});

it("reads a long dash from a web page as the flag, and says so", () => {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const { storm, settings } = scenarioOf("–-nemesis partition —latency=5 -- –-nemesis");
  const told = write.mock.calls.map(([text]) => text);
  write.mockRestore();
  expect(storm?.faults).toEqual(["partition"]);
  expect(settings).toMatchObject({ latency: 5, command: [process.execPath, "–-nemesis"] });
  expect(told[0]).toBe('note: "–-nemesis" has a long dash, and is read as --nemesis.\n');
});

it("accepts Jepsen's flags for SSH, and does not repeat a password", () => {
  const command = typed("--no-ssh --password secret -w echo --seed=3 --out x --json -- --seed 4");
  expect(command.idleFlags()).toEqual(["--password", "--no-ssh"]);
  expect(command.typedWithout(["--seed", "--out", "--json"])).toEqual(["-w", "echo", "--", "--seed", "4"]);
});

it("reads the names of nodes from a file", () => {
  const file = join(temporaryDir(), "nodes");
  writeFileSync(file, "\uFEFFn3\r\n\r\nn4\r\n");
  expect(scenarioOf(`--nodes-file '${file}'`).cluster.nodes).toEqual(["n3", "n4"]);
  writeFileSync(file, "\n");
  expect(() => scenarioOf(`--nodes-file '${file}'`)).toThrow("names no node");
});

describe("refuses", () => {
  it.each([
    ["-w brodcast", 'did you mean "broadcast"?'],
    ["--nemesis partitions", 'did you mean "partition"?'],
    ["--nemesis ,", "at least one"],
    ["--node-cont 3", "Did you mean --node-count?"],
    ["--consistency-models read-comitted", 'did you mean "read-committed"?'],
    ["--time-limit 0", "a number of seconds above 0"],
    ["--rate fast", "a number of requests a second"],
    ["--latency=-1", "a number of milliseconds"],
    ["--availability 90%", "total, or a share from 0 to 1"],
    ["--concurrency 0", "such as 2n"],
    ["--concurrency 3n", "write --concurrency 4n"],
    ["-w echo --concurrency 201n", "1005 clients"],
    ["--nodes 3", "write --node-count 3"],
    ["--nodes n1,n1", "n1"],
    ["--nodes c1", "for a client"],
    ["-w echo --max-stable-median 5", "only broadcast and g-set"],
  ])("%s", (line, sentence) => expect(() => scenarioOf(line)).toThrow(sentence));
});

/** From a system file to the commands and files of one node. */
import { describe, expect, it } from "vitest";
import { commandLinesOf } from "../../../../shared/kinds/system/commands.ts";
import { parseSystem } from "../../../../shared/kinds/system/parse.ts";
import { planOf } from "../../../../shared/kinds/system/plan.ts";
import { infoOf, settingsOf } from "../../../../shared/kinds/system/settings.ts";

const system = parseSystem(
  String.raw`
name: demo
nodes: [A, B, C]
settings:
  sync: { default: false }
  mode: { default: fast, choices: [fast, safe] }
  size: { default: 1 }
  label: { default: none }
ports:
  peer: { between-nodes: tcp }
  gossip: { between-nodes: udp }
  admin: {}
lists:
  servers: { each: "s{index}={peer.advertise}", self: "s{index}={peer.listen}", join: "\n" }
  replicas: { each: "{node}", others: true, except: [first] }
setup:
  - { run: [./init, "{replicas}"], only: [first], stdin: "id {index}", cwd: "{here}" }
  - { run: [copy, "{A.peer.advertise.port}"], except: [first], needs: [first] }
files:
  - { path: key, text: 007, before-setup: true }
  - { path: "{dir}/etc/a.conf", text: "{servers}" }
  - { path: etc/a.conf, text: 'json {"n":{majority}} ${"$"}{HOME} {{node}} { }' }
  - { path: etc/a.conf, text: fsync, if: { sync: yes } }
processes:
  side: { run: ["{lightcone.node}", "{gossip.listen}"], after: [main], listens: [gossip], except: [C] }
  main:
    run:
      - server
      - 0755
      - 1.10
      - "{settings.label}"
      - { args: [--join, "{node}@{peer.advertise}"], for: others }
      - { args: [--safe], if: { mode: [safe] } }
    env: { ADMIN: "{admin.listen}", DEBUG: True }
ready:
  - { run: [status], prints: "{count} of {count}" }
`,
  "demo.yaml",
);

const numbers = (base: number) => ({
  peer: { listen: base + 1, advertise: base + 51 },
  gossip: { listen: base + 2, advertise: base + 52 },
  admin: { listen: base + 3, advertise: base + 3 },
});

function plan(node: string, given = {}, nodes = system.nodes) {
  const ports = Object.fromEntries(nodes.map((each, index) => [each, numbers(100 * (index + 1))]));
  const settings = settingsOf(system, given);
  return planOf(system, {
    node,
    nodes,
    ports,
    folder: `/n/${node}`,
    home: "/h",
    runtime: "/bin/node",
    settings,
  });
}

describe("a plan", () => {
  it("has all that a node runs and writes, in order", () => {
    expect(plan("A")).toEqual({
      filesBefore: [{ path: "key", text: "007" }],
      setup: [{ run: ["/h/init", "B,C"], env: {}, cwd: "/h", stdin: "id 1", needs: [] }],
      files: [
        {
          path: "etc/a.conf",
          text: 's1=127.0.0.1:101\ns2=127.0.0.1:251\ns3=127.0.0.1:351\njson {"n":2} ${HOME} {node} { }',
        },
      ],
      processes: [
        {
          name: "main",
          run: ["server", "0755", "1.10", "none", "--join", "B@127.0.0.1:251", "--join", "C@127.0.0.1:351"],
          env: { ADMIN: "127.0.0.1:103", DEBUG: "True" },
          cwd: "/n/A",
          after: [],
          listens: [],
        },
        {
          name: "side",
          run: ["/bin/node", "127.0.0.1:102"],
          env: { ELECTRON_RUN_AS_NODE: "1" },
          cwd: "/n/A",
          after: ["main"],
          listens: [],
        },
      ],
      ready: [{ run: ["status"], env: {}, cwd: "/n/A", prints: "3 of 3" }],
    });
  });

  it("differs by node and by setting", () => {
    const { setup, files, processes } = plan("C", { sync: "on", Mode: "SAFE", label: "{dir}" });
    expect(setup).toMatchObject([{ run: ["copy", "151"], needs: ["A"] }]);
    expect(files[0]!.text).toMatch(/s3=127.0.0.1:301\n.*\nfsync$/);
    expect(processes).toMatchObject([{ listens: ["peer", "admin"] }]);
    expect(processes[0]!.run).toEqual(expect.arrayContaining(["{dir}", "--safe"]));
  });

  it("is refused for other nodes than the file names", () => {
    expect(() => plan("B", {}, ["A", "B"])).toThrow(
      "names the node C, and the nodes are A and B: keep a node",
    );
  });
});

it.each([
  [{ mod: "safe" }, '"mod" is not a setting of demo: did you mean "mode"?'],
  [{ mode: "slow" }, 'The setting "mode" of demo must be fast or safe, not "slow".'],
  [{ sync: 2 }, "must be true or false, not 2."],
  [{ size: "1\nloadmodule x" }, "must be a number"],
  [{ label: "a\nloadmodule x" }, "must be one line of text"],
  [{ label: ["a"] }, "must be one line of text, not a list."],
])("the settings %j are refused", (given, sentence) => {
  expect(() => settingsOf(system, given)).toThrow(sentence);
});

it("the lab knows of a system without its commands", () => {
  expect(infoOf(system)).toMatchObject({ name: "demo", hasDriver: false, hasUdp: true });
  expect(JSON.stringify(infoOf(system))).not.toContain("--join");
});

it("a user who must agree sees every command, with what lists and settings would hide", () => {
  expect(commandLinesOf(system, "/h")).toEqual([
    'cd /h && ./init {node},… <<< "id {index}"',
    "copy {A.peer.advertise.port}",
    "{lightcone.node} {gossip.listen}",
    "ADMIN={admin.listen} DEBUG=True server 0755 1.10 {settings.label=none} --join {node}@{peer.advertise} --safe",
    "status",
  ]);
});

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { loadSystem } from "../../../../../main/kinds/system/lab/load.ts";
import { describeSystem } from "../../../../../main/kinds/system/lab/named.ts";
import { namedSystem } from "../../../../../main/kinds/system/scenario-files.ts";
import { drawFrom } from "../../../../../shared/draw.ts";
import { examplePortsOf, partsOf } from "../../../../../shared/kinds/system/composition.ts";
import { planOf } from "../../../../../shared/kinds/system/plan.ts";
import { systemStorm } from "../../../../../shared/kinds/system/scenario/storm.ts";
import { systemNodes } from "../../../../../shared/kinds/system/traits.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { stormOf } from "../../../../../shared/scenario/plan/storm.ts";

const fileOf = (include: string, args = "", rest = "") =>
  `name: app\nnodes: [app-1, app-2]\ninclude:\n  ${include}\nprocesses:\n  server: { run: [serve, ${args}] }\n${rest}`;
const worker = (word: string) => `name: worker\nnodes: [W]\nprocesses: { work: { run: [work, ${word}] } }`;

/** Returns the path of the first. */
function written(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-include-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return join(folder, Object.keys(files)[0]!);
}

it("plans each part with its own nodes, and tells the application the lab's addresses", () => {
  const include = 'db: { system: etcd, nodes: [x, y], settings: { election-timeout: "{settings.ms}" } }';
  const args =
    '"{db.client.advertise}", "{db.y.client.advertise.port}", "{all}", "{count}", { args: ["{db.node}:{client.listen.port}"], for: db }';
  const rest =
    'ports: { client: {} }\nsettings: { ms: { default: 1500 } }\nlists: { all: { of: db, each: "{db.node}={db.client.advertise.port}" } }';
  const parts = partsOf(loadSystem(written({ "app.yaml": fileOf(include, args, rest) })), { ms: 1234 });
  const ports = examplePortsOf(parts, (part, name, index) => ({
    listen: 100 + index,
    advertise: (part.ports[name]!["between-nodes"] === undefined ? 100 : 200) + index,
  }));
  const [app, db] = parts.map(
    (part) =>
      planOf(part.system, { ...part, ports, node: part.nodes[1]!, folder: "/", home: "/", runtime: "node" })
        .processes[0]!.run,
  );
  expect(app).toEqual(["serve", "127.0.0.1:202", "203", "x=202,y=203", "2", "x:101", "y:101"]);
  expect(db).toContain("--initial-cluster=x=http://127.0.0.1:202,y=http://127.0.0.1:203");
  expect(db).toContain("--election-timeout=1234");
});

it("counts and names only the file's own nodes", () => {
  const { system } = describeSystem({ kind: written({ "app.yaml": fileOf("db: { system: postgres }") }) });
  expect([1, 3, ["east"], ["east", "B", "A"]].map((wanted) => systemNodes(system, wanted).join(" "))).toEqual(
    ["app-1 A B", "app-1 app-2 app-3 A B", "east A B", "east A B"],
  );
});

it("lets a storm choose only links that carry traffic", () => {
  const kind = written({ "app.yaml": fileOf("db: { system: postgres, nodes: [db] }") });
  const text = `name: s\ncluster: { kind: ./app.yaml }\nstorm: { for: 300s, faults: [one-way, flap, delay, reset] }\nexpect: [{ event: { name: log } }]`;
  const scenario = parseScenario(text, "s.yaml", undefined, namedSystem(kind));
  const links = stormOf(scenario, drawFrom(1), systemStorm).flatMap(({ do: { value } }) =>
    typeof value === "object" && value !== null && "from" in value && "to" in value
      ? `${value.from}>${value.to}`
      : [],
  );
  expect(new Set(links)).toEqual(new Set(["app-1>db", "app-2>db", "db>app-1", "db>app-2"]));
});

it("asks for agreement to the commands of included files, and again when one has changed", () => {
  const kind = written({
    "app.yaml": fileOf("jobs: { system: ./worker.yaml }"),
    "worker.yaml": worker("old"),
  });
  const before = describeSystem({ kind });
  writeFileSync(join(kind, "../worker.yaml"), worker("new"));
  const after = describeSystem({ kind });
  expect([before.commands, after.commands]).toEqual([
    ["serve", "work old"],
    ["serve", "work new"],
  ]);
  expect(after.version).not.toBe(before.version);
});

it.each([
  ["db: { system: postgre }", "", 'app.yaml:4: there is no system "postgre"'],
  [
    "db: { system: ./app.yaml }",
    "",
    "app.yaml:4: the files include each other in a circle (app.yaml includes app.yaml)",
  ],
  [
    "db: { system: ./back.yaml }",
    "",
    "back.yaml:4: the files include each other in a circle (app.yaml includes back.yaml includes app.yaml)",
  ],
  ["db: { system: etcd, nodes: [app-1] }", "", 'app.yaml:4: this file and "db" both have a node app-1'],
  ["db: { system: etcd }\n  pg: { system: postgres }", "", 'app.yaml:5: "db" and "pg" both have a node A'],
  ["first: { system: etcd }", "", 'app.yaml:4: "first" has another meaning'],
  ["db: { system: etcd, settings: { reads: fast } }", "", 'app.yaml:4: The setting "reads" of etcd must be'],
  ['db: { system: etcd, settings: { reads: "{settings.x}" } }', "", 'app.yaml:4: there is no setting "x"'],
  ["db: { system: ./named.yaml, nodes: [V] }", "", "app.yaml:4: The system file of worker names the node W"],
  [
    "db: { system: etcd }",
    '"{db.client.listen}"',
    "app.yaml:6: {db.client.listen} is not a placeholder: that address bypasses the lab",
  ],
  [
    "db: { system: etcd }",
    '"{db.sql.advertise}"',
    "for etcd, write {db.peer.advertise} or {db.client.advertise}",
  ],
  ["db: { system: etcd }", '"{cache.client.advertise}"', '"include" has db, and not "cache"'],
  ["db: { system: etcd }", "{ args: [x], for: cache }", 'app.yaml:6: "for" must be all, others or db'],
])("refuses %s %s", (include, args, sentence) => {
  const path = written({
    "app.yaml": fileOf(include, args),
    "back.yaml": fileOf("app: { system: ./app.yaml }"),
    "named.yaml": worker('"{W.node}"'),
  });
  expect(() => loadSystem(path)).toThrow(sentence);
});

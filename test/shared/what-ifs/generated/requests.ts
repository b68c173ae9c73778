/** Generated lessons of random requests with one fault, for each kind of node. */
import type { Draw } from "../../../../shared/draw.ts";

const longKey = "customers/europe/north/accounts/settings/";
/** Longer than any value that an event has whole. */
const longValue = `${"The meeting is in the great hall. ".repeat(6)}It is on Monday at `;
const allKeys = ["k", "cart", `${longKey}1`, `${longKey}2`];
const values = ["tea", "nothing", "a b", "a  b", `${longValue}9`, `${longValue}10`, `${longValue}11`];

/** With the action of each. */
const algorithms: Readonly<Record<string, string>> = {
  paxos: "propose",
  "reliable-broadcast": "broadcast",
  "primary-backup": "write",
  "ricart-agrawala": "want",
  "two-phase-commit": "begin",
};
const families = ["siblings", "register", "algorithm", "strong", "last-write-wins"] as const;
type Family = (typeof families)[number];

function clusterOf(draw: Draw, family: Family, nodes: string[]): { kind?: string; [field: string]: unknown } {
  if (family === "algorithm") return { kind: draw.one(Object.keys(algorithms)) };
  if (family === "register") return { kind: family, settings: { writeBack: draw.chance(0.5) } };
  if (family === "strong") return { requestTimeout: "2s", replication: { consistency: family } };
  const n = draw.between(2, nodes.length);
  const replication = {
    hints: draw.chance(0.5),
    ...(draw.chance(0.5) && { readRepair: "off" }),
    ...(draw.chance(0.7) && { antiEntropyInterval: 0 }),
    ...(family !== "siblings" && { conflicts: Object.fromEntries(allKeys.map((key) => [key, family])) }),
  };
  return { n, r: draw.between(1, n), w: draw.between(1, n), requestTimeout: "1s", replication };
}

function requestSteps(draw: Draw, nodes: string[]): object[] {
  const keys = draw.two(allKeys);
  const made: [op: string, fields: object][] = [];
  const fresh = (op: string): (typeof made)[number] => [
    op,
    {
      node: draw.one(nodes),
      key: draw.one(keys),
      client: draw.one([undefined, "Ann", "Bob"]),
      ...(op === "put" && { value: draw.one(values) }),
    },
  ];
  const request = () => {
    if (made.length < 2) made.push(fresh("put"));
    else made.push(draw.chance(0.25) ? draw.one(made) : fresh(draw.weighted({ put: 3, get: 5, delete: 1 })));
    const [op, fields] = made.at(-1)!;
    return { [op]: { ...fields, as: `request${made.length}` } };
  };
  return Array.from({ length: draw.between(4, 7) }, () => ({
    do: Array.from({ length: draw.one([1, 1, 2]) }, request),
    background: draw.chance(0.25),
    ...(draw.chance(0.2) && { repeat: { times: draw.between(2, 3), every: "40ms" } }),
  }));
}

const actSteps = (draw: Draw, nodes: string[], action: string): object[] =>
  Array.from({ length: action === "begin" ? 1 : draw.between(2, 3) }, () => {
    const node = action === "begin" || action === "write" ? nodes[0] : draw.one(nodes);
    const value = action === "begin" || action === "want" ? undefined : draw.one(values);
    return { do: { act: { node, action, value } } };
  });

/** The seeds take the families in turn. */
export function requestLesson(draw: Draw, seed: number): string {
  const family = families[(seed - 1) % families.length]!;
  const nodes = ["A", "B", "C", "D"].slice(
    0,
    family === "algorithm" || family === "strong" ? 3 : draw.between(2, 4),
  );
  const cluster = clusterOf(draw, family, nodes);
  if (cluster.kind === "primary-backup") nodes.pop();
  const steps =
    family === "algorithm" ? actSteps(draw, nodes, algorithms[cluster.kind!]!) : requestSteps(draw, nodes);
  const [from, to] = draw.two(nodes);
  const faults = draw.one<object[]>([
    [],
    [{ rule: { do: "delay", from, to, by: "80ms" } }],
    [{ kill: from }, { restart: from }],
    [true, false].map((blocked) => ({ link: { from, to, blocked } })),
  ]);
  let place = 0;
  for (const fault of faults) steps.splice((place = draw.between(place + 1, steps.length)), 0, { do: fault });
  return JSON.stringify({
    name: "A generated lesson",
    cluster: { nodes, ...cluster },
    rarePaths: false,
    steps: steps.map((step) => ({ after: `${draw.one([1, 30, 150])}ms`, caption: "A step.", ...step })),
    end: "300ms",
  });
}

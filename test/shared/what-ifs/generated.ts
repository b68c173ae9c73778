/** Lessons and what-ifs that are drawn from a seed. */
import { expect, it } from "vitest";
import { type Draw, drawFrom } from "../../../shared/draw.ts";
import { canHit, crashAfter, delaysMs, nameOfSend } from "../../../shared/pictures/slides/what-if/aims.ts";
import type { WhatIf } from "../../../shared/scenario/schema/what-if.ts";
import { carriesDataIn } from "../../../shared/trace/order/data-messages.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { runOf } from "../pictures/slides/decks.ts";
import { tableIsDifference } from "./difference.ts";
import { whatIfOn } from "./offers.ts";
import { papersAreRight } from "./papers.ts";
import { propertiesAreRight } from "./properties.ts";
import { linksOpen, slidesShowRows } from "./slides.ts";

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

function lessonText(draw: Draw, family: Family): string {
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

/** Hits something after the first step has begun. */
function whatIfIn(draw: Draw, eventLog: EventLog, until: number): WhatIf | null {
  const from = eventLog.lab.find(({ name }) => name === "step")!.at;
  const sends = eventLog.all
    .filter(
      (event) => event.type === "send" && from <= event.at && event.at <= until && canHit(eventLog, event),
    )
    .filter(carriesDataIn(eventLog));
  if (sends.length === 0 || draw.chance(0.3))
    return crashAfter(eventLog, draw.one(eventLog.lanes), sends.length === 0 ? from : draw.one(sends).at);
  const named = nameOfSend(eventLog, draw.one(sends));
  return draw.chance(0.5) ? { drop: named } : { delay: { ...named, by: draw.one(delaysMs) } };
}

/** Declares a test for each seed: a lesson with one what-if, and then with more on top of it. */
export function testGenerated(seeds: readonly number[]): void {
  it.each(seeds)("the table of generated lesson %i is the difference of its runs", (seed) => {
    const draw = drawFrom(seed);
    const text = lessonText(draw, families[(seed - 1) % families.length]!);
    const { eventLog: recorded, verdict } = runOf(text);
    expect(verdict.broken, text).toBeNull();
    const whatIfs: WhatIf[] = [];
    let eventLog = recorded;
    for (let tries = 0, count = draw.between(1, 3); whatIfs.length < count && tries < 20; tries++) {
      const next = whatIfIn(draw, eventLog, recorded.last);
      if (next === null) continue;
      whatIfs.push(next);
      const tried = whatIfOn(text, ...whatIfs);
      const checks = [
        tableIsDifference,
        papersAreRight,
        propertiesAreRight,
        slidesShowRows,
        ...(whatIfs.length === count ? [linksOpen] : []),
      ];
      expect(
        checks.flatMap((check) => check(tried)),
        `${text}\n${JSON.stringify(whatIfs)}`,
      ).toEqual([]);
      eventLog = tried.runs.right.eventLog;
    }
    expect(whatIfs).not.toEqual([]);
  });
}

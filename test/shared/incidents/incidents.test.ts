import { expect, it } from "vitest";
import { faultTable } from "../../../shared/faults/table.ts";
import { asNodeId } from "../../../shared/ids.ts";
import { incidents } from "./incidents.ts";
import type { Act } from "./steps.ts";

const ofZones = "it has the events of single nodes or of a partition: see ../lab/zones.test.ts";
const ofServers = "only real servers have connections";

/** Why no incident uses these faults of the table. */
const withoutIncident: Partial<Record<keyof typeof faultTable, string>> = {
  flap: "a scenario plays it as cuts and heals, and records only those",
  "kill-zone": ofZones,
  "pause-zone": ofZones,
  "resume-zone": ofZones,
  "restart-zone": ofZones,
  "isolate-zone": ofZones,
  reset: ofServers,
  "lose-answers": ofServers,
};

const node = asNodeId("node-1");
const cast = {
  key: "key",
  a: node,
  b: node,
  c: node,
  heir: node,
  newcomer: node,
  leader: node,
  follower: node,
};
const acts = incidents.flatMap(({ steps }) => steps(cast)).flatMap((step) => step.acts);

function faultOf(act: Act): string | undefined {
  if (act.kind === "action") return act.action.name;
  if (act.kind !== "command") return undefined;
  return Object.entries(faultTable).find(([, { commands }]) =>
    (commands as readonly string[]).includes(act.name),
  )?.[0];
}

it("each fault of the table has an incident, or a reason to have none", () => {
  const used = new Set(acts.map(faultOf));
  const unused = Object.keys(faultTable).filter((name) => !used.has(name));
  expect(unused.toSorted()).toEqual(Object.keys(withoutIncident).toSorted());
});

it("no incident uses the keys of another", () => {
  const keys = incidents.map(({ key }) => key);
  expect(
    keys.filter((key, place) => keys.some((other, index) => index !== place && other.startsWith(key))),
  ).toEqual([]);
});

/** The faults that hit all nodes of a zone at once. */
import type { RecordedEvent } from "../events/event.ts";
import { type DetailOf, detailOf, fieldOf } from "../events/typed.ts";
import { listed } from "../text/listed.ts";
import { zoneName } from "../text/settings/terms.ts";
import { row } from "./row.ts";

/** What each action does to the nodes of its zone. */
export const zoneActs = {
  "kill-zone": "kill",
  "pause-zone": "pause",
  "resume-zone": "resume",
  "restart-zone": "restart",
} as const;
export type ZoneAct = (typeof zoneActs)[keyof typeof zoneActs];

export const actsOnZone = <Action extends { readonly name: string }>(
  action: Action,
): action is Extract<Action, { readonly name: keyof typeof zoneActs }> =>
  Object.hasOwn(zoneActs, action.name);

const done = { kill: "killed", pause: "paused", resume: "resumed", restart: "restarted" } as const;

/** "zone eu-c killed". */
export const zoneFaultLabel = ({ act = "kill", zone = "?" }: DetailOf<"zone-fault">): string =>
  `zone ${zone} ${done[act]}`;

/** Names an event of the lab by its act and its node: "kill A". */
export const partNameOf = (event: RecordedEvent): string => `${event.name} ${fieldOf(event, "node")}`;

/** The names of the events that follow a "zone-fault" as its parts. */
export function partsOfZoneFault(event: RecordedEvent): string[] {
  const { act, nodes = [], running = [] } = detailOf(event, "zone-fault");
  return [...running.map((node) => `kill ${node}`), ...nodes.map((node) => `${act} ${node}`)];
}

const needs = ["ring"] as const;

export const zoneFaults = {
  "kill-zone": row(zoneName.describe("Kills all nodes of the zone."), {
    needs,
    family: "kill",
    commands: ["zone.kill"],
    describe: (zone) => `kill zone ${zone}`,
    undo: (zone) => ({ name: "restart-zone", value: zone }) as const,
    events: {
      "zone-fault": {
        sentence: (_, { act = "kill", zone = "?", nodes = [] }) =>
          `The lab ${done[act]} zone ${zone}: ${listed(nodes)}.`,
        flag: (_, fault) => zoneFaultLabel(fault),
      },
    },
  }),
  "pause-zone": row(zoneName.describe("Pauses all running nodes of the zone."), {
    needs,
    family: "pause",
    commands: ["zone.pause"],
    describe: (zone) => `pause zone ${zone}`,
    undo: (zone) => ({ name: "resume-zone", value: zone }) as const,
    events: {},
  }),
  "resume-zone": row(zoneName.describe("Resumes the paused nodes of the zone."), {
    needs,
    family: "pause",
    commands: ["zone.resume"],
    describe: (zone) => `resume zone ${zone}`,
    undo: (zone) => ({ name: "pause-zone", value: zone }) as const,
    events: {},
  }),
  "restart-zone": row(
    zoneName.describe("Starts all nodes of the zone again, and first kills those that run."),
    {
      needs,
      family: "kill",
      commands: ["zone.restart"],
      describe: (zone) => `restart zone ${zone}`,
      events: {},
    },
  ),
  "isolate-zone": row(
    zoneName.describe("Partitions the network into this zone and all other nodes, until a heal."),
    {
      needs,
      family: "link",
      commands: ["zone.isolate"],
      describe: (zone) => `cut off zone ${zone}`,
      undo: () => ({ name: "heal", value: "cuts" }) as const,
      events: {},
    },
  ),
};

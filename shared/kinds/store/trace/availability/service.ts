/**
 * The facts of a session that only the model of availability needs. They are a part of the store's state (../fold.ts):
 * plain data that is replaced and never changed.
 */
import { isRecord } from "../../../../events/detail.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type DetailOf, detailOf, isLocal, typed } from "../../../../events/typed.ts";
import type { NodeId, TimeMs } from "../../../../ids.ts";
import type { CommonState } from "../../../../trace/state/fold.ts";
import { isOfNetwork } from "../../../../trace/faults/network.ts";
import { membershipPresets, slowMembership } from "../../membership/presets.ts";
import { replicationDefaults } from "../../replication/settings.ts";
import { raftSchema, type StrongSettings, strongSettingsOf } from "../../replication/strong-settings.ts";

export interface Service {
  readonly isSloppy: boolean;
  readonly isReadRepairBlocking: boolean;
  readonly strong: StrongSettings;
  /** Some nodes may run with another quorum or ring than the session began with. */
  readonly hasOtherSettings: boolean;
  /** How many nodes are asked to help with a probe, at real speed. */
  readonly indirectProbes: number;
  readonly isSlowMotion: boolean;
  /** With zones, also when keys are not placed by them. */
  readonly zoneOf: Readonly<Record<string, string>>;
  readonly zoneLatencyMs: number;
  /** The requests a second that a node admits; null without a limit. */
  readonly capacity: number | null;
  /** When each node last reported that it had rejected requests, or kept them waiting for long. */
  readonly overloadedAt: Readonly<Record<string, TimeMs>>;
  /** Nodes whose disk was wiped, and that have not reported a move of their own since. */
  readonly wiped: readonly string[];
  /** Nodes that started while links had faults, so that some peers may never have reached them. */
  readonly unready: readonly string[];
  /** By the node that joins or leaves: those that were declared dead at the newest report, and are still. */
  readonly unaware: Readonly<Record<string, readonly string[]>>;
}

export const usualService: Service = {
  isSloppy: false,
  isReadRepairBlocking: false,
  strong: strongSettingsOf(),
  hasOtherSettings: false,
  indirectProbes: membershipPresets.lab.indirectProbes,
  isSlowMotion: false,
  zoneOf: {},
  zoneLatencyMs: 0,
  capacity: null,
  overloadedAt: {},
  wiped: [],
  unready: [],
  unaware: {},
};

export const probeHelpersOf = ({ isSlowMotion, indirectProbes }: Service): number =>
  isSlowMotion ? slowMembership.indirectProbes : indirectProbes;

/** A queue that takes longer than this to drain counts as overload. */
const queueSecondsMax = 0.1;

type Surroundings = Pick<CommonState, "beliefs" | "links" | "partition"> & { readonly service: Service };

const without = (nodes: readonly string[], node: string): string[] => nodes.filter((other) => other !== node);

export function foldService(state: Surroundings, event: RecordedEvent): Service {
  if (event.type !== "local") return state.service;
  const change = event.op === "lab" ? changeByLab(state, event) : changeByNode(state, event);
  return change === null ? state.service : { ...state.service, ...change };
}

const hasLinkFaults = ({ links, partition }: Surroundings): boolean => links.size > 0 || partition !== null;

function changeByLab(state: Surroundings, event: RecordedEvent): Partial<Service> | null {
  const { service } = state;
  const { name, detail } = typed(event);
  switch (name) {
    case "cluster":
      return settingsIn(detail);
    case "settings":
      return { hasOtherSettings: true };
    case "pace":
      return { isSlowMotion: detail.pace === "slow" };
    case "zone-latency":
      return { zoneLatencyMs: detail.ms ?? 0 };
    case "capacity":
      return { capacity: detail.rate ?? null };
    case "node-added":
      return detail.zone === undefined
        ? null
        : { zoneOf: { ...service.zoneOf, [detail.node!]: detail.zone } };
    case "wipe":
      return { wiped: [...without(service.wiped, detail.node ?? ""), detail.node ?? ""] };
    default:
      return isOfNetwork(event) && !hasLinkFaults(state) ? { unready: [] } : null;
  }
}

function settingsIn({ replication, preset, zoneLatencyMs = 0 }: DetailOf<"cluster">): Partial<Service> {
  const { sloppy, hints, readRepair, raft } = {
    ...replicationDefaults,
    ...(isRecord(replication) && replication),
  };
  const [, membership = membershipPresets.lab] =
    Object.entries(membershipPresets).find(([name]) => name === preset) ?? [];
  return {
    isSloppy: sloppy && hints,
    isReadRepairBlocking: readRepair === "blocking",
    strong: strongSettingsOf(raftSchema.safeParse(raft).data),
    indirectProbes: membership.indirectProbes,
    zoneLatencyMs,
  };
}

function changeByNode(state: Surroundings, event: RecordedEvent): Partial<Service> | null {
  const { service } = state;
  const { node, name, at } = event;
  if (isLocal(event, "start"))
    return { unready: [...without(service.unready, node), ...(hasLinkFaults(state) ? [node] : [])] };
  if (name === "move") return changeByMove(state, event);
  if (name === "member") return changeByBelief(service, node, detailOf(event, name));
  if (name !== "queue") return null;
  const { longest = 0, rejected = 0 } = detailOf(event, name);
  const isOverloaded = rejected > 0 || longest > queueSecondsMax * (service.capacity ?? 0);
  return isOverloaded ? { overloadedAt: { ...service.overloadedAt, [node]: at } } : null;
}

function changeByMove({ service, beliefs }: Surroundings, event: RecordedEvent): Partial<Service> | null {
  const { about, kind, phase } = detailOf(event, "move");
  if (about === undefined) return null;
  // A wiped node begins to join, until it hears that it still has its place.
  const hasPlace = about === event.node && (kind !== "join" || phase === "done");
  const dead = [...(beliefs.get(event.node) ?? [])].flatMap(([node, { status }]) =>
    status === "dead" ? node : [],
  );
  return {
    ...(hasPlace && { wiped: without(service.wiped, about) }),
    ...(kind !== "rebuild" && { unaware: { ...service.unaware, [about]: dead } }),
  };
}

/** Nodes exchange their records of the ring when they meet again. */
function changeByBelief(
  { unaware }: Service,
  observer: NodeId,
  { about = "", status }: DetailOf<"member">,
): Partial<Service> | null {
  const isTold = (nodes: readonly string[]): boolean => nodes.includes(about) && !nodes.includes(observer);
  if (status !== "alive" || !Object.values(unaware).some(isTold)) return null;
  const left = Object.entries(unaware).map(([mover, nodes]) => [
    mover,
    isTold(nodes) ? without(nodes, about) : nodes,
  ]);
  return { unaware: Object.fromEntries(left) as Service["unaware"] };
}

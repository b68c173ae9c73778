/**
 * The cluster as views show it. In the present, processes, faults and the load are as the lab's state has them, because
 * events may lag or not be recorded at all.
 *
 * What the events lack is expressed as the lab's acts that would bring it about. So the model and the fault intervals
 * draw their usual conclusions, such as that a dead node has no beliefs and leads no group.
 */
import type { LabState, NodeState } from "../../shared/contract/contract.ts";
import { restingLink } from "../../shared/contract/state.ts";
import type { LabAct, RecordedEvent } from "../../shared/events/event.ts";
import type { NodeId, TimeMs } from "../../shared/ids.ts";
import { faultsOf } from "../../shared/lab/network/link.ts";
import { pairName } from "../../shared/lab/network/partition.ts";
import { Cache, memoise, oncePer } from "../../shared/memoise.ts";
import { isSameJson } from "../../shared/text/canonical.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { type Fault, listFaults, periodsOf, standingFaults } from "../../shared/trace/faults/in-force.ts";
import { type FaultModel, faultModelOf, isSetting } from "../../shared/trace/faults/intervals.ts";
import { foldNetwork, type NetworkState } from "../../shared/trace/faults/network.ts";
import { exitEvent, isDown, type ModelNodeStatus } from "../../shared/trace/faults/processes.ts";
import { eventOfAct, intervalsOfActs } from "../../shared/trace/faults/standing.ts";
import { modelAfter, modelAt, type SessionModel } from "../../shared/trace/state/model.ts";
import type { LabStore } from "./store.ts";

type Shown = Pick<LabStore, "eventLog" | "lab" | "mode" | "session">;

/** The lab's state, if the shown events are the newest ones of its session. */
export const liveLab = ({ eventLog, lab, mode, session }: Shown): LabState | null =>
  mode.kind === "live" && lab?.session.id === session && eventLog.wholeTo === null ? lab : null;

const situationOf = memoise(({ nodes, partition, links, standingActs, load }: LabState) =>
  JSON.stringify([
    nodes.map(({ id, status }) => [id, status]),
    partition,
    links.map(({ settings }) => settings),
    standingActs,
    [load.running, load.opsPerSecond],
  ]),
);

/** Whether a process, a fault or the load has changed, and not just a count. Views show that without a delay. */
export const hasSituationChanged = ({ lab }: Shown, { lab: before }: Shown): boolean =>
  lab !== before && (lab === null || before === null || situationOf(lab) !== situationOf(before));

function processActs(state: NodeState, recorded: ModelNodeStatus | undefined): LabAct[] {
  const { id: node, status, address, pid, life, clockStore } = state;
  // The lab's state has no word for these two ends, and the events none for a stop in progress.
  const isFiner = recorded === "leave failed" || recorded === "removed";
  if (status === recorded || status === "stopping" || (isFiner && isDown(status))) return [];
  const act = (name: string, more: object = {}): LabAct => ({ name, detail: { node, ...more } });
  const acts = {
    starting: [act("restart")],
    running: [act("node-started", { pid, life, clockStore })],
    paused: [act("pause")],
    killed: [act("kill")],
    failed: [act("crash")],
    stopped: [act("restart"), act(exitEvent, { code: 0 })],
    unreachable: [act("restart"), act("disconnected")],
  }[status];
  return recorded === undefined ? [act("node-added", { address }), ...acts] : acts;
}

/** In the order in which they must be folded. `network` is changed by each before the next is chosen. */
function* actsUntil(
  lab: LabState,
  statuses: FaultModel["statuses"],
  network: NetworkState,
): Generator<LabAct> {
  for (const node of lab.nodes) yield* processActs(node, statuses.get(node.id as NodeId));
  for (const [node, status] of statuses)
    if (status !== "removed" && !lab.nodes.some(({ id }) => id === node))
      yield { name: "node-removed", detail: { node } };
  const { partition } = lab;
  if (!isSameJson(partition?.cut ?? [], network.partition?.cut ?? [])) {
    yield { name: "heal", detail: {} };
    if (partition !== null) yield { name: "partition", detail: partition };
  }
  for (const { from, to, settings } of lab.links) {
    const link = pairName(from, to);
    const isCut = network.partition?.cut.includes(link) === true;
    const recorded = { ...restingLink, ...network.links.get(link), ...(isCut && { blocked: true }) };
    if (!isSameJson(faultsOf(recorded), faultsOf(settings)))
      yield { name: "link", detail: { from, to, settings: faultsOf(settings) } };
  }
}

interface Unrecorded {
  readonly events: readonly RecordedEvent[];
  readonly faults: readonly Fault[];
  /** The nodes that are down or paused, although their events do not say so. */
  readonly halted: ReadonlyMap<string, ModelNodeStatus>;
}

/** Null if the events agree with the lab. */
function unrecordedOf(eventLog: EventLog, recorded: FaultModel, lab: LabState): Unrecorded | null {
  const network = { ...recorded.network, links: new Map(recorded.network.links) };
  const events: RecordedEvent[] = [];
  for (const act of actsUntil(lab, recorded.statuses, network)) {
    events.push(eventOfAct(act, firstId + events.length, eventLog.last));
    foldNetwork(network, events.at(-1)!);
  }
  const { intervals, statuses } = events.length === 0 ? recorded : faultModelOf(eventLog, events);
  const period = periodsOf(intervals).at(-1)!;
  const settings = lab.standingActs ? intervalsOfActs(lab.standingActs) : period.intervals.filter(isSetting);
  const others = period.intervals.filter((interval) => !isSetting(interval));
  const faults = listFaults({ ...period, intervals: [...others, ...settings] });
  if (events.length === 0 && isSameJson(faults, listFaults(period))) return null;
  const halted = [...statuses].filter(
    ([node, status]) => status !== recorded.statuses.get(node) && (isDown(status) || status === "paused"),
  );
  return { events, faults, halted: new Map(halted) };
}

/** Above the id of any recorded event. */
const firstId = 2 ** 52;

/** By situation. Views that lag still ask for the one before. */
const knownFor = oncePer((_recorded: FaultModel) => new Cache<{ found: Unrecorded | null }>(8));

function unrecordedIn(state: Shown, at: TimeMs | null): Unrecorded | null {
  const lab = at === null ? liveLab(state) : null;
  if (lab === null) return null;
  const { eventLog } = state;
  const recorded = faultModelOf(eventLog);
  // The first events are still being read.
  if (recorded.statuses.size === 0) return null;
  return knownFor(recorded).of(situationOf(lab), () => ({ found: unrecordedOf(eventLog, recorded, lab) }))
    .found;
}

/** The model at a moment; null for the present, or the end of a recording. */
export function modelIn(state: Shown, at: TimeMs | null): SessionModel {
  const events = unrecordedIn(state, at)?.events ?? [];
  const model = events.length > 0 ? modelAfter(state.eventLog, events) : modelAt(state.eventLog, at);
  const lab = at === null ? liveLab(state) : null;
  if (lab === null) return model;
  const load = { running: lab.load.running, opsPerSecond: lab.load.opsPerSecond };
  const isRecorded = load.running ? isSameJson(model.load, load) : model.load?.running !== true;
  return isRecorded ? model : withLoad(model).of(situationOf(lab), () => ({ ...model, load }));
}

const withLoad = oncePer((_model: SessionModel) => new Cache<SessionModel>(2));

/** The faults in force at a moment. The same array until they change. */
export const faultsIn = (state: Shown, at: TimeMs | null): readonly Fault[] =>
  unrecordedIn(state, at)?.faults ?? standingFaults(state.eventLog, at);

/** For the heads of the timeline's lanes, while it follows the present. */
export const unrecordedHalts = (state: LabStore): Unrecorded["halted"] | undefined =>
  state.following ? unrecordedIn(state, state.cursor)?.halted : undefined;

/**
 * Saves what was done in a session as a scenario: faults and requests become steps, pauses become the waits that
 * matter, and the outcomes that were seen become expectations.
 *
 * Guarantees: whatever the file leaves out is named in a comment and in the notes, and its expectations have held in
 * simulated runs with several seeds.
 */
import { badInput, type LabError } from "../../contract/errors.ts";
import { isActOnNode } from "../../faults/table.ts";
import { withoutAbsent } from "../../fields.ts";
import { dialectOf } from "../../kinds/dialects.ts";
import { savingOf } from "../../kinds/savings.ts";
import { parseScenario, ScenarioError } from "../parse.ts";
import { type Scenario, scenarioSchema } from "../schema.ts";
import { storageDefaults } from "../schema/storage.ts";
import { scenarioToYaml } from "../write.ts";
import { simulatedAddress } from "../../simulation/network.ts";
import { listed } from "../../text/listed.ts";
import { elapsed } from "../../text/time.ts";
import { detailOf, fieldOf } from "../../trace/typed.ts";
import { type Detail, labLane, type RecordedEvent } from "../../trace/event.ts";
import { batched } from "./batches.ts";
import { Clients, compareSteps } from "./clients.ts";
import { fileOf } from "./file.ts";
import type { HandEvents } from "./hand-events.ts";
import { networkSteps } from "./network.ts";
import { nodeSteps } from "./nodes.ts";
import { deathsSeen, statesSeen } from "./outcomes.ts";
import { differ, type Requests, requestsOf } from "./requests.ts";
import { ruleSteps } from "./rules.ts";
import { flawsOf, tried } from "./trial.ts";
import type { KindSaving, TimedStep, Warn } from "./types.ts";
import { paced } from "./waits.ts";

export interface SavedScenario {
  /** The YAML file. */
  readonly text: string;
  /** Sentences about what the file leaves out, or says in another way. */
  readonly notes: readonly string[];
}

export interface SaveWish {
  readonly name: string;
  /** Leaves out the requests for other keys. */
  readonly key?: string | undefined;
  /** Leaves out everything later than so many milliseconds after the first event. */
  readonly to?: number | undefined;
}

/** More requests were not made by hand, and would not fit into a scenario file. */
const requestsMax = 500;
const notesMax = 5;
/** Besides the acts on one node: the events of the lab that become steps, are named in a note, or do nothing to a cluster. */
const knownActs: ReadonlySet<string> = new Set(
  `cluster load pace note node-added node-started node-removed exited restart
  disk disk-copy old-disk damage link partition heal rule end-rule call connected lease-ended property-broken`.split(
    /\s+/,
  ),
);
const onCommand =
  "Replicas are compared only where a step says so: a periodic comparison would repair them at another time in each run.";

/** Throws LabError, with what to do, when the session has nothing that could be saved. */
export function savedScenario(hand: HandEvents, wish: SaveWish): SavedScenario {
  const saving = savingOf(detailOf(hand.cluster, "cluster"));
  if (saving.refusal !== undefined) throw badInput(saving.refusal);
  const cluster = clusterOf(hand, saving);
  const notes: string[] = [];
  const warn: Warn = (sentence, at) =>
    notes.push(at === undefined ? sentence : `At ${elapsed(at - hand.cluster!.at, 1_000)}: ${sentence}`);
  const events = chosenEvents(hand, wish, warn);
  const requests = requestsOf(events);
  const keys = new Set(requests.all.map(({ key }) => key));
  warnOfSession(hand, events, keys, warn);
  const clients = new Clients(dialectOf(cluster).recording?.(cluster), hand.hasOptions, warn);
  const timed = batched(
    [
      ...networkSteps(events),
      ...ruleSteps(events),
      ...nodeSteps(events, warn),
      ...clients.dataSteps(requests.all),
      ...clients.otherSteps(events),
      ...compareSteps(events, keys.difference(hand.loadKeys)),
    ].sort((a, b) => a.at - b.at),
  );
  if (timed.every(({ actions }) => actions[0]!.name === "note"))
    throw nothingToSave(notes, saving.request ?? "write a key");
  const parts = {
    name: wish.name,
    saving,
    cluster,
    events,
    requests,
    keys,
    timed,
    loadKeys: hand.loadKeys,
  };
  const { scenario, unsteady } = checked((isPatient) => scenarioOf(parts, isPatient), saving, warn);
  const distinct = [...new Set(notes)];
  const isOnCommand =
    scenario.cluster.replication?.antiEntropyInterval !== cluster.replication?.antiEntropyInterval;
  const comments = isOnCommand ? [...distinct, onCommand] : distinct;
  return { text: fileOf(scenario, comments, unsteady), notes: shortened(distinct) };
}

const shortened = (notes: readonly string[]) =>
  notes.length <= notesMax
    ? notes
    : [
        ...notes.slice(0, notesMax - 1),
        `The comments in the file have ${notes.length - notesMax + 1} more notes.`,
      ];

function nothingToSave(notes: readonly string[], request: string): LabError {
  const leftOut = notes.find((note) => note.startsWith("At "));
  const advice = `${request}, kill a node or cut the network, then save again.`;
  return badInput(
    leftOut === undefined
      ? `Nothing was done by hand in this session: ${advice}`
      : `${leftOut} Nothing else was done by hand: ${advice}`,
  );
}

function clusterOf({ cluster: event, kept }: HandEvents, { kind }: KindSaving): Scenario["cluster"] {
  const {
    name,
    clockStore,
    storage,
    simulated: isByHand,
    features: _,
    joined: __,
    algorithm: ___,
    ...settings
  } = detailOf(event, "cluster");
  const chosen = Object.entries(storage ?? {});
  const stores = withoutAbsent({
    ...Object.fromEntries(chosen.filter(([kind, value]) => value !== (storageDefaults as Detail)[kind])),
    clocks: clockStore !== "sqlite" && clockStore !== "memory" ? clockStore : undefined,
  });
  const { data: cluster } = scenarioSchema.shape.cluster.safeParse({
    ...settings,
    ...(kind !== undefined && { kind }),
    ...(clockStore === "memory" && { clocks: clockStore }),
    ...(Object.keys(stores).length > 0 && { storage: stores }),
  });
  if (cluster === undefined || cluster.nodes.length === 0)
    throw badInput(
      "This session is an imported log, which does not say what was done to a cluster: break a cluster in the lab, and save that.",
    );
  const isSimulated = kept.some((each) => fieldOf(each, "address") === simulatedAddress(cluster.nodes[0]!));
  if ((isSimulated && isByHand !== true) || name === "scenario")
    throw badInput(
      "This session is a run of a scenario, so nothing in it was done by hand: pass on that scenario's file.",
    );
  const { replication = {}, ...others } = cluster;
  return Object.keys(replication).length === 0 ? others : cluster;
}

/** The events in the order of time, up to the end of the wish or of the cluster. */
function chosenEvents(
  { kept, cluster }: HandEvents,
  { key, to = Infinity }: SaveWish,
  warn: Warn,
): RecordedEvent[] {
  const events = kept
    .filter((event) => event.at - cluster!.at <= to && (key === undefined || (event.key ?? key) === key))
    .sort((a, b) => a.at - b.at || a.id - b.id);
  const tooMany = events.filter(({ name }) => name === "request" || name === "raft-request")[requestsMax];
  if (tooMany === undefined) return events;
  warn(
    `The scenario ends here, after ${requestsMax} requests. Export one key, or a shorter time.`,
    tooMany.at,
  );
  return events.slice(0, events.indexOf(tooMany));
}

function warnOfSession(
  hand: HandEvents,
  events: readonly RecordedEvent[],
  keys: ReadonlySet<string>,
  warn: Warn,
) {
  const shared = [...keys.intersection(hand.loadKeys)];
  if (hand.loadSize > 0) {
    const wrote =
      shared.length === 0 ? "" : ` It also wrote ${listed(shared)}, so reads may find other values.`;
    warn(`The background load is left out.${wrote}`);
  }
  if (detailOf(hand.cluster, "cluster").joined !== undefined)
    warn(
      "The lab had joined a cluster that ran already. The scenario begins with new nodes and without data.",
    );
  if (!hand.hasOptions && keys.size + hand.loadSize > 0)
    warn(
      "Version 0.1.0 did not record the options of requests. R and W are taken from the answers, and the load is known by its keys.",
    );
  for (const { node, name, at } of events)
    if (node === labLane && !knownActs.has(name) && !isActOnNode(name))
      warn(`The lab's act "${name}" is left out.`, at);
  const firstAct = events.find(({ node, name }) => node === labLane && name === "restart")?.at ?? Infinity;
  if (
    events.some(
      (event) => event.name === "start" && event.at < firstAct && detailOf(event, "start").keys !== 0,
    )
  )
    warn("The cluster began with the data of an earlier session. The scenario begins without data.");
}

interface Parts {
  readonly name: string;
  readonly saving: KindSaving;
  readonly cluster: Scenario["cluster"];
  readonly events: readonly RecordedEvent[];
  readonly requests: Requests;
  readonly keys: ReadonlySet<string>;
  readonly loadKeys: ReadonlySet<string>;
  readonly timed: readonly TimedStep[];
}

function scenarioOf(parts: Parts, isPatient: boolean): Scenario {
  const { saving, cluster, requests, keys, loadKeys, timed } = parts;
  const name = parts.name
    .replace(/^Cluster of /, "What was done on ")
    .slice(0, 100)
    .toWellFormed();
  const kind = dialectOf(cluster).recording?.(cluster);
  const events = untilClosing(parts.events);
  if (saving.parts !== undefined)
    return { name, rarePaths: false, cluster, label: {}, ...saving.parts(timed, events) };
  const { steps, end, watch, endsSettled } = paced(timed, events, {
    cluster,
    keys,
    isPatient,
    probeMs: kind?.probeMs,
  });
  const isPlain = (key: string) => !loadKeys.has(key) && kind?.hasPlainValues(key) === true;
  // In a partition every node is dead for some other one. That is worth a line only when nothing else was seen.
  const hit = steps.flatMap((step) => step.do).filter(({ name: act }) => act === "kill" || act === "pause");
  const isHit = (node: string) => hit.length + keys.size === 0 || hit.some(({ value }) => value === node);
  const replication = { ...cluster.replication, antiEntropyInterval: 0 };
  return {
    name,
    rarePaths: false,
    cluster: kind !== undefined && mayBeRepairedEarly(parts) ? { ...cluster, replication } : cluster,
    steps,
    end,
    label: {},
    expect: [
      ...timed.flatMap(({ expect = [] }) => expect),
      ...statesSeen(requests, watch.in("running"), isPlain),
      ...deathsSeen(events, isHit),
      ...(endsSettled ? [{ settled: true } as const] : []),
    ],
  };
}

/** When the lab closes a cluster, it ends the processes without a step for it. */
function untilClosing(events: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const ended = new Set<string | undefined>();
  const closing = events.findIndex((event) => {
    const { node, name } = event;
    if (name === "crash" || name === "error") ended.add(node);
    const about = fieldOf(event, "node");
    if (node !== labLane) return false;
    if (name === "kill" || name === "stop" || detailOf(event, "disk")["power-cut"] === true) ended.add(about);
    return name === "exited" && !ended.delete(about) && detailOf(event, "exited").expected === true;
  });
  return closing === -1 ? events : events.slice(0, closing);
}

/** Whether an outcome depends on replicas that differ, which a periodic comparison could mend at any time. */
function mayBeRepairedEarly({ requests: { all, held }, timed }: Parts): boolean {
  return (
    timed.some(({ actions }) => actions[0]!.name === "compare") ||
    all.some(({ op, wasDivergent }) => op === "get" && wasDivergent) ||
    [...held.values()].some((nodes) => differ([...nodes.values()]))
  );
}

/** Tries the scenario with the usual waits, and with longer ones if those are not enough. */
function checked(make: (isPatient: boolean) => Scenario, { untried }: KindSaving, warn: Warn) {
  const scenario = make(false);
  try {
    parseScenario(scenarioToYaml(scenario), "the scenario");
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    warn(`The file needs a correction before it can be played: ${error.message.replace(/^.*?:\d+: /, "")}`);
    return { scenario, unsteady: [] };
  }
  if (untried !== undefined) {
    warn(untried);
    return { scenario, unsteady: [] };
  }
  let trial = tried(scenario);
  if (flawsOf(trial) > 0) {
    const patient = tried(make(true));
    if (flawsOf(patient) < flawsOf(trial)) trial = patient;
  }
  if (trial.broken !== null) warn(`A simulated run of the scenario ends early. ${trial.broken}`);
  for (const { words, found } of trial.unsteady.values())
    warn(`This was seen, but is only a comment because a simulated run differed: ${words}. ${found}`);
  return { scenario: trial.scenario, unsteady: [...trial.unsteady.keys()] };
}

/**
 * Saves what was done in a session as a scenario: faults and requests become steps, and the outcomes that were seen
 * become expectations. If the outcomes do not depend on timing, pauses shrink to the waits that matter (./waits.ts).
 * Otherwise every step keeps its time (./timetable.ts).
 *
 * Guarantees: whatever the file leaves out, and each outcome that differs when it is simulated with seed 1, is named in
 * a comment and in the notes.
 */
import { badInput, type LabError } from "../../contract/errors.ts";
import { loadLeftOut } from "../../contract/transfer.ts";
import { withoutAbsent } from "../../fields.ts";
import { dialectOf } from "../../kinds/dialects.ts";
import { savingOf } from "../../kinds/labs.ts";
import { parseScenario, ScenarioError } from "../../scenario/parse.ts";
import { type Scenario, scenarioSchema } from "../../scenario/schema.ts";
import { storageDefaults } from "../../scenario/schema/storage.ts";
import { scenarioToYaml } from "../../scenario/write.ts";
import { simulatedAddress } from "../../simulation/network.ts";
import { escapeLine } from "../../text/escape.ts";
import { plural } from "../../text/phrases.ts";
import { listed } from "../../text/listed.ts";
import { elapsed } from "../../text/time.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import { isRequest } from "../../trace/clients/requests.ts";
import { type Detail, labLane, type RecordedEvent } from "../../events/event.ts";
import { labNotes } from "../../events/names.ts";
import { Clients, compareSteps } from "./clients.ts";
import { beforePassing, deliverySteps } from "./deliveries.ts";
import { fileOf } from "./file.ts";
import { hasHold, type Parts, shortForm, timedForm } from "./forms.ts";
import type { HandEvents } from "./hand-events.ts";
import { retriedRequests } from "./load.ts";
import { networkSteps } from "./network.ts";
import { isSavedFault, nodeSteps } from "./nodes.ts";
import { requestsOf } from "./requests.ts";
import { ruleSteps } from "./rules.ts";
import { hasInterruption, hasLongPause, longPauses } from "./timetable.ts";
import { closest, steady, type Trial } from "./trial.ts";
import type { KindSaving, Warn } from "./types.ts";
import { isExit, isUnexpectedExit, processReports } from "../../trace/faults/processes.ts";
import { zonesIn } from "../../trace/zones.ts";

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

const notesMax = 5;
/** Besides those of faults: the events of the lab that become steps, are named in a note, or do nothing to a cluster. */
const knownActs: ReadonlySet<string> = new Set(
  `cluster load capacity pace note call connected lease-ended property-broken zone-latency stood-still hand-mode
  hand-choice hand-all hand-pass hand-passed ${processReports.join(" ")} ${labNotes.join(" ")}`.split(/\s+/),
);
const ofTimes =
  "The steps keep their times, because outcomes depend on them. Another seed, or real processes, may give other outcomes.";
const onCommand =
  "Replicas are compared only where a step says so: a periodic comparison would repair them at another time in each run.";

/**
 * What was done in the session, with notes on what is left out. `warn` adds to them. With `repeatsRepairs`, a periodic
 * comparison that has repaired a key becomes a step. Throws LabError.
 */
export function sessionParts(
  hand: HandEvents,
  wish: SaveWish,
  repeatsRepairs: boolean,
): {
  readonly parts: Parts;
  readonly notes: readonly string[];
  readonly warn: Warn;
  /** The notes about single acts. */
  readonly actNotes: readonly string[];
} {
  const saving = savingOf(detailOf(hand.cluster, "cluster"));
  if (saving.refusal !== undefined) throw badInput(saving.refusal);
  const notes: string[] = [];
  const actNotes: string[] = [];
  const warn: Warn = (sentence, at) => {
    const note = at === undefined ? sentence : `At ${elapsed(at - hand.cluster!.at, 1_000)}: ${sentence}`;
    notes.push(note);
    if (at !== undefined) actNotes.push(note);
  };
  const recorded = clusterOf(hand, saving, wish);
  const events = chosenEvents(hand, wish, warn);
  const requests = requestsOf(events, retriedRequests(events));
  const keys = new Set(requests.all.map(({ key }) => key));
  warnOfSession(hand, events, keys, warn);
  const recording = dialectOf(recorded).recording?.(recorded);
  const cluster = recording?.clusterFor(requests.all) ?? recorded;
  const clients = new Clients(recording, hand.hasOptions, warn);
  const repaired = repeatsRepairs ? keys.difference(hand.loadKeys) : new Set<string>();
  const timed = [
    ...networkSteps(events),
    ...ruleSteps(events),
    ...nodeSteps(events, warn),
    ...clients.dataSteps(requests.all),
    ...clients.otherSteps(events),
    ...compareSteps(events, repaired).map((step) => beforePassing(step, events)),
    ...deliverySteps(events),
  ].sort((a, b) => a.at - b.at);
  const parts = {
    name: wish.name,
    saving,
    cluster,
    events: untilClosing(events),
    clients,
    requests,
    keys,
    timed,
    loadKeys: hand.loadKeys,
  };
  return { parts, notes, warn, actNotes };
}

/** Throws LabError, with what to do, when the session has nothing that could be saved. */
export function savedScenario(hand: HandEvents, wish: SaveWish): SavedScenario {
  const { parts, notes, warn, actNotes } = sessionParts(hand, wish, true);
  const { timed, saving, cluster } = parts;
  if (timed.every(({ actions }) => ["note", "hold", "release"].includes(actions[0]!.name)))
    throw nothingToSave(hand, actNotes[0], saving.request ?? "write a key");
  const { scenario, unmet, broken, differences } = checked(
    { ...parts, cluster: { ...cluster, ...saving.cluster } },
    hand.keepsLoad,
    warn,
  );
  const distinct = [...new Set(notes)];
  const early = broken === null ? [] : [`The replay in the simulator ends early. ${broken}`];
  const isOnCommand =
    scenario.cluster.replication?.antiEntropyInterval !== cluster.replication?.antiEntropyInterval;
  const hasTimes = scenario.steps.at(-1)?.at !== undefined;
  const isShortened = scenario.planned !== undefined && hasLongPause(timed, parts.events);
  const remarks = [
    ...(hasTimes ? [ofTimes] : []),
    ...(isShortened ? [longPauses] : []),
    ...(isOnCommand ? [onCommand] : []),
  ];
  return {
    text: fileOf(scenario, [...early, ...differences, ...distinct, ...remarks], unmet),
    notes: [...shortened(distinct), ...early, ...differenceNote(differences)],
  };
}

/** One note with a line for each, so that a window shows them together. */
function differenceNote(differences: readonly string[]): string[] {
  if (differences.length === 0) return [];
  const count = plural(differences.length, "outcome differs", "outcomes differ");
  return [[`${count} when the scenario is simulated:`, ...differences.map(escapeLine)].join("\n- ")];
}

const shortened = (notes: readonly string[]) =>
  notes.length <= notesMax
    ? notes
    : [
        ...notes.slice(0, notesMax - 1),
        `The comments in the file have ${notes.length - notesMax + 1} more notes.`,
      ];

function nothingToSave(hand: HandEvents, leftOut: string | undefined, request: string): LabError {
  const advice = `${request}, kill a node or partition the network, then save again.`;
  const load = hand.loadSize > 0 ? ` ${loadLeftOut}` : "";
  return badInput(
    leftOut === undefined
      ? `Nothing was done by hand in this session: ${advice}${load}`
      : `${leftOut} Nothing else was done by hand: ${advice}`,
  );
}

function clusterOf(
  { cluster: event, kept }: HandEvents,
  { kind }: KindSaving,
  { to = Infinity }: SaveWish,
): Scenario["cluster"] {
  const {
    name,
    clockStore,
    storage,
    simulated: isByHand,
    features: _,
    joined: __,
    algorithm: ___,
    zones: ____,
    zoneAware,
    zoneLatencyMs,
    ...settings
  } = detailOf(event, "cluster");
  const chosen = Object.entries(storage ?? {});
  const stores = withoutAbsent({
    ...Object.fromEntries(chosen.filter(([kind, value]) => value !== (storageDefaults as Detail)[kind])),
    clocks: clockStore !== "sqlite" && clockStore !== "memory" ? clockStore : undefined,
  });
  const { data: cluster } = scenarioSchema.shape.cluster.safeParse({
    ...settings,
    ...zoneFields(
      kept.filter(({ at }) => at - (event?.at ?? 0) <= to),
      zoneAware,
      zoneLatencyMs,
    ),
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
      "This session is a run of a scenario, so nothing in it was done by hand: share that scenario's file instead.",
    );
  const { replication = {}, ...others } = cluster;
  return Object.keys(replication).length === 0 ? others : cluster;
}

/** The zones name the nodes that were added later too. */
function zoneFields(
  events: readonly RecordedEvent[],
  isAware = true,
  latencyMs = 0,
): Partial<Scenario["cluster"]> {
  const told = zonesIn(events);
  if (told.size === 0) return {};
  const byZone = Map.groupBy(told.keys(), (node) => told.get(node)!);
  return {
    zones: Object.fromEntries(byZone),
    ...(!isAware && { zoneAware: false }),
    ...(latencyMs > 0 && { zoneLatency: latencyMs }),
  };
}

const keyOf = (event: RecordedEvent) =>
  event.key ?? detailOf(event, "request-sent", "request-failed", "client-request", "hand-choice").key;

/** The events in the order of time, up to the end of the wish or of the cluster. */
function chosenEvents(
  { kept, cluster, keepsLoad, requestsMax, stepsMax }: HandEvents,
  { key, to = Infinity }: SaveWish,
  warn: Warn,
): RecordedEvent[] {
  const closedAt = kept.find(({ node, name }) => node === labLane && name === "closing")?.at ?? Infinity;
  const inTime = kept
    .filter(({ at }) => at - cluster!.at <= to && at < closedAt)
    .sort((a, b) => a.at - b.at || a.id - b.id);
  const events = inTime.filter((event) => key === undefined || (keyOf(event) ?? key) === key);
  const counted = keepsLoad ? inTime : events;
  const requests = counted.filter((event) => isRequest(event) || isLab(event, "client-request"));
  const ofSteps = requests.filter((event) => isRequest(event) && fieldOf(event, "load") !== true);
  const fitting = Math.min(
    requestsMax,
    ofSteps.length > stepsMax ? requests.indexOf(ofSteps[stepsMax]!) : Infinity,
  );
  const tooMany = requests[fitting];
  if (tooMany === undefined) return events;
  const advice =
    ofSteps.length < requests.length
      ? "Save it without the load to get the rest."
      : "Export one key, or a shorter time.";
  warn(`The scenario ends here, after ${fitting} requests. ${advice}`, tooMany.at);
  return events.filter(({ at }) => at < tooMany.at);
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
    warn(`${loadLeftOut}${wrote}`);
  }
  if (detailOf(hand.cluster, "cluster").joined !== undefined)
    warn(
      "The lab had joined a cluster that was already running. The scenario begins with new nodes and without data.",
    );
  if (!hand.hasOptions && keys.size + hand.loadSize > 0)
    warn(
      "Version 0.1.0 did not record the options of requests. R and W are taken from the responses, and the load's requests are recognised by their keys.",
    );
  for (const { node, name, at } of events)
    if (node === labLane && !knownActs.has(name) && !isSavedFault(name))
      warn(`The lab's act "${name}" is left out.`, at);
  const firstAct = events.find(({ node, name }) => node === labLane && name === "restart")?.at ?? Infinity;
  if (
    events.some(
      (event) => event.name === "start" && event.at < firstAct && detailOf(event, "start").keys !== 0,
    )
  )
    warn("The cluster began with the data of an earlier session. The scenario begins without data.");
}

/** When the lab closes a cluster, it ends the processes without a step for it. */
export function untilClosing(events: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const ended = new Set<string | undefined>();
  const closing = events.findIndex((event) => {
    const { node, name } = event;
    if (name === "crash" || name === "error") ended.add(node);
    const about = fieldOf(event, "node");
    if (node !== labLane) return false;
    if (name === "closing") return true;
    if (name === "kill" || name === "stop" || detailOf(event, "disk")["power-cut"] === true) ended.add(about);
    return isExit(event) && !ended.delete(about) && !isUnexpectedExit(event);
  });
  return closing === -1 ? events : events.slice(0, closing);
}

/** Takes the short form if it repeats the session with every seed, and otherwise the one with times. With `keepsLoad`, a capacity keeps the times too. */
function checked(parts: Parts, keepsLoad: boolean, warn: Warn): Trial {
  const { saving, timed } = parts;
  const scenario = timedForm(parts);
  const untried = mistakeIn(scenario) ?? saving.untried;
  if (untried !== undefined) {
    warn(untried);
    return { scenario, events: 0, broken: null, unmet: [], differences: [] };
  }
  const errors = new Map(timed.flatMap(({ request }) => (request?.failure ? [request.failure] : [])));
  const needsTimes = saving.parts !== undefined || scenario.planned !== undefined || hasInterruption(timed);
  const isLimited = keepsLoad && timed.some(({ actions }) => actions[0]!.name === "capacity");
  if (needsTimes || isLimited || hasHold(parts)) return closest(scenario, errors);
  return (
    steady(shortForm(parts, false), errors) ??
    steady(shortForm(parts, true), errors) ??
    closest(scenario, errors)
  );
}

function mistakeIn(scenario: Scenario): string | undefined {
  try {
    parseScenario(scenarioToYaml(scenario), "the scenario");
    return undefined;
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return `The file needs a correction before it can be played: ${error.problem}`;
  }
}

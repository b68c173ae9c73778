/** The forms of a saved scenario: with short waits, or with the times of the session. */
import type { NodeId } from "../../ids.ts";
import { dialectOf } from "../../kinds/dialects.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { Expectation, Scenario } from "../../scenario/schema.ts";
import { batched } from "./batches.ts";
import type { Clients } from "./clients.ts";
import { endsHeld, withHolds } from "./deliveries.ts";
import { loadOutcome } from "./load.ts";
import { deathsSeen, statesSeen } from "./outcomes.ts";
import { differ, type Requests } from "./requests.ts";
import { timetable } from "./timetable.ts";
import type { KindSaving, TimedStep } from "./types.ts";
import { type Paced, paced } from "./waits.ts";
import { zonesIn } from "../../trace/zones.ts";

export interface Parts {
  readonly name: string;
  readonly saving: KindSaving;
  readonly cluster: Scenario["cluster"];
  readonly events: readonly RecordedEvent[];
  readonly requests: Requests;
  readonly clients: Clients;
  readonly keys: ReadonlySet<string>;
  readonly loadKeys: ReadonlySet<string>;
  readonly timed: readonly TimedStep[];
}

/** At real speed, and only with the waits that matter. `isPatient` makes them longer. */
export function shortForm(parts: Parts, isPatient: boolean): Scenario {
  const { clients, events, keys } = parts;
  const timed = batched(
    parts.timed.flatMap((step) => clients.withLateCopies(step)).sort((a, b) => a.at - b.at),
  );
  const { steps, end, watch, endsSettled } = waitsOf({ ...parts, timed }, isPatient);
  // In a partition every node is dead for some other one. That is worth a line only when nothing else was seen.
  const zones = zonesIn(events);
  const hit = steps.flatMap((step) => step.do).filter(({ name }) => /^(kill|pause)(-zone)?$/.test(name));
  const isHit = (node: string) =>
    hit.length + keys.size === 0 ||
    hit.some(({ name, value }) => value === (name.endsWith("-zone") ? zones.get(node) : node));
  const expect = [
    ...outcomesOf({ ...parts, timed }, watch),
    ...deathsSeen(events, isHit),
    ...(endsSettled ? [{ settled: true } as const] : []),
  ];
  return { ...headOf(parts), steps, end, expect };
}

/** At the pace of the session, with each step at its time. */
export function timedForm(parts: Parts): Scenario {
  const { saving, timed, events } = parts;
  if (saving.parts !== undefined) return { ...headOf(parts), ...saving.parts(timed, events) };
  const outcomes = outcomesOf(parts, waitsOf(parts, false).watch);
  const expect = outcomes.length > 0 ? outcomes : deathsSeen(events, () => true);
  const scenario = { ...headOf(parts), ...timetable(timed, events), expect };
  if (!hasHold(parts)) return scenario;
  const keepsTimes =
    scenario.planned !== undefined || timed.some(({ actions }) => actions[0]!.name === "clock");
  const lasting = endsHeld(events)
    ? expect.filter((each) => !("state" in each) || isAtRest(parts, each.state.key))
    : expect;
  return { ...scenario, steps: withHolds(scenario.steps, keepsTimes), expect: lasting };
}

/** Whether the last release leaves a key as it is: nothing waits, and each owner has the same versions. */
function isAtRest({ timed, requests: { all, held, hasMoved } }: Parts, key: string): boolean {
  const own = all.filter((request) => request.key === key);
  const owners = own.flatMap(({ detail }) => detail.replicas ?? []);
  return (
    timed.at(-2)?.actions[0]!.name === "deliver-all" &&
    !hasMoved &&
    own.every(({ reply }) => reply?.ok === true) &&
    !differ(owners.map((node) => held.get(key)?.get(node as NodeId) ?? []))
  );
}

export const hasHold = ({ timed }: Parts): boolean =>
  timed.some(({ actions }) => actions[0]!.name === "hold");

const recordingOf = (cluster: Scenario["cluster"]) => dialectOf(cluster).recording?.(cluster);

const waitsOf = ({ timed, events, cluster, keys }: Parts, isPatient: boolean): Paced =>
  paced(timed, events, { cluster, keys, isPatient, probeMs: recordingOf(cluster)?.probeMs });

function headOf(parts: Parts): Pick<Scenario, "name" | "rarePaths" | "cluster" | "label"> {
  const { cluster } = parts;
  const name = parts.name
    .replace(/^Cluster of /, "What was done on ")
    .slice(0, 100)
    .toWellFormed();
  const isOnCommand = recordingOf(cluster) !== undefined && (hasHold(parts) || mayBeRepairedEarly(parts));
  const replication = { ...cluster.replication, antiEntropyInterval: 0 };
  return { name, rarePaths: false, cluster: isOnCommand ? { ...cluster, replication } : cluster, label: {} };
}

function outcomesOf({ cluster, timed, requests, loadKeys }: Parts, atEnd: Paced["watch"]): Expectation[] {
  const kind = recordingOf(cluster);
  const isPlain = (key: string) => !loadKeys.has(key) && kind?.hasPlainValues(key) === true;
  const hadFaults = timed.some(({ request }) => request === undefined);
  return [
    ...timed.flatMap(({ expect = [] }) => expect),
    ...loadOutcome(requests.all),
    ...statesSeen(requests, atEnd.in("running"), isPlain, hadFaults),
  ];
}

/** Whether an outcome depends on replicas that differ, which a periodic comparison could mend at any time. */
function mayBeRepairedEarly({ requests: { all, held }, timed, loadKeys }: Parts): boolean {
  const ownKeys = new Set(all.flatMap(({ key, detail }) => (detail.load === true ? [] : key)));
  const isOfLoad = (key: string): boolean => loadKeys.has(key) && !ownKeys.has(key);
  return (
    timed.some(({ actions }) => actions[0]!.name === "compare") ||
    all.some(({ op, key, wasDivergent }) => op === "get" && wasDivergent && !isOfLoad(key)) ||
    [...held].some(([key, nodes]) => !isOfLoad(key) && differ([...nodes.values()]))
  );
}

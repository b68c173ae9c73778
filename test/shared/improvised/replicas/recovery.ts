/** Compares the facts of kills and restarts with the nodes' own disks and memory, after each step of a session. */
import type { KeyState } from "../../../../shared/clock/dotted.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { explainRow } from "../../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import type { Key, NodeId } from "../../../../shared/ids.ts";
import { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import { replicaOf } from "../../../../shared/kinds/store/simulation/adapter.ts";
import { catchUpOf } from "../../../../shared/kinds/store/trace/recovery/catch-up.ts";
import { detectionOf, rejoinOf } from "../../../../shared/kinds/store/trace/recovery/membership.ts";
import { raftCatchUpOf } from "../../../../shared/kinds/store/trace/recovery/raft-catch-up.ts";
import { canonicalText } from "../../../../shared/text/canonical.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { type Restart, restartOf } from "../../../../shared/trace/faults/restarts.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import type { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import type { NodeTruth } from "./truth.ts";

/** What a machine has. The fields of its process are empty while it has none. */
interface MachineState extends NodeTruth {
  readonly isUp: boolean;
  readonly clock: Readonly<Record<string, number>> | null;
  readonly beliefs: ReadonlyMap<string, string>;
  readonly commits: ReadonlyMap<number, number>;
}

export interface Reading {
  /** The id of the last event before it. */
  readonly after: number;
  readonly machines: ReadonlyMap<string, MachineState>;
}

export function readMachines(lab: DrivenLab, truths: readonly NodeTruth[]): Reading {
  const machines = truths.map((truth): [string, MachineState] => {
    const { disk, process } = lab.lab.machineOf(truth.node);
    const replica = process === null ? undefined : replicaOf(process);
    const beliefs = new Map(replica?.members().map(({ node, status }) => [node, status]));
    const commits = new Map(replica?.strong.groups.map(({ number, raft }) => [number, raft.log.commit]));
    return [truth.node, { ...truth, isUp: process !== null, clock: disk.image().clock, beliefs, commits }];
  });
  return { after: lab.recorded().length, machines: new Map(machines) };
}

const dotsIn = (state: KeyState | undefined): string[] =>
  state?.versions.map(({ dot }) => `${dot.node}:${dot.counter}`) ?? [];

function hasSeen(state: KeyState | undefined, dot: string): boolean {
  const colon = dot.lastIndexOf(":");
  return (
    dotsIn(state).includes(dot) || (state?.context[dot.slice(0, colon)] ?? 0) >= Number(dot.slice(colon + 1))
  );
}

/** The writes that a node had stored when it last purged a key. Its tables no longer show that it has seen them. */
function purgedDots(eventLog: EventLog, node: NodeId, key: Key, start: RecordedEvent): Set<string> {
  const earlier = eventLog.lane(node).filter(({ id }) => id < start.id);
  const purge = earlier.findLastIndex((event) =>
    event.name === "reaped"
      ? (event.detail!["keys"] as string[]).includes(key)
      : event.key === key && event.detail?.["purged"] === true,
  );
  const stores = earlier.slice(0, purge + 1).filter((event) => event.name === "stored" && event.key === key);
  return new Set(stores.flatMap(({ detail }) => detail!["dots"] as string[]));
}

/** `before`: the reading after the step before. */
export function* recoveryFalsehoods(
  eventLog: EventLog,
  before: Reading | undefined,
  now: Reading,
): Generator<string> {
  for (const [node, machine] of now.machines) {
    const start = eventLog.lane(node as NodeId).findLast(({ name }) => name === "start");
    const restart = start && restartOf(eventLog, start);
    const found = machine.isUp
      ? restart?.start && [
          ...ofPresent(eventLog, restart, now, before?.after ?? 0),
          ...(before?.machines.get(node)?.isUp === false && start!.id > before.after
            ? ofStart(eventLog, restart, before, now)
            : []),
        ]
      : [...ofOutage(eventLog, machine.node, start, now)];
    for (const text of found ?? []) yield `recovery: ${node} ${text}`;
  }
}

function* ofStart(eventLog: EventLog, restart: Restart, before: Reading, now: Reading): Generator<string> {
  const { node, start, order, clocks } = restart;
  const own = before.machines.get(node)!;
  const isOnlyRestart = eventLog.lab.every(
    ({ id, name }) => id <= before.after || !["wipe", "old-disk"].includes(name),
  );
  if (!isOnlyRestart) return;
  const stored = order?.detail?.["clock"] === "lose" ? null : own.clock;
  // Stamps leave out the entries of nodes that have left for good.
  const shown = stored && Object.fromEntries(Object.entries(stored).filter(([each]) => each in start.clock!));
  if (canonicalText(clocks.loaded) !== canonicalText(shown)) yield `has loaded ${canonicalText(stored)}`;
  const { missed, since } = catchUpOf(eventLog, restart);
  if (since.name === "old-data" || own.keys.size !== start.detail!["keys"]) {
    if (since.name !== "old-data" && restart.recovered === undefined)
      yield `has restored ${own.keys.size} keys`;
    return;
  }
  for (const { key, writes } of missed)
    for (const { dot } of writes)
      if (hasSeen(own.keys.get(key), dot)) yield `had not missed ${dot} of ${key}`;
  const { n, virtualNodes } = eventLog.lab[0]!.detail as { n: number; virtualNodes: number };
  const rings = [before, now].flatMap(({ machines }) =>
    [...machines.values()].filter(({ isUp }) => isUp).map(({ ring }) => ring),
  );
  const isOwner = (key: Key) =>
    rings.every((ring) => ring.length > 0 && Ring.of(ring, virtualNodes).owners(key, n).includes(node));
  for (const [peer, { keys }] of before.machines)
    for (const [key, state] of keys) {
      // Under last-write-wins, a write that would lose is not missed.
      const isBeaten = key === "clock" && own.keys.has(key);
      const kept = dotsIn(now.machines.get(peer)?.keys.get(key));
      const isReplaced = (dot: string) =>
        [...before.machines.values()].some(
          (each) => hasSeen(each.keys.get(key), dot) && !dotsIn(each.keys.get(key)).includes(dot),
        );
      const forgotten = purgedDots(eventLog, node, key, start);
      const lacked = dotsIn(state).filter(
        (dot) =>
          kept.includes(dot) && !isReplaced(dot) && !hasSeen(own.keys.get(key), dot) && !forgotten.has(dot),
      );
      if (lacked.length > 0 && !isBeaten && isOwner(key) && !missed.some((each) => each.key === key))
        yield `had missed ${lacked.join()} of ${key}`;
    }
  for (const { node: peer, status, belief } of rejoinOf(eventLog, restart)?.peers ?? []) {
    const believed = before.machines.get(peer)?.beliefs.get(node);
    if (belief.id <= before.after && believed !== status)
      yield `was ${believed} for ${peer}, and not ${status}`;
  }
}

/** `since`: the last event before this step. */
function* ofPresent(
  eventLog: EventLog,
  restart: Restart,
  { machines }: Reading,
  since: number,
): Generator<string> {
  const { node, start } = restart;
  const own = machines.get(node)!;
  for (const { key, writes, fate, hintedAt } of catchUpOf(eventLog, restart).missed) {
    const state = own.keys.get(key);
    const hasAll = writes.every(({ dot }) => hasSeen(state, dot));
    if (fate === "lacking" && hasAll) yield `does not lack ${key}`;
    // A purge or a cleanup makes the node forget what it had got, and a write may lose under last-write-wins.
    if (
      typeof fate !== "string" &&
      fate.event.id > since &&
      !hasAll &&
      state !== undefined &&
      key !== "clock"
    )
      yield `has not got ${key}`;
    for (const holder of hintedAt)
      if (!machines.get(holder)?.hints.some((hint) => hint.key === key && hint.target === node))
        yield `has no hint at ${holder}`;
  }
  for (const { node: peer, status, seen, isGone } of rejoinOf(eventLog, restart)?.peers ?? [])
    if (
      status !== "alive" &&
      !isGone &&
      seen === undefined &&
      machines.get(peer)!.beliefs.get(node) === "alive"
    )
      yield `is alive for ${peer}`;
  for (const { group, committed, wasBehind, reached } of raftCatchUpOf(eventLog, restart)) {
    const commit = own.commits.get(group) ?? 0;
    if (wasBehind && (reached !== undefined) !== commit >= committed)
      yield `has committed ${commit} of group ${group}, which had ${committed} at event ${start.id}`;
  }
}

function* ofOutage(
  eventLog: EventLog,
  node: NodeId,
  start: RecordedEvent | undefined,
  { machines }: Reading,
): Generator<string> {
  const kill = eventLog.lab.find(
    ({ id, name, detail }) => id > (start?.id ?? 0) && name === "kill" && detail?.["node"] === node,
  );
  const detection = kill && detectionOf(eventLog, node, kill, Infinity);
  if (!detection) return;
  for (const { node: peer, status, belief } of detection.peers) {
    const [believed, death] = [
      machines.get(peer)?.beliefs.get(node),
      detection.deaths.find((each) => each.node === peer),
    ];
    if (believed === undefined || eventLog.lane(peer).at(-1)!.life !== belief.life || status === "dead")
      continue;
    if (believed === "dead" && death === undefined) yield `was declared dead by ${peer}`;
    if (
      believed === "suspect" &&
      status === "alive" &&
      !detection.suspicions.some((each) => each.node === peer)
    )
      yield `is suspected by ${peer}`;
    // A refutation that the node sent before its end may arrive after the declaration.
    const isRevoked = eventLog
      .lane(peer)
      .some(
        ({ id, name, detail }) =>
          id > (death?.id ?? Infinity) &&
          name === "member" &&
          detail!["about"] === node &&
          detail!["previous"] === "dead",
      );
    if (believed === "alive" && death !== undefined && !isRevoked) yield `is alive for ${peer}`;
  }
}

/** The accounts of all rows of kills and restarts. Each must have one, and each of its claims must hold. */
export function* wordingFalsehoods(eventLog: EventLog): Generator<string> {
  const inquiry = new Inquiry(eventLog, new Causality(eventLog));
  for (const row of outlineOf(eventLog).rows) {
    if (!["kill", "restart"].includes(eventLog.event(row.events[0]!)!.name)) continue;
    const answer = explainRow(inquiry, row)?.answer;
    if (answer === undefined || /undefined|NaN|does not show|\bnone\b/.test(answer))
      yield `recovery: ${row.title}: ${answer}`;
  }
  for (const { text } of inquiry.refuted) yield `recovery: refuted: ${text}`;
}

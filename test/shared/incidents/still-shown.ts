/**
 * Plays one incident after another, and finds what the views still show of the earlier one: the ring's change, the repair
 * of the Merkle diff, the chips of faults, and the lanes of a story. Each may stay only while it is true by the nodes' own
 * state. The views are put together as the window does it.
 */
import { changeAt } from "../../../renderer/kinds/store/ring/change.ts";
import { formatDot } from "../../../shared/clock/dotted.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { asKey, type Key, type NodeId } from "../../../shared/ids.ts";
import { isCounted, isMoving } from "../../../shared/kinds/store/replication/rebalance/records.ts";
import { changedRing } from "../../../shared/kinds/store/ring/change.ts";
import { Ring } from "../../../shared/kinds/store/ring/ring.ts";
import { focusAt } from "../../../shared/kinds/store/trace/divergence/focus.ts";
import { changesUntil, openMoves, othersOf } from "../../../shared/kinds/store/trace/ring/changes.ts";
import { describeChange } from "../../../shared/kinds/store/trace/ring/words.ts";
import { latestRequest } from "../../../shared/trace/clients/latest-request.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { type Fault, standingFaults } from "../../../shared/trace/faults/in-force.ts";
import { faultLabel } from "../../../shared/trace/faults/labels.ts";
import { noSubject } from "../../../shared/trace/search/subject.ts";
import { modelAt } from "../../../shared/trace/state/model.ts";
import { pictureOfRow } from "../improvised/picture.ts";
import { truthsIn } from "../improvised/replicas/simulated.ts";
import type { DrivenLab } from "../simulation/lab/driven-lab.ts";
import type { Incident } from "./incidents.ts";
import { play } from "./play.ts";
import { replicasIn } from "./truth.ts";

/** The large ring keeps a change for this time. */
const recentMs = 60_000;

/** Changes what the views get to see of an event, to plant a mistake. */
export type Distortion = (event: RecordedEvent) => RecordedEvent;

/** Each finding begins with the name of its view. */
export async function stillShown(
  earlier: Incident,
  later: Incident,
  distort: Distortion = (event) => event,
): Promise<string[]> {
  const eventLog = new EventLog();
  const findings = new Set<string>();
  const diverged = new Set<Key>();
  let end = { id: 0, at: 0 };
  const { lab } = await play([earlier, later], {
    async afterStep(playing, incident) {
      eventLog.append(playing.recorded().slice(eventLog.size).map(distort));
      if (incident === earlier) {
        end = { id: eventLog.size, at: eventLog.last };
        return;
      }
      for (const key of await differingKeys(playing)) diverged.add(key);
      const moment = { lab: playing, eventLog, end };
      for (const finding of [
        ...staleRing(moment),
        ...[null, asKey(earlier.key)].flatMap((key) => staleRepair(moment, key, diverged)),
        ...staleChips(moment),
      ])
        findings.add(finding);
    },
  });
  for (const { key } of [earlier, later])
    for (const finding of staleLanes({ lab, eventLog, end }, asKey(key))) findings.add(finding);
  return [...findings];
}

interface Moment {
  readonly lab: DrivenLab;
  readonly eventLog: EventLog;
  /** The last event of the earlier incident. */
  readonly end: Pick<RecordedEvent, "id" | "at">;
}

function staleRing({ lab, eventLog, end }: Moment): string[] {
  const model = modelAt(eventLog, null);
  const replicas = replicasIn(lab);
  const findings = openMoves(model)
    .filter(({ event }) => event <= end.id)
    .filter(({ node, about }) => {
      const moves = replicas.find((each) => each.node === node)?.replica.topology.moves ?? [];
      return !moves.some((move) => move.about === about);
    })
    .map(({ about, kind }) => `ring: the ${kind} of ${about} is listed as under way`);

  const askedAt = latestRequest(eventLog, eventLog.last)?.at ?? -Infinity;
  const all = changesUntil(eventLog, model);
  // The first is what the ring shows by itself, and the second what it keeps when all news is old.
  const recent = changeAt(
    all.filter(({ lastAt }) => lastAt >= askedAt),
    model,
    recentMs,
  );
  const lasting = changeAt(all, model, 0);
  for (const change of new Set([recent, lasting])) {
    if (change === undefined || change.beganAt > end.at) continue;
    const { n, virtualNodes } = model.replication!;
    const words = describeChange(
      changedRing(change, Ring.of(othersOf(eventLog, model, change), virtualNodes), n)!,
    );
    const records = replicas.flatMap(({ replica }) =>
      replica.topology.nodes.filter(({ node }) => node === change.node),
    );
    if (records.some(isMoving)) continue;
    const hasPlace = /joins, and|^The leave of/.test(words);
    if (
      change === lasting ||
      words.includes("waits for") ||
      records.some((record) => isCounted(record) !== hasPlace)
    )
      findings.push(`ring: “${words}”`);
  }
  return findings;
}

/** The keys of which the disks of two owners have different versions. */
async function differingKeys(lab: DrivenLab): Promise<Key[]> {
  const truths = await truthsIn(lab);
  const { replica } = replicasIn(lab)[0]!;
  const heldBy = (node: NodeId, key: Key) => {
    const versions = truths.find((truth) => truth.node === node)?.keys.get(key)?.versions ?? [];
    return versions
      .map(({ dot }) => formatDot(dot))
      .sort()
      .join();
  };
  const keys = new Set(truths.flatMap((truth) => [...truth.keys.keys()]));
  return [...keys].filter((key) => new Set(replica.owners(key).map((node) => heldBy(node, key))).size > 1);
}

/** A repair has had its time when replicas have differed again: in the followed key, or in any if none is followed. */
function staleRepair({ eventLog, end }: Moment, key: Key | null, diverged: ReadonlySet<Key>): string[] {
  if (key === null ? diverged.size === 0 : !diverged.has(key)) return [];
  const focus = focusAt(eventLog, modelAt(eventLog, null), null, {
    key,
    pair: null,
    exchange: null,
    before: null,
  });
  const since = focus?.repair?.at ?? focus?.exchange?.began.at ?? Infinity;
  if (since > end.at) return [];
  const keys = focus!.diff.differing.map((place) => place.key).join(", ");
  return [`Merkle diff: the repair of ${keys} between ${focus!.diff.pair.join(" and ")}`];
}

function staleChips({ lab, eventLog }: Moment): string[] {
  return standingFaults(eventLog, null)
    .filter((fault) => !isInForce(lab, fault))
    .map((fault) => `chips: “${faultLabel(fault)}”`);
}

function isInForce(lab: DrivenLab, fault: Fault): boolean {
  const { partition, links } = lab.state();
  const machine = lab.lab.world.machines.all().find(({ node }) => "node" in fault && node === fault.node);
  const settingsOf = (link: string) => links.find(({ from, to }) => `${from}>${to}` === link)?.settings;
  switch (fault.kind) {
    case "partition":
      return partition !== null;
    case "blocked":
      return fault.links.every((link) => settingsOf(link)?.blocked === true);
    case "impaired":
      return fault.links.every((link) => Object.values(settingsOf(link) ?? {}).some(Boolean));
    case "rule":
      return lab.lab.world.networkFaults.rulesNamed(fault.name ?? "").length > 0;
    case "process":
      return machine !== undefined && machine.status !== "running";
    case "clock":
      return Boolean(machine?.wall?.offset) || Boolean(machine?.wall?.driftPpm);
    case "disk":
      // Asking a disk whether it will fail would use that failure up.
      if (fault.setting.fail !== undefined) return machine?.status === "running";
      return machine !== undefined && (machine.disk.isFull || machine.disk.slowUs !== null);
    default:
      return fault satisfies never;
  }
}

/** A node that is gone has a lane only while its removal is in sight. A lane ends dead only if its node is down. */
function staleLanes({ lab, eventLog, end }: Moment, key: Key): string[] {
  const row = {
    id: "",
    kind: "request",
    at: 0,
    title: "",
    subject: { ...noSubject, key },
    events: [],
  } as const;
  const { story, picture } = pictureOfRow(eventLog, row);
  const left = picture.placeAt(picture.plot.left);
  return picture.rows
    .flatMap(({ nodes }) => nodes)
    .flatMap((node) => {
      const machine = lab.lab.world.machines.all().find((each) => each.node === node);
      const faults = story.faults.filter((fault) => "node" in fault && fault.node === node);
      if (machine === undefined)
        return faults.some(({ text, from }) => text === "removed" && from >= left)
          ? []
          : `lanes: ${node} in the story of ${key}`;
      return faults
        .filter(
          ({ kind, event, to }) =>
            kind === "down" && event <= end.id && to === null && machine.status === "running",
        )
        .map(({ text }) => `lanes: ${node} is “${text}” in the story of ${key}`);
    });
}

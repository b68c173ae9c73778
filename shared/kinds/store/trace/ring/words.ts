/** A join or leave in words, for the window and for exports. */
import { memoise } from "../../../../memoise.ts";
import { counted, withCommas } from "../../../../text/phrases.ts";
import { nodesLabel } from "../../../../trace/faults/labels.ts";
import { type ChangedRing, isAborted, type MemberChange } from "../../ring/change.ts";
import { type KeyStage, type Progress, tallyOf } from "./progress.ts";

export function partiesOf({ moves }: ChangedRing) {
  return {
    givers: [...new Set(moves.map(({ node }) => node))],
    receivers: [...new Set(moves.map(({ receiver }) => receiver))],
  };
}

/** The nodes that give up a replica of some range in a join, or that get one in a leave. */
const replicaPartiesOf = memoise(({ change, before, after, n }: ChangedRing): string[] => {
  const [within, without] = change.kind === "join" ? [after, before] : [before, after];
  const parties = new Set<string>();
  for (const { position } of within.points) {
    const owners = within.ownersAt(position, n);
    if (!owners.includes(change.node)) continue;
    for (const node of without.ownersAt(position, n)) if (!owners.includes(node)) parties.add(node);
  }
  return [...parties];
});

/**
 * Like `describeChange`. With zones, replicas stay in their zone while first owners do not, so the arcs would name the
 * wrong nodes.
 */
export function describeReplicaChange(changed: ChangedRing, isPreview: boolean): string {
  const others = changed.before.zones === undefined || changed.n === 1 ? [] : replicaPartiesOf(changed);
  return others.length === 0
    ? describeChange(changed, isPreview)
    : describeExchange(changed, "replicas", others, isPreview);
}

/** What has become of a change that does not go on, and what follows from that. Null for any other change. */
export function describeSetback({
  kind,
  node,
  setback,
}: MemberChange): [fact: string, consequence: string] | null {
  switch (setback) {
    case "waits":
      return [`The ${kind} waits for ${node}`, `It cannot end until ${node} runs again or is removed.`];
    case "failed":
      return [`The leave of ${node} has failed`, "Start it again, and repeat the leave."];
    case "given up":
      return [
        `The ${kind} of ${node} was abandoned`,
        kind === "join"
          ? "The other nodes have kept their arcs."
          : "It was started again, and has kept its arcs.",
      ];
    default:
      return null;
  }
}

/** "E joins, and takes keys from C only" */
export function describeChange(changed: ChangedRing, isPreview = false): string {
  const others = partiesOf(changed)[changed.change.kind === "join" ? "givers" : "receivers"];
  // An arc may have no key, and further copies move between nodes that exchange no arc.
  const what = changed.n === 1 && others.length === 1 ? "keys" : "arcs";
  return describeExchange(changed, what, others, isPreview);
}

function describeExchange(
  { change, before, after }: ChangedRing,
  what: string,
  others: readonly string[],
  isPreview: boolean,
): string {
  const { kind, node } = change;
  const setback = describeSetback(change);
  if (setback !== null) return setback[0];
  const isAll = others.length > 1 && others.length === Math.min(before.nodes.length, after.nodes.length);
  const whom = isAll ? "all others" : `${nodesLabel(others)} only`;
  if (kind === "join") return `${node} ${isPreview ? "would take" : "joins, and takes"} ${what} from ${whom}`;
  return isPreview
    ? `The ${what} of ${node} would go to ${whom}`
    : `${node} leaves, and its ${what} go to ${whom}`;
}

/** The word beside the node that joins or leaves. */
export function roleIn(change: MemberChange): string {
  if (change.kind === "join") return isAborted(change) ? "not joined" : "new";
  return isAborted(change) ? "not left" : "leaves";
}

/** For the middle of the ring. Null for a change that goes on or is complete. */
export function setbackLines({ kind, node, setback }: MemberChange): [string, string] | null {
  const states = { waits: `waits for ${node}`, failed: "has failed", "given up": "was abandoned" };
  return setback === undefined ? null : [`The ${kind}`, states[setback]];
}

/** Short lines for the middle of the ring: "5 of 7 keys", "have arrived", "5 old copies left". */
export function progressLines(progress: Progress): [count: string, ...rest: string[]] {
  const setback = setbackLines(progress.change);
  if (setback !== null) return setback;
  const [arrival, cleanup] = [tallyOf(progress, "arrival"), tallyOf(progress, "cleanup")];
  const noun = progress.isComplete ? "key" : "counted key";
  if (arrival.all === 0) return [`No ${noun}`, "has to move"];
  if (arrival.unknown === arrival.all) return [counted(arrival.all, noun), "must move"];
  const count = `${withCommas(arrival.done)} of ${counted(arrival.all, noun)}`;
  const verb = `${arrival.done === 1 ? "has" : "have"} arrived`;
  if (arrival.unknown > 0) return [count, verb, `${withCommas(arrival.unknown)} not known`];
  if (!progress.hasSwitched || cleanup.all === 0) return [count, verb];
  if (cleanup.unknown > 0) return [count, verb, "cleanup not known"];
  const left = cleanup.all - cleanup.done;
  return [count, verb, left === 0 ? "no old replica left" : `${counted(left, "old replica")} left`];
}

interface ProgressBar {
  readonly name: string;
  readonly text: string;
  /** From 0 to 1. */
  readonly share: number;
}

/** The steps of a change in their order, without those that have nothing to do. */
export function progressBars(progress: Progress): ProgressBar[] {
  const barOf = (name: string, task: "arrival" | "cleanup"): ProgressBar[] => {
    const { all, done, unknown } = tallyOf(progress, task);
    const rest = unknown > 0 ? `, ${withCommas(unknown)} not known` : "";
    const text = unknown === all ? "not known" : `${withCommas(done)} of ${withCommas(all)}${rest}`;
    return all === 0 ? [] : [{ name, text, share: done / all }];
  };
  const { hasSwitched, change } = progress;
  const unswitched = isAborted(change) ? "no" : "not yet";
  return [
    ...barOf("Keys that have arrived", "arrival"),
    { name: "Arcs have their new owner", text: hasSwitched ? "yes" : unswitched, share: Number(hasSwitched) },
    ...barOf("Old replicas cleaned up", "cleanup"),
  ];
}

export const stageLabels: Readonly<Record<KeyStage, string>> = {
  awaited: "not arrived",
  copied: "arrived, old replica remains",
  moved: "arrived",
  unknown: "not known",
};

/** What the counts do not say by themselves. */
export function progressNotes(progress: Progress): string[] {
  const there = progress.moving.length - tallyOf(progress, "arrival").all;
  const { all, done } = tallyOf(progress, "cleanup");
  const { node, setback } = progress.change;
  const hasArrivals = tallyOf(progress, "arrival").done > 0;
  return [
    setback === "failed" &&
      !progress.hasSwitched &&
      hasArrivals &&
      `A key counts as arrived when any owner has sent it. The leave also needs the replicas on ${node}, which may be newer.`,
    there > 0 && `The new owners still had ${counted(there, "other key")} from an earlier time.`,
    progress.hasSwitched &&
      setback === undefined &&
      done < all &&
      "A cleanup drops a replica only when all its owners respond.",
    !progress.isComplete && "The nodes may store more keys than are counted here.",
  ].filter((note) => note !== false);
}

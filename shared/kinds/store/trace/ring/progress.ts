/**
 * The progress of a join or leave, key by key: which have arrived at their new owner, and which old copies are gone.
 *
 * One node more or less gives a key at most one new owner, and takes at most one. Only keys that were stored before
 * the ring switched have to move: later ones are written to their new owners.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { justBefore } from "../../../../trace/search/subject.ts";
import { type ChangedRing, isAborted, type MemberChange } from "../../ring/change.ts";
import { ledgerOf, type StoredDots } from "../replicas/ledger.ts";
import { ringIn } from "../owners.ts";
import type { RecordedChange } from "./changes.ts";
import { sampledKeys } from "./counted-keys.ts";

/** What one node has to do with a key. `isDone` is null when that is not known. */
interface Task {
  readonly node: NodeId;
  readonly isDone: boolean | null;
  /** The new owner still had the key from an earlier time, so nothing is copied. */
  readonly wasThere?: true;
}

interface MovingKey {
  readonly key: Key;
  readonly position: number;
  /** The new owner gets a copy. */
  readonly arrival: Task;
  /** The former owner drops its copy. Null if it had none, has left, or owns the key again. */
  readonly cleanup: Task | null;
}

export interface Progress {
  readonly change: MemberChange;
  readonly moving: readonly MovingKey[];
  /** The positions of the keys that get no new owner. */
  readonly staying: readonly number[];
  readonly hasSwitched: boolean;
  /** False when the nodes may store keys that are not counted. */
  readonly isComplete: boolean;
}

const isStored = (held: StoredDots) => (held === null ? null : held !== "");

export function progressOf(
  eventLog: EventLog,
  model: SessionModel,
  change: RecordedChange,
  { before, after, n }: ChangedRing,
): Progress {
  const ledger = ledgerOf(eventLog);
  const { kind, beganAt, switchedAt, endedAt } = change;
  // An aborted change stays as it was at its end.
  const at = isAborted(change) ? endedAt! : model.at;
  const until = switchedAt === null ? at : justBefore(switchedAt);
  const present = ringIn(model, before.virtualNodes);

  const arrivalOf = (key: Key, node: NodeId, owners: readonly NodeId[]): Task => {
    const earlier = ledger.heldAt(key, node, beganAt);
    if (earlier && owners.every((owner) => ledger.heldAt(key, owner, until) === earlier))
      return { node, isDone: true, wasThere: true };
    // A key has arrived for good, also if it is deleted or moves on after the change.
    if (endedAt !== null && ledger.heldAt(key, node, justBefore(endedAt))) return { node, isDone: true };
    const held = ledger.heldAt(key, node, at);
    // A node that has owned the key before may still have an outdated copy.
    const isLeftOver =
      Boolean(held) && held === earlier && owners.every((owner) => ledger.heldAt(key, owner, until) !== held);
    return { node, isDone: !isLeftOver && isStored(held) };
  };
  const cleanupOf = (key: Key, node: NodeId | undefined): Task | null => {
    if (kind === "leave" || isAborted(change) || node === undefined) return null;
    if (switchedAt !== null && present.owners(key, n).includes(node)) return null;
    const held = ledger.heldAt(key, node, model.at);
    if (held === "" && ledger.heldAt(key, node, until) === "") return null;
    return { node, isDone: held === null ? null : held === "" };
  };

  const { keys, isAll } = sampledKeys(ledger.keys, (key) =>
    before.nodes.some((node) => ledger.heldAt(key, node, until)),
  );
  const moving: MovingKey[] = [];
  const staying: number[] = [];
  for (const key of keys) {
    const position = before.position(key);
    const [old, now] = [before.ownersAt(position, n), after.ownersAt(position, n)];
    if (!old.some((owner) => ledger.heldAt(key, owner, until))) continue;
    const receiver = now.find((owner) => !old.includes(owner));
    const former = old.find((owner) => !now.includes(owner));
    if (receiver === undefined) staying.push(position);
    else
      moving.push({ key, position, arrival: arrivalOf(key, receiver, old), cleanup: cleanupOf(key, former) });
  }
  const isComplete = isAll && !eventLog.isPart && before.nodes.every((node) => ledger.isListed(node, until));
  return { moving, staying, hasSwitched: switchedAt !== null, isComplete, change };
}

/** "copied": it has arrived, and its former owner still has a copy. */
export type KeyStage = "awaited" | "copied" | "moved" | "unknown";

export function stageOf({ arrival, cleanup }: MovingKey): KeyStage {
  if (arrival.isDone === false) return "awaited";
  if (arrival.isDone === null || cleanup?.isDone === null) return "unknown";
  return cleanup?.isDone === false ? "copied" : "moved";
}

interface Tally {
  readonly all: number;
  readonly done: number;
  readonly unknown: number;
}

export function tallyOf({ moving }: Progress, task: "arrival" | "cleanup"): Tally {
  const tasks = moving.flatMap((key) => key[task] ?? []).filter(({ wasThere }) => !wasThere);
  const count = (state: Task["isDone"]) => tasks.filter(({ isDone }) => isDone === state).length;
  return { all: tasks.length, done: count(true), unknown: count(null) };
}

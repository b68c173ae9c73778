/**
 * The state of the faults, and the list of the events that change it. Bands (./bands.ts) and the faults at a moment
 * (./faults.ts) both follow this list through this state, so they cannot disagree on what an event did.
 */
import type { DiskDetail } from "../faults/describe-disk.ts";
import { type Chip, chipOf, faultEvent } from "../faults/table.ts";
import type { NodeId } from "../ids.ts";
import { memoise } from "../memoise.ts";
import { labLane, type RecordedEvent } from "./event.ts";
import { type EventLog, Following, insertSorted, timeOrder } from "./event-log.ts";
import { foldNetwork, isOfNetwork, type NetworkState } from "./network.ts";
import { isDown, type ModelNodeStatus, type ProcessTurn, turnOf } from "./processes.ts";
import { type DetailOf, typed } from "./typed.ts";

const acts: ReadonlySet<string> = new Set(["rule", "end-rule", "disk", "step"]);

/** Whether the event begins or ends a band. */
export const isTurn = (event: RecordedEvent) =>
  turnOf(event, () => undefined) !== null ||
  (event.node === labLane && (isOfNetwork(event) || event.name === "gap"));

export const changesFaults = (event: RecordedEvent): boolean =>
  isTurn(event) ||
  (event.node === labLane && (acts.has(event.name) || faultEvent(event.name)?.chip !== undefined));

const followerOf = memoise((eventLog: EventLog) => {
  let changes: RecordedEvent[] = [];
  const again = () => {
    changes = eventLog.lasting.filter(changesFaults).sort(timeOrder);
  };
  const later = (event: RecordedEvent) => {
    if (!changesFaults(event) || eventLog.isLasting(event)) return;
    if (timeOrder(event, changes.at(-1) ?? event) < 0) changes = changes.slice();
    insertSorted(changes, event, timeOrder);
  };
  const following = new Following(eventLog, { again, later });
  again();
  return () => {
    following.catchUp();
    return changes;
  };
});

/** In the order of time. The array grows only at its end: an event that belongs elsewhere makes a new one. */
export const faultChanges = (eventLog: EventLog): readonly RecordedEvent[] => followerOf(eventLog)();

export class FaultState {
  readonly network: NetworkState = { partition: null, links: new Map() };
  /** A node that is being started keeps its status until it runs. */
  readonly statuses = new Map<NodeId, ModelNodeStatus>();
  /** By fault and node. */
  readonly chips = new Map<string, Chip>();
  /** The faults of each disk, oldest first, each with one field. */
  readonly disks = new Map<string, readonly DiskDetail[]>();
  rules: DetailOf<"rule">[] = [];
  /** The statuses including "starting". */
  readonly #latest = new Map<NodeId, ModelNodeStatus>();
  /** In a scenario, a disk stays slow or full over a restart. In the lab, its faults end with the process. */
  #isScenario = false;

  /** Returns what the event did to a process. */
  take(event: RecordedEvent): ProcessTurn | null {
    const turn = turnOf(event, (node) => this.#latest.get(node));
    if (turn !== null) this.#turn(turn);
    if (event.node === labLane) this.#act(event);
    return turn;
  }

  #act(event: RecordedEvent): void {
    foldNetwork(this.network, event);
    const { name, detail } = typed(event);
    const chip = chipOf(event);
    if (chip !== null) this.chips.set(`${chip.kind} ${chip.node}`, chip);
    else if (name === "step") this.#isScenario = true;
    else if (name === "rule") this.rules.push(detail);
    else if (name === "end-rule") this.rules = this.rules.filter((rule) => rule.name !== detail.name);
    else if (name === "heal" && detail.rules === true) this.rules = [];
    else if (name === "disk") {
      const { node = "" } = detail;
      this.disks.set(node, changedDisk(this.disks.get(node) ?? [], detail, this.#isScenario));
    }
  }

  #turn({ node, status }: ProcessTurn): void {
    this.#latest.set(node, status);
    if (status === "starting") return;
    this.statuses.set(node, status);
    if (status === "removed")
      for (const [place, chip] of this.chips) if (chip.node === node) this.chips.delete(place);
    if (!isDown(status)) return;
    if (!this.#isScenario || status === "removed") this.disks.delete(node);
    else this.disks.set(node, this.disks.get(node)?.filter((fault) => !("fail" in fault)) ?? []);
  }
}

/** In a scenario, a setting replaces the one before. In the lab, each fault stays until it is healed. */
function changedDisk(
  before: readonly DiskDetail[],
  change: DiskDetail,
  isReplacing: boolean,
): readonly DiskDetail[] {
  if (change.heal === true) {
    const only = JSON.stringify(change.only);
    const healed = before.findLast((fault) => JSON.stringify(fault) === only);
    return only === undefined ? [] : before.filter((fault) => fault !== healed);
  }
  const names = (["slow", "full", "fail"] as const).filter((name) => name in change);
  return [
    ...before.filter((fault) => !isReplacing || !names.some((name) => name in fault)),
    ...names
      .map((name): DiskDetail => ({ [name]: change[name]! }))
      .filter(({ slow = 0, full, fail }) => slow > 0 || full === true || fail !== undefined),
  ];
}

/**
 * The faults of disks, clocks and messages that are in force in a lab, as the acts that began them. The lab's state has
 * these, so a window knows them also while its events lag. The fault model decides when one ends, as in a recording.
 */
import { type LabAct, labLane, type RecordedEvent } from "../../events/event.ts";
import { changesModel, FaultModel, type Interval, isSetting } from "./intervals.ts";

/** `id` orders the acts of one moment. */
export const eventOfAct = ({ name, detail }: LabAct, id: number, at: number): RecordedEvent =>
  ({
    id,
    at,
    node: labLane,
    life: 0,
    seq: id,
    type: "local",
    op: "lab",
    clock: null,
    name,
    detail,
  }) as RecordedEvent;

export class StandingActs {
  readonly #model = new FaultModel();
  /** By the id of its event. */
  readonly #taken: LabAct[] = [];
  #acts: readonly LabAct[] = [];

  /** Oldest first. */
  get acts(): readonly LabAct[] {
    return this.#acts;
  }

  /** Takes each event of the lab. */
  take(name: string, detail: object): void {
    const event = eventOfAct({ name, detail }, this.#taken.length, 0);
    if (!changesModel(event)) return;
    this.#taken.push({ name, detail });
    this.#model.take(event);
    this.#acts = this.#model.open.filter(isSetting).map((interval) =>
      // A scenario's act may set several faults of a disk, which end apart.
      interval.kind === "disk"
        ? { name: "disk", detail: { node: interval.node, ...interval.setting } }
        : this.#taken[interval.event]!,
    );
  }
}

export const intervalsOfActs = (acts: readonly LabAct[]): Interval[] =>
  new FaultModel().over(acts.map((act, id) => eventOfAct(act, id, 0))).open;

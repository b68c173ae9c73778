/** A simulated cluster together with the history that a window would have of it. */
import { formatDot, type KeyState } from "../../../../../../shared/clock/dotted.ts";
import { Survey } from "../../../../../../shared/kinds/store/trace/divergence/differences.ts";
import {
  type Focus,
  focusAt,
  type Wishes,
} from "../../../../../../shared/kinds/store/trace/divergence/focus.ts";
import { type Pair, placementIn } from "../../../../../../shared/kinds/store/trace/divergence/placement.ts";
import { asNodeId, type NodeId, type TimeMs } from "../../../../../../shared/ids.ts";
import type { ScenarioSource } from "../../../../../../shared/scenario/schema.ts";
import { type Detail, labLane, type TraceEvent } from "../../../../../../shared/events/event.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../../../shared/trace/state/model.ts";
import { SimulatedLab } from "../../../../simulation/lab.ts";

type Replication = NonNullable<NonNullable<ScenarioSource["cluster"]>["replication"]>;

export type Act = readonly [at: TimeMs, name: string, detail: Detail];

export const onlyComparisons: Replication = { hints: false, readRepair: "off", antiEntropyInterval: 0 };
export const pair = (a: string, b: string): Pair => [asNodeId(a), asNodeId(b)];

export const surveyOf = (eventLog: EventLog, at: TimeMs | null = null): Survey =>
  new Survey(eventLog, placementIn(modelAt(eventLog, at))!, at);

const dotsOf = ({ versions }: KeyState) => versions.map(({ dot }) => formatDot(dot)).sort();

export class Watched {
  readonly lab: SimulatedLab;
  readonly #eventLog = new EventLog();

  constructor(lab: SimulatedLab) {
    this.lab = lab;
  }

  static of(nodes: readonly string[], replication: Replication = {}): Watched {
    const cluster = { nodes: [...nodes], replication };
    return new Watched(SimulatedLab.ready(nodes, { scenario: { cluster } }));
  }

  get eventLog(): EventLog {
    const { size } = this.#eventLog;
    this.#eventLog.append(
      this.lab.events.slice(size).map((event, index) => ({ ...event, id: size + index + 1 })),
    );
    return this.#eventLog;
  }

  /** The history of a lab that joined at `from`, if the nodes list no keys. It has these events of the lab too. */
  joinedAt(from: TimeMs, acts: readonly Act[] = [], isHidden = (_event: TraceEvent) => false): EventLog {
    const { all, lab, lanes } = this.eventLog;
    const cluster = lab.find(({ name }) => name === "cluster")!;
    const opening: Act[] = [
      [from, "cluster", { ...cluster.detail, joined: ["a:1"] }],
      ...lanes
        .filter((node) => node !== labLane)
        .map((node): Act => [from, "connected", { node, address: "", life: 1, offsetMs: 0 }]),
    ];
    const events = [
      ...[...opening, ...acts].map(([at, name, detail], seq) => ({ ...cluster, seq, at, name, detail })),
      ...all.filter((event) => event.node !== labLane && event.at > from && !isHidden(event)),
    ].sort((a, b) => a.at - b.at);
    const eventLog = new EventLog();
    eventLog.append(events.map((event, index) => ({ ...event, id: index + 1 })));
    return eventLog;
  }

  focus(wishes: Partial<Wishes> = {}, at: TimeMs | null = null): Focus {
    const { eventLog } = this;
    const all = { key: null, pair: null, exchange: null, before: null, ...wishes };
    return focusAt(eventLog, modelAt(eventLog, at), at, all)!;
  }

  /** The versions that are really on a node's disk, by key. */
  onDisk(node: NodeId): Map<string, string> {
    const rows = this.lab.world.machines.get(node).disk.tables.rows("kv", "keys");
    return new Map(Array.from(rows, ({ key, row }) => [key, dotsOf(row as unknown as KeyState).join(" ")]));
  }

  fill(count: number): void {
    for (let number = 0; number < count; number++)
      this.lab.call("A", { op: "put", key: `key-${number}`, value: "old" });
    this.lab.run(500);
  }

  /** Writes keys through A while no copy reaches `node`. */
  writeWithout(node: string, keys: readonly string[]): void {
    const rule = { do: "drop", message: "REPLICATE", to: asNodeId(node), name: "lose" } as const;
    this.lab.act({ name: "rule", value: rule });
    for (const key of keys) this.lab.put("A", key, "new");
    this.lab.run(50);
    this.lab.act({ name: "end-rule", value: "lose" });
  }

  /** Does not wait for the end. */
  compare(node: string, other: string): void {
    this.lab.begin({ name: "compare", value: { node: asNodeId(node), with: asNodeId(other) } });
  }
}

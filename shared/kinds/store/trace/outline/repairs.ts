/**
 * The rows of repairs: a replica gets a version by another way than its write. Repairs are folded into one row until the
 * next fault. A pause ends the row too, unless the keys are those of a load, which needs repairs all the time.
 */
import type { Key, TimeMs } from "../../../../ids.ts";
import { plural } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { nodesLabel } from "../../../../trace/fault-labels.ts";
import { type Copies, keysMax } from "../../../../trace/outline/copies.ts";
import type { Table } from "../../../../trace/outline/journal.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { reaching, rowOf } from "../../../../trace/outline/rows.ts";
import { detailOf } from "../../../../trace/typed.ts";

const pauseMs = 10_000;
/** The span of a repair begins so long before it, to have the message that brought it. */
const leadMs = 1_000;

const ways: ReadonlyMap<string, string> = new Map([
  ["HINTS", "hinted handoff"],
  ["REPAIR", "anti-entropy"],
  ["REPAIRED", "anti-entropy"],
  ["CATCH_UP", "anti-entropy"],
]);

/** Keys that move because a node joins or leaves are handed over, and not repaired. */
type Heading = "Repair" | "Handover";

interface Round {
  readonly id: string;
  /** The number of faults before it. */
  readonly faults: number;
  readonly last: TimeMs;
  readonly keys: number;
  readonly nodes: readonly string[];
}

export class Repairs implements Watcher {
  readonly #parts: Parts;
  readonly #copies: Copies;
  /** By node, the latest message that may have repaired it. */
  readonly #received: Table<string, RecordedEvent>;
  readonly #rebuilding: Table<string, boolean>;
  readonly #rounds: Table<Heading, Round>;
  /** By heading and key, the round that has counted it. */
  readonly #counted: Table<string, string>;

  constructor(parts: Parts, copies: Copies) {
    const { journal } = (this.#parts = parts);
    this.#copies = copies;
    this.#received = journal.table();
    this.#rebuilding = journal.table();
    this.#rounds = journal.table();
    this.#counted = journal.table();
  }

  take(event: RecordedEvent): void {
    const { node, type, op, name, key, request, at } = event;
    if (type === "receive" && op === "internal") this.#received.set(node, event);
    else if (name === "move") {
      const { about = "", kind, phase } = detailOf(event, "move");
      if (about === node) this.#rebuilding.set(node, kind === "rebuild" && phase !== "done");
    } else if (name === "handover") {
      const heading = this.#rebuilding.get(node) ? "Repair" : "Handover";
      for (const each of detailOf(event, name).keys ?? []) this.#add(heading, event, each as Key, "handover");
    } else if ((name === "stored" || name === "overtaken") && key !== undefined) {
      const received = request === undefined ? this.#received.get(node) : undefined;
      const way = received?.at === at ? ways.get(received.name) : undefined;
      if (way !== undefined || this.#parts.requests.of(event)?.asked.op === "get")
        this.#add("Repair", event, key, way ?? "read repair");
    }
  }

  #add(heading: Heading, event: RecordedEvent, key: Key, way: string): void {
    const [{ rows, requests, cluster }, { node, at }] = [this.#parts, event];
    // Siblings are stored one by one, in one step.
    const id = `repair-${node}-${at}-${key}`;
    if (rows.has(id)) return;
    const round = this.#roundOf(heading, event, key);
    const keys = round.keys + Number(this.#counted.get(heading + key) !== round.id);
    const nodes = [...new Set([...round.nodes, node])];
    if (this.#counted.all.size >= keysMax) this.#counted.deleteIf(() => true);
    this.#counted.set(heading + key, round.id);
    this.#rounds.set(heading, { ...round, keys, nodes, last: at });
    rows.change(round.id, (row) => ({
      ...row,
      title: `${heading}: ${keys === 1 ? key : plural(keys, "key")} to ${nodesLabel(nodes)}`,
      subject: { ...reaching(row, at).subject, key: keys === 1 ? key : null },
    }));
    const span = { from: requests.of(event)?.at ?? Math.max(cluster?.at ?? 0, at - leadMs), to: at };
    rows.add({ ...rowOf("repair", event, `${key} to ${node}`, { key, span }), id, outcome: way }, round.id);
  }

  #roundOf(heading: Heading, event: RecordedEvent, key: Key): Round {
    const [{ rows, faults }, round] = [this.#parts, this.#rounds.get(heading)];
    const isOfLoad = this.#copies.of(key).load?.startsWith("load") === true;
    if (round?.faults === faults.count && (isOfLoad || event.at - round.last < pauseMs)) return round;
    const row = rowOf("repair", event, heading);
    rows.add(row);
    return { id: row.id, faults: faults.count, last: event.at, keys: 0, nodes: [] };
  }
}

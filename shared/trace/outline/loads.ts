/**
 * The rows that hold many requests: each run of the load, each demonstration, and each task of a node.
 *
 * The workload of a scenario and the clients of other programs leave no mark on their requests. They are a load when
 * they come faster than anybody clicks. A request that a step of the scenario names is never folded.
 */
import type { TimeMs } from "../../ids.ts";
import { withCommas, counted } from "../../text/phrases.ts";
import { text } from "../../events/detail.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { fieldOf, typed } from "../../events/typed.ts";
import type { Cell, Journal, Table } from "./journal.ts";
import { type Draft, reaching, rowOf, type Rows } from "./rows.ts";
import type { OutlineRow, RequestReader } from "./types.ts";
import { keyAsked, nodeAsked, opAsked } from "../keys/requests.ts";
import type { HandMode } from "./hand-mode.ts";
import { isClientNote } from "../clients/requests.ts";

/** So many requests without a longer gap are a load. */
const burst = { requests: 20, gapMs: 1_500 };
/** Such a load goes on over a longer gap, because its clients may all wait for a time-out. */
const stallMs = 6_000;
/** The writes of a demonstration are sent within this time. */
const demonstrationMs = 20_000;

type Source = "marked" | "unmarked" | "demonstration" | "task";

interface Load {
  readonly row: OutlineRow;
  readonly requests: number;
  readonly failed: number;
  readonly last: TimeMs;
}

function draftOf({ row, requests, failed, last }: Load): Draft {
  const word = (): OutlineRow => ({
    ...reaching(row, last),
    title: `${row.title}: ${counted(requests, row.kind === "demonstration" ? "write" : "request")}`,
    ...(failed > 0 && { outcome: `${withCommas(failed)} failed` }),
    failed,
    rows: [],
  });
  return { quota: row.kind, parent: undefined, word };
}

/** Takes one occurrence out of the list. Returns false when there is none. */
function consume(list: Cell<readonly string[]>, item: string): boolean {
  const place = list.value.indexOf(item);
  if (place !== -1) list.value = list.value.toSpliced(place, 1);
  return place !== -1;
}

export class Loads {
  readonly #rows: Rows;
  readonly #hand: HandMode;
  readonly #kind: RequestReader;
  readonly #loads: Table<string, Load>;
  readonly #latest: Table<Source, string>;
  readonly #isRunning: Cell<boolean>;
  /** A scenario repeats a load, and does not mark its requests. */
  readonly #isPlanned: Cell<boolean>;
  /** The keys that the demonstration has yet to write. */
  readonly #announced: Cell<readonly string[]>;
  readonly #isScenario: Cell<boolean>;
  /** The requests that the current step names, and that have not arrived yet. */
  readonly #ofStep: Cell<readonly string[]>;
  /** The calls by hand that have not arrived yet, each as its node and its type. */
  readonly #called: Cell<readonly string[]>;
  readonly #burst: Cell<readonly RecordedEvent[]>;

  constructor(journal: Journal, rows: Rows, kind: RequestReader, hand: HandMode) {
    this.#hand = hand;
    this.#rows = rows;
    this.#kind = kind;
    this.#loads = journal.table();
    this.#latest = journal.table();
    this.#isRunning = journal.cell(false);
    this.#isPlanned = journal.cell(false);
    this.#announced = journal.cell<readonly string[]>([]);
    this.#isScenario = journal.cell(false);
    this.#ofStep = journal.cell<readonly string[]>([]);
    this.#called = journal.cell<readonly string[]>([]);
    this.#burst = journal.cell<readonly RecordedEvent[]>([]);
  }

  takeAct(act: RecordedEvent): void {
    const { name, detail } = typed(act);
    if (name === "step") {
      this.#isScenario.value = true;
      this.#ofStep.value = detail.namedRequests ?? [];
    } else if (name === "call")
      this.#called.value = [
        ...this.#called.value.slice(-burst.requests),
        `${detail.node} ${text(detail.request?.["kind"])}`,
      ];
    else if (name === "demonstration") {
      this.#announced.value = detail.keys ?? [];
      this.#begin("demonstration", act, detail.text);
    } else if (name === "load") {
      if (detail.running === true && !this.#isRunning.value) this.#begin("marked", act);
      this.#isRunning.value = detail.running === true;
      this.#isPlanned.value = detail.running === true && detail.planned === true;
    }
  }

  /** The row of the demonstration that a request or a fault belongs to. */
  demonstrationOf(event: RecordedEvent): string | undefined {
    const id = this.#latest.get("demonstration");
    const isRecent =
      id !== undefined && this.#hand.ageMs(this.#loads.get(id)!.last, event.at) < demonstrationMs;
    if (isRecent && opAsked(event) === "put" && consume(this.#announced, keyAsked(event) ?? "")) return id;
    if (this.#kind.isOfDemonstration?.(event) !== true) return undefined;
    return isRecent || event.op === "lab" ? id : this.#begin("demonstration", event);
  }

  /** The row for a request that says that it belongs to the load. */
  ofLoad(asked: RecordedEvent): string {
    return this.#latest.get("marked") ?? this.#begin("marked", asked);
  }

  /** The row that a new request is folded into. `fold` is called for earlier ones that turn out to belong to it. */
  parentOf(asked: RecordedEvent, fold: (earlier: RecordedEvent, parent: string) => void): string | undefined {
    const task = this.#kind.taskOf?.(asked);
    if (task !== undefined)
      return (task.isFirst ? undefined : this.#latest.get("task")) ?? this.#begin("task", asked, task.title);
    if (this.#isByHand(asked)) return undefined;
    if (this.#isPlanned.value && keyAsked(asked) !== undefined) return this.ofLoad(asked);
    if (this.#kind.isOfLoad(asked, this.#latest.all.has("marked"))) return this.ofLoad(asked);
    const demonstration = this.demonstrationOf(asked);
    if (demonstration !== undefined || (asked.op === "lab" && !isClientNote(asked))) return demonstration;
    // By hand, each request is a step, and keeps its own row.
    if (this.#hand.isOn) return undefined;
    const running = this.#loads.get(this.#latest.get("unmarked"));
    if (running !== undefined && asked.at - running.last < stallMs) return running.row.id;
    const earlier = asked.at - (this.#burst.value.at(-1)?.at ?? 0) < burst.gapMs ? this.#burst.value : [];
    this.#burst.value = [...earlier, asked];
    if (earlier.length + 1 < burst.requests) return undefined;
    const id = this.#begin("unmarked", earlier[0]!);
    for (const each of earlier) fold(each, id);
    return id;
  }

  count(id: string, at: TimeMs, requests: number, failed: number): void {
    const before = this.#loads.get(id)!;
    const load = {
      row: before.row,
      requests: before.requests + requests,
      failed: before.failed + failed,
      last: Math.max(before.last, at),
    };
    this.#loads.set(id, load);
    const draft = draftOf(load);
    this.#rows.put(id, draft, draft);
  }

  #isByHand(asked: RecordedEvent): boolean {
    const type = fieldOf(asked, "type");
    if (type !== undefined && consume(this.#called, `${nodeAsked(asked)} ${type}`)) return true;
    const subject = keyAsked(asked) ?? type ?? fieldOf(asked, "f");
    return subject !== undefined && consume(this.#ofStep, `${nodeAsked(asked)} ${subject}`);
  }

  #begin(source: Source, event: RecordedEvent, title?: string): string {
    const isOfScript = source === "unmarked" && !this.#isScenario.value;
    const row =
      source === "demonstration" || source === "task"
        ? rowOf(source, event, title ?? "Demonstration")
        : { ...rowOf("load", event, "Load"), ...(isOfScript && { chosenAt: event.at }) };
    const load = { row, requests: 0, failed: 0, last: event.at };
    this.#loads.set(row.id, load);
    this.#latest.set(source, row.id);
    this.#rows.put(row.id, draftOf(load));
    return row.id;
  }
}

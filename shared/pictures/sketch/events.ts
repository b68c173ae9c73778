/**
 * The events of a sketch in the lab's one schema, as the application of the lessons would record them
 * (../../kinds/store/broadcast/types.ts). So every view, check and export reads a sketch like any other session.
 *
 * As there, the textbook's clocks are the details `vector` and `lamport`, and `clock` ticks at each recorded event. The
 * two vectors differ only behind a broadcast, which is recorded with one send for each receiver.
 */
import { emptyClock, merge, tick, type VectorClock } from "../../clock/vector-clock.ts";
import { asMessageId, type MessageId, type NodeId } from "../../ids.ts";
import { type Detail, labLane, type RecordedEvent, type TraceEvent } from "../../events/event.ts";
import { stampsOf } from "./clocks.ts";
import type { Item, Send, Sketch, SketchLane } from "./types.ts";

export interface SketchEvents {
  /** Their ids count from 1. */
  readonly events: readonly RecordedEvent[];
  /** The events of each item. The first one stands for it; a send is followed by its copies and losses. */
  readonly ofItem: ReadonlyMap<Item, readonly RecordedEvent[]>;
  /** By the id of an event. The item has the line. */
  readonly itemOf: ReadonlyMap<number, Item>;
}

/** A sketch has an order, but no times. Its items are this far apart. */
const stepMs = 100;

export function sketchEvents(sketch: Sketch): SketchEvents {
  const [recorder, stamps] = [new Recorder(), stampsOf(sketch)];
  recorder.lab("sketch", {
    nodes: sketch.lanes.map(({ id }) => id),
    names: sketch.lanes.map(({ name }) => name),
    ...(sketch.lanes.some(({ lines }) => lines !== undefined) && {
      brokenNames: sketch.lanes.map(({ name, lines }) => lines?.join("\n") ?? name),
    }),
  });
  const ofItem = new Map(
    sketch.items.map((item) => {
      const { line, text, lines, name } = item;
      return [
        item,
        recorder.item(item, {
          text,
          line,
          ...(lines && { textLines: lines }),
          ...(name !== undefined && { eventName: name }),
          ...stamps.get(item),
        }),
      ] as const;
    }),
  );
  const itemOf = new Map(
    [...ofItem].flatMap(([item, events]) => events.map(({ id }) => [id, item] as const)),
  );
  return { events: recorder.events, ofItem, itemOf };
}

type EventFields = Pick<TraceEvent, "type" | "name" | "message" | "peer" | "detail">;

const kindOf = ({ copies }: Send): string => (copies.length > 1 ? "BROADCAST" : "TELL");

class Recorder {
  readonly events: RecordedEvent[] = [];
  readonly #lanes = new Map<NodeId, { life: number; seq: number; clock: VectorClock }>();
  readonly #sends = new Map<Send, ReadonlyMap<SketchLane, RecordedEvent>>();
  #at = 0;

  item(item: Item, detail: Detail): readonly RecordedEvent[] {
    const [count, node] = [this.events.length, item.lane.id];
    this.#at += stepMs;
    if (item.kind === "send") this.#send(item, detail);
    else if (item.kind === "receive") {
      const { name, message, clock } = this.#sends.get(item.send)!.get(item.lane)!;
      this.#add(node, { type: "receive", name, message: message!, peer: item.send.lane.id, detail }, clock!);
    } else if (item.kind === "crash") this.lab("crash", { node, line: item.line });
    else if (item.kind === "restart") {
      const lane = this.#laneOf(node);
      [lane.life, lane.seq] = [lane.life + 1, 0];
      this.#add(node, { type: "local", name: "start", detail: { ...detail, clock: "restored" } });
    } else this.#add(node, { type: "local", name: "event", detail });
    return this.events.slice(count);
  }

  lab(name: string, detail: Detail): void {
    this.#add(labLane, { type: "local", name, detail });
  }

  #send(send: Send, detail: Detail): void {
    const [node, name] = [send.lane.id, kindOf(send)];
    if (name === "BROADCAST") this.#add(node, { type: "local", name: "broadcast", detail });
    const sends = new Map<SketchLane, RecordedEvent>();
    for (const { to, fate } of send.copies) {
      const message: MessageId = asMessageId(`${node}:${this.events.length + 1}`);
      sends.set(to, this.#add(node, { type: "send", name, message, peer: to.id, detail }));
      if (fate === "lost")
        this.#add(node, {
          type: "lost",
          name,
          message,
          peer: to.id,
          detail: { text: send.text, reason: "loss" },
        });
    }
    this.#sends.set(send, sends);
  }

  #laneOf(node: NodeId) {
    if (!this.#lanes.has(node)) this.#lanes.set(node, { life: 1, seq: 0, clock: emptyClock });
    return this.#lanes.get(node)!;
  }

  #add(node: NodeId, fields: EventFields, received = emptyClock): RecordedEvent {
    const lane = this.#laneOf(node);
    const isStamped = node !== labLane && fields.type !== "lost";
    if (isStamped) lane.clock = tick(merge(lane.clock, received), node);
    lane.seq += 1;
    const event: RecordedEvent = {
      id: this.events.length + 1,
      node,
      life: lane.life,
      seq: lane.seq,
      at: this.#at,
      op: node === labLane ? "lab" : "internal",
      clock: isStamped ? lane.clock : null,
      ...fields,
    };
    this.events.push(event);
    return event;
  }
}

/** The space-time diagram of a sketch. Its lanes, events and messages have the names that were written. */
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import { sketchEvents, type SketchEvents } from "../../sketch/events.ts";
import { stepsOf } from "../../sketch/steps.ts";
import type { Item, Send, Sketch } from "../../sketch/types.ts";
import { EventLog } from "../../../trace/event-log.ts";
import { Diagram } from "../diagram/diagram.ts";
import type { Script } from "../diagram/script.ts";

/** A sketch with its events. */
export interface SketchRun extends SketchEvents {
  readonly sketch: Sketch;
  readonly eventLog: EventLog;
}

export function runOf(sketch: Sketch): SketchRun {
  const recorded = sketchEvents(sketch);
  return { ...recorded, sketch, eventLog: EventLog.of(recorded.events) };
}

/** A screen reader also hears the messages, which are the point of a sketch. */
class SketchDiagram extends Diagram {
  readonly #shown: Sketch;

  constructor(eventLog: EventLog, script: Script, shown: Sketch) {
    super(eventLog, script);
    this.#shown = shown;
  }

  override get description(): string {
    const lanes = `A diagram with the lanes ${this.#shown.lanes.map(({ name }) => name).join(", ")}.`;
    return [lanes, ...stepsOf({ ...this.#shown, captions: [] }).map(({ caption }) => caption)].join(" ");
  }
}

/** The whole sketch with its own clocks and its cut, unless `changes` say otherwise. `last`: nothing later is drawn. */
export function sketchDiagram(run: SketchRun, changes: Script = {}, last?: Item): Diagram {
  const { sketch, eventLog, events, ofItem } = run;
  const part = last === undefined ? eventLog : EventLog.of(events.slice(0, ofItem.get(last)!.at(-1)!.id));
  const script: Script = {
    whole: eventLog,
    lanes: sketch.lanes.map(({ id, name }) => ({ name, nodes: [id] })),
    said: saidOf(run, sketch.items),
    stressesEnds: true,
    clocks: sketch.clocks,
    cut: sketch.cut?.last.map((item) => ofItem.get(item)![0]!),
    ...changes,
  };
  const items = last === undefined ? sketch.items : sketch.items.slice(0, sketch.items.indexOf(last) + 1);
  return new SketchDiagram(part, script, { ...sketch, items });
}

export const saidOf = (run: SketchRun, items: readonly Item[]): ReadonlyMap<number, Said> =>
  new Map(items.flatMap((item) => describeItem(item, run)));

/** By the ids of the item's events. */
function describeItem(item: Item, { ofItem }: SketchRun): (readonly [number, Said])[] {
  const [first, ...rest] = ofItem.get(item)!;
  if (item.kind === "local") return [[first!.id, { text: item.text }]];
  if (item.kind === "restart") return [[first!.id, { text: "restarted" }]];
  if (item.kind !== "send") return [];
  if (item.copies.length === 1) return [[first!.id, { text: arrowLabel(item), on: "message" }]];
  // A broadcast has its name once, at its sender.
  return [
    [first!.id, { text: item.text }],
    ...rest
      .filter(({ type }) => type === "send")
      .map(({ id }, index) => {
        const { to, fate } = item.copies[index]!;
        return [id, { text: fate === "arrived" ? "" : `to ${to.name}`, on: "message" }] as const;
      }),
  ];
}

/** An arrow that ends early does not show its receiver. */
function arrowLabel({ text, copies: [copy] }: Send): string {
  if (copy!.fate === "arrived") return text;
  return text === "" ? `to ${copy!.to.name}` : `${text}, to ${copy!.to.name}`;
}

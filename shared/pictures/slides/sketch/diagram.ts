/** The space-time diagram of a sketch. Its lanes, events and messages have the names that were written. */
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import { sketchEvents, type SketchEvents } from "../../sketch/events.ts";
import { stepsOf } from "../../sketch/steps.ts";
import type { Copy, Item, Sketch } from "../../sketch/types.ts";
import { EventLog } from "../../../trace/event-log.ts";
import type { Shape } from "../../drawing/shapes.ts";
import { Diagram, type DrawnDiagram } from "../diagram/diagram.ts";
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
    lanes: sketch.lanes.map(({ id, name, lines }) => ({ name, lines, nodes: [id] })),
    said: saidOf(run, sketch.items),
    names: namesOf(run, sketch.items),
    stressesEnds: true,
    clocks: sketch.clocks,
    cut: sketch.cut?.last.map((item) => ofItem.get(item)![0]!),
    ...changes,
  };
  const items = last === undefined ? sketch.items : sketch.items.slice(0, sketch.items.indexOf(last) + 1);
  return new SketchDiagram(part, script, { ...sketch, items });
}

/** In multiples of the font size: the height that each lane needs for the line breaks in labels. */
export const heightForBreaks = ({ items }: Sketch): number =>
  (Math.max(1, ...items.map(({ lines }) => lines?.length ?? 1)) - 1) * 1.3;

export const isLaneName = ({ names }: DrawnDiagram, shape: Shape): boolean =>
  shape.kind === "text" &&
  names.some((name) => name.kind === "text" && name.at.every((value, axis) => value === shape.at[axis]));

/** One selected item has its cone, and two have their relation. */
export function selectionScript({ ofItem }: SketchRun, selected: readonly Item[]): Script {
  const events = selected.map((item) => ofItem.get(item)![0]!);
  return events.length === 2 ? { concurrent: events } : { cone: events[0] };
}

/** The names of sends and receives. Only those of `shown` are drawn. */
export const namesOf = ({ sketch, ofItem }: SketchRun, shown: readonly Item[]): ReadonlyMap<number, string> =>
  new Map(
    sketch.items
      .filter(({ name }) => name !== undefined)
      .map((item) => [ofItem.get(item)![0]!.id, shown.includes(item) ? item.name! : ""]),
  );

export const saidOf = (run: SketchRun, items: readonly Item[]): ReadonlyMap<number, Said> =>
  new Map(items.flatMap((item) => describeItem(item, run)));

/** By the ids of the item's events. */
function describeItem(item: Item, { ofItem }: SketchRun): (readonly [number, Said])[] {
  const [first, ...rest] = ofItem.get(item)!;
  const text = item.lines?.join("\n") ?? item.text;
  if (item.kind === "local") return [[first!.id, { text }]];
  if (item.kind === "restart") return [[first!.id, { text: "restarted" }]];
  if (item.kind !== "send") return [];
  if (item.copies.length === 1)
    return [[first!.id, { text: arrowLabel(text, item.copies[0]!), on: "message" }]];
  // A broadcast has its name once, at its sender, unless the name of the send stands there.
  const along = item.name === undefined ? "" : text;
  return [
    [first!.id, { text }],
    ...rest
      .filter(({ type }) => type === "send")
      .map(({ id }, index) => [id, { text: arrowLabel(along, item.copies[index]!), on: "message" }] as const),
  ];
}

/** An arrow that ends early does not show its receiver. */
function arrowLabel(text: string, { to, fate }: Copy): string {
  if (fate === "arrived") return text;
  return text === "" ? `to ${to.name}` : `${text}, to ${to.name}`;
}

/** The diagram of one run of a what-if: at the scale of the other run, and with a line at their first difference. */
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { moved, type Shape } from "../../drawing/shapes.ts";
import { Diagram, type DrawnDiagram } from "../diagram/diagram.ts";
import type { Script } from "../diagram/script.ts";
import { movedHandle } from "../handles.ts";
import { type Canvas, sizeMin } from "../types.ts";

export interface Marking {
  readonly isChanged: boolean;
  /** The send or the kill behind which the runs differ. Null when it is on an earlier slide. */
  readonly split: RecordedEvent | null;
  readonly other: () => Diagram;
}

/** The height of the words above the changed run. */
const wordsHeight = 22;
/** On the axis: the distance of the line from the last column before a crash, and from the first of all. */
const [behind, ahead] = [0.3, -0.8];

export class MarkedDiagram extends Diagram {
  readonly #marking: Marking;

  constructor(eventLog: EventLog, script: Script, marking: Marking) {
    super(eventLog, script);
    this.#marking = marking;
  }

  override draw(canvas: Canvas, selected: number | null): DrawnDiagram {
    const { isChanged, split, other } = this.#marking;
    const top = isChanged && split !== null ? wordsHeight : 0;
    const drawn = this.drawBeside(other(), { ...canvas, height: canvas.height - top }, selected);
    const [ground = [], ...layers] = drawn.layers.map((layer) =>
      layer.map((shape) => moved(shape, [0, top])),
    );
    const line = split === null ? [] : lineAt(drawn.px(this.#placeOf(split)), canvas, isChanged);
    const handles = (drawn.handles ?? []).map((handle) => movedHandle(handle, [0, top]));
    return { ...drawn, layers: [ground, line, ...layers], handles };
  }

  #placeOf(split: RecordedEvent): number {
    const { markOf, columns } = this.story;
    const before = columns.findLast((column) => timeOrder(column, split) < 0);
    const sender = split.node === labLane ? undefined : markOf.get(split.id);
    return sender?.x ?? (before === undefined ? ahead : before.x + behind);
  }
}

function lineAt(x: number, { width, height, measure }: Canvas, hasWords: boolean): Shape[] {
  const [text, font] = ["first difference", { size: sizeMin, weight: 650 }];
  const left = x + 8 + measure(text, font) < width ? x + 8 : x - 8 - measure(text, font);
  const points = [4, height - 4].map((y) => [x, y] as const);
  return [
    { kind: "path", points, stroke: "accent", width: 2, dash: [6, 6] },
    ...(hasWords ? [{ kind: "text", at: [left, 15], text, font, fill: "accent" } as const] : []),
  ];
}

/** A space-time diagram on a slide: a story that fits its room as a whole, with one thing loud. */
import { type Picture, pictureOf } from "../../story/picture/picture.ts";
import type { Lane } from "../../story/picture/rows.ts";
import { type Frame, plotOf } from "../../story/picture/sheet.ts";
import type { Story } from "../../story/types.ts";
import type { History } from "../../trace/history.ts";
import { type Canvas, type Drawn, type Figure, sizeMin } from "../types.ts";
import { focusOf, staged } from "./stage.ts";
import type { Script } from "./script.ts";
import { tell } from "./tell.ts";

const em = 22;
/** In pixels: the room before the first mark and behind the last one, and the largest unit of the axis. */
const room = { before: 60, behind: 90, unit: 95 };

export interface DrawnDiagram extends Drawn, Picture {
  /** The horizontal position of a place on the story's axis. */
  px(x: number): number;
}

export class Diagram implements Figure {
  readonly isWide = true;
  readonly story: Story;
  readonly #whole: Story;
  readonly #script: Script;
  readonly #lanes: readonly Lane[];

  constructor(history: History, script: Script) {
    const { whole = history } = script;
    this.#script = script;
    this.story = staged(tell(history, script), script);
    this.#whole = whole.all.length > history.all.length ? staged(tell(whole, script), script) : this.story;
    this.#lanes = script.lanes ?? this.#whole.order.map((node) => ({ name: node, nodes: [node] }));
  }

  get words(): string {
    const { marks, bars, faults } = this.story;
    const parts = [
      ...marks.flatMap(({ x, node, label }) => (label === null ? [] : [{ x, text: `${node}: ${label}` }])),
      ...bars.map(({ to, from, client, text }) => ({ x: to ?? from, text: `${client}: ${text}` })),
      ...faults.map((fault) => ({
        x: fault.from,
        text: "node" in fault ? `${fault.node}: ${fault.text}` : fault.text,
      })),
    ];
    const names = this.#lanes.map(({ name }) => name).join(", ");
    return [
      `A diagram with the lanes ${names}`,
      ...parts.sort((a, b) => a.x - b.x).map(({ text }) => text),
    ].join(". ");
  }

  /** `type`: the font size in pixels, for a diagram that is not on a slide. */
  draw(canvas: Canvas, selected: number | null, type = em): DrawnDiagram {
    const clients = [...new Set(this.#whole.bars.flatMap(({ client }) => client ?? []))];
    const still = {
      ...canvas,
      em: type,
      lanes: this.#lanes,
      slide: { clients, sizeMin: (sizeMin * type) / em },
    };
    const plot = plotOf(still);
    const span = Math.max(1, ...[this.#whole, this.story].map(({ columns }) => columns.at(-1)?.x ?? 0));
    const unit = Math.min(room.unit, (plot.right - plot.left - room.before - room.behind) / span);
    const frame: Frame = { ...still, unit, left: -room.before / unit };
    const picture = pictureOf(this.story, frame, focusOf(this.story, this.#script, this.#lanes, selected));
    return { ...picture, px: (x) => plot.left + (x - frame.left) * unit };
  }
}

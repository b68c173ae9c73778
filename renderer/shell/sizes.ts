/** The borders of the lab that can be moved, by dragging or by a command. */
import type { WindowCommand } from "../base/commands.ts";
import { isImported } from "../base/session/imported.ts";
import type { LabStore } from "../base/store.ts";

/** The part below or right of each border. "views" is what the tabs show, and "log" is that of an import. */
export const borders = {
  views: { isAcross: true, percent: 43, minPx: 120 },
  log: { isAcross: true, percent: 27, minPx: 120 },
  inspector: { isAcross: false, percent: 22.5, minPx: 240 },
  // In the place Algorithm: the run beside the code, and the verdict below the timeline.
  code: { isAcross: false, percent: 59, minPx: 320 },
  verdict: { isAcross: true, percent: 40, minPx: 120 },
} as const;
export type Border = keyof typeof borders;

/** The share of that part, in per cent. */
export const shareOf = ({ sizes }: Pick<LabStore, "sizes">, border: Border): number =>
  sizes[border]?.["second"] ?? borders[border].percent;

export function keepShare({ keepSizes }: LabStore, border: Border, percent: number): void {
  keepSizes(border, { second: Math.min(80, Math.max(10, percent)) });
}

const stepPercent = 8;

const moving = (
  id: string,
  title: string,
  borderOf: (state: LabStore) => Border,
  by: number,
): WindowCommand => ({
  id,
  title,
  group: "View",
  keywords: "resize size border panel",
  run: (state) => keepShare(state, borderOf(state), shareOf(state, borderOf(state)) + by),
});

const below = (state: LabStore): Border => (state.view === null && isImported(state) ? "log" : "views");

export const sizeCommands: readonly WindowCommand[] = [
  moving("size.timeline.more", "Make the timeline taller", below, -stepPercent),
  moving("size.timeline.less", "Make the timeline shorter", below, stepPercent),
  moving("size.inspector.more", "Make the inspector wider", () => "inspector", stepPercent),
  moving("size.inspector.less", "Make the inspector narrower", () => "inspector", -stepPercent),
];

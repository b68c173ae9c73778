/** The readers of all kinds of node, as one. */
import { algorithmLanes } from "../../kinds/algorithm/trace/lanes.ts";
import type { LaneReader } from "../lane-reader.ts";
import { storeLanes } from "../../kinds/store/trace/lanes.ts";
import { systemLanes } from "../../kinds/system/trace/roles.ts";

const readers: readonly LaneReader[] = [storeLanes, algorithmLanes, systemLanes];

export const ownLanes: Required<LaneReader> = {
  label: (event) => readers.flatMap((reader) => reader.label?.(event) ?? [])[0] ?? null,
  roles: (history, node) => readers.flatMap((reader) => reader.roles?.(history, node) ?? []),
  cuts: (history) => readers.flatMap((reader) => reader.cuts?.(history) ?? []),
  kept: (...start) => readers.flatMap((reader) => reader.kept?.(...start) ?? [])[0] ?? null,
};

/** The readers of all kinds of node, as one. */
import { algorithmLanes } from "../../kinds/algorithm/trace/reader.ts";
import type { LaneReader } from "../reader.ts";
import { storeLanes } from "../../kinds/store/trace/reader.ts";
import { systemLanes } from "../../kinds/system/trace/roles.ts";

const readers: readonly LaneReader[] = [storeLanes, algorithmLanes, systemLanes];

export const ownLanes: Required<LaneReader> = {
  label: (event) => readers.flatMap((reader) => reader.label?.(event) ?? [])[0] ?? null,
  roles: (history, node) => readers.flatMap((reader) => reader.roles?.(history, node) ?? []),
  cuts: (history) => readers.flatMap((reader) => reader.cuts?.(history) ?? []),
  kept: (...start) => readers.flatMap((reader) => reader.kept?.(...start) ?? [])[0] ?? null,
};

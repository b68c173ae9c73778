/** Cluster snapshots in the palette and the menu. */
import type { WindowCommand } from "../../../base/commands.ts";
import { refusalOf } from "../../../base/joined.ts";
import { take } from "./snapshots.ts";

const common = { group: "Cluster", live: true, needsLab: true, needsInstall: true, needs: ["ring"] } as const;

export const snapshotCommands: readonly WindowCommand[] = [
  {
    ...common,
    id: "snapshot.take",
    title: "Take a cluster snapshot",
    keywords: "backup consistent cut",
    refusal: ({ lab }) => refusalOf(lab, ["snapshot.take"]),
    run: take,
  },
  {
    ...common,
    id: "snapshots",
    title: "Cluster snapshots…",
    keywords: "backup restore verify collect",
    refusal: ({ lab }) => refusalOf(lab, ["snapshot.list"]),
    run: (state) => state.openOverlay("snapshots"),
  },
];

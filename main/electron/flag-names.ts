/** Flags and messages that `lightcone lab` and the desktop application must understand alike. This module imports nothing of Electron. */

/** With one of these, a cluster starts or is joined although there are files to open. */
export const clusterFlags = [
  "nodes",
  "kind",
  "settings",
  "preset",
  "consistency",
  "zones",
  "resume",
  "join",
] as const;

/** These say how a cluster is started, so they make no sense with --join. */
export const flagsAgainstJoin = [
  ...clusterFlags.filter((name) => name !== "join"),
  "zone-latency",
  "merge",
  "module",
  "clock-store",
  "clock-wrappers",
  "log",
  "log-dir",
  "segment-size",
  "log-retention",
  "snapshots",
  "sync",
  "recovery",
  "pace",
  "load",
];

/** Says that `lightcone lab` has started the application, so that somebody reads what it prints. */
export const terminalFlag = "--from-terminal";

/** The application sends this to `lightcone lab` when its window has drawn the lab. */
export const drawnMessage = "drawn";

/** The application tells `lightcone lab` how the nodes of the default cluster start. Other clusters may fail by themselves. */
export type NodesMessage =
  | { readonly nodes: "starting" | "running" }
  | { readonly nodes: "failed"; readonly reason: string };

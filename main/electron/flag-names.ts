/** Flags that `lightcone lab` and the desktop application must understand alike. This module imports nothing of Electron. */

/** With one of these, a cluster starts although there are files to open. */
export const clusterFlags = ["nodes", "kind", "settings", "preset", "consistency", "resume"] as const;

/** Says that `lightcone lab` has started the application, so that somebody reads what it prints. */
export const terminalFlag = "--from-terminal";

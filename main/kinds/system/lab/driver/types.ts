/** A system's driver, as the backend sees it. */
import type { SystemSettings } from "../../../../../shared/node/system-file.ts";
import type { PortTable, SystemOperation, SystemOutcome } from "../../../../../shared/kinds/system/types.ts";

/** After "load", every call fails. After "hangs", "ended" and "memory", the driver is started anew. */
export type DriverFault = `driver-${"load" | "throws" | "silent" | "result" | "hangs" | "ended" | "memory"}`;

export interface DriverSetup {
  /** The full path of the driver's file. */
  readonly path: string;
  /** True when the file is a workload. Its calls then take the place of `invoke`. */
  readonly isWorkload?: boolean | undefined;
  readonly nodes: readonly string[];
  readonly ports: PortTable;
  readonly settings: SystemSettings;
  /** The cluster's password, and the variables that have it. Absent in a process that reaches no servers. */
  readonly login?: { readonly password: string; readonly env: Readonly<Record<string, string>> } | undefined;
  /** The system file's `timeout`, which also limits `role`. */
  readonly timeoutMs?: number;
  /** For how long the driver may be busy without a pause. The default is 5. */
  readonly busySecondsMax?: number | undefined;
  readonly folderOf: (node: string) => string;
  /** The port on which a client that is located at `from` reaches this port of `to`. */
  readonly portFrom: (from: string, to: string, port: string) => Promise<number>;
  /** Runs a program as the node's set-up would. It is ended with the lab, and when `signal` aborts. */
  readonly run: (node: string, command: readonly string[], signal: AbortSignal) => Promise<CommandResult>;
  /** The driver has a mistake. Called once for each `kind`. */
  readonly onFault: (kind: DriverFault, sentence: string) => void;
}

export interface CommandResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The lab's side of a driver. No call rejects, and each has a time limit. */
export interface DriverHost {
  /** Null when the driver has loaded; otherwise a sentence that says why it cannot. */
  readonly loaded: Promise<string | null>;
  /** True when the node serves; otherwise a clause that says what is missing. */
  ready(node: string): Promise<true | string>;
  /** Null when the node does not answer, or the driver has no `role`. */
  role(node: string): Promise<string | null>;
  /** The client is located at `node`. */
  invoke(node: string, client: string, operation: SystemOperation, timeoutMs: number): Promise<SystemOutcome>;
  /** A port has been chosen again. */
  setPorts(ports: PortTable): void;
  close(): void;
}

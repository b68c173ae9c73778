/** What the lab and the process of a driver say to each other. */
import { join } from "node:path";
import type { SystemOperation, SystemOutcome } from "../../../../../shared/kinds/system/types.ts";
import { installedPath } from "../../../../files/installation.ts";
import type { CommandResult, DriverFault, DriverSetup } from "./types.ts";

export const exportNames = ["ready", "role", "invoke"] as const;
export type ExportName = (typeof exportNames)[number];

export interface Start extends Pick<
  DriverSetup,
  "path" | "nodes" | "ports" | "settings" | "login" | "busySecondsMax" | "isWorkload"
> {
  readonly folders: Readonly<Record<string, string>>;
}

export interface Call {
  /** "ask" has a `question`, for the process that draws and judges for a workload. */
  readonly name: ExportName | "ask";
  readonly question?: { readonly method: string; readonly given: readonly unknown[] };
  readonly node: string;
  readonly client: string;
  readonly operation?: SystemOperation;
  readonly timeoutMs: number;
}

export type Question =
  | { readonly kind: "port"; readonly from: string; readonly to: string; readonly port: string }
  | { readonly kind: "run"; readonly node: string; readonly command: readonly string[] };

export type ToDriver =
  | { readonly kind: "start"; readonly start: Start }
  | { readonly kind: "ports"; readonly ports: Start["ports"] }
  | { readonly kind: "call"; readonly id: number; readonly call: Call }
  | { readonly kind: "answer"; readonly id: number; readonly value: number | CommandResult }
  | { readonly kind: "refusal"; readonly id: number; readonly message: string };

export interface DriverFailure {
  readonly fault: DriverFault;
  readonly sentence: string;
}

export type FromDriver =
  | { readonly kind: "loaded" }
  | { readonly kind: "outcome"; readonly id: number; readonly outcome: SystemOutcome }
  | { readonly kind: "question"; readonly id: number; readonly question: Question }
  | { readonly kind: "cancel"; readonly id: number }
  | ({ readonly kind: "fault" } & DriverFailure);

/** A process that is about to end writes one Fault to this descriptor. That needs no event loop, and any thread can. */
export const lastWordsFd = 4;

export const failure = (code: string, message: string, definite = false): SystemOutcome => ({
  ok: false,
  definite,
  code,
  message,
});

export const timedOut = (timeoutMs: number, definite = false): SystemOutcome =>
  failure("timeout", `No answer came within ${timeoutMs / 1_000} s.`, definite);

/** What a sentence calls the user's file. */
export const nounOf = ({ isWorkload }: Pick<Start, "isWorkload">): string =>
  isWorkload ? "workload" : "driver";

const programs = {
  main: ["main.ts", "system-driver.js"],
  watchdog: ["watchdog.ts", "system-driver-watchdog.js"],
  relay: ["../../workload/relay.ts", "system-workload-relay.js"],
} as const;

/** A program, in the sources or in the build. */
export const programAt = (name: keyof typeof programs): string =>
  import.meta.filename.endsWith(".ts")
    ? join(import.meta.dirname, programs[name][0])
    : installedPath("dist", "main", programs[name][1]);

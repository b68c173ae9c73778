/** The subcommands of `lightcone`, as its help lists them. The code of each is loaded only when it is named. */
import type { Command } from "commander";

export interface Subcommand {
  /** The name, and what follows it. */
  readonly usage: string;
  readonly description: string;
  load(): Promise<(version: string) => Command>;
}

/** Those of the kinds of node are in ../kinds/subcommands.ts. */
export const generalSubcommands: readonly Subcommand[] = [
  {
    usage: "lab [options] [files...]",
    description: "Open the lab with a running cluster, or with recordings",
    load: async () => (await import("./lab/lab.ts")).labCommand,
  },
  {
    usage: "node [options]",
    description: "Run one node by itself",
    load: async () => (await import("../worker/command.ts")).nodeCommand,
  },
  {
    usage: "call [options] <command> [params...]",
    description: "Send one command to the running lab and print its answer as JSON",
    load: async () => (await import("./lab/call.ts")).callCommand,
  },
  {
    usage: "new",
    description:
      "Write a file to start from: new algorithm NAME, new program NAME, new system NAME, new workload NAME, or new application NAME",
    load: async () => (await import("./new/new.ts")).newCommand,
  },
  {
    usage: "run [options] <file>",
    description: "Run a scenario on real processes and judge it",
    load: async () => (await import("./run/run.ts")).runCommand,
  },
  {
    usage: "simulate [options] <file>",
    description: "Run a scenario or an algorithm on virtual time: the same seed, the same run",
    load: async () => (await import("./run/simulate.ts")).simulateCommand,
  },
  {
    usage: "hunt [options] <scenario>",
    description: "Play a scenario or an algorithm under many seeds, and minimise or keep the failures",
    load: async () => (await import("./hunt/hunt.ts")).huntCommand,
  },
  {
    usage: "check [options] <history>",
    description: "Check a history of operations: exit code 0 valid, 1 invalid, 2 unknown or unusable",
    load: async () => (await import("./check/check.ts")).checkCommand,
  },
  {
    usage: "check-store [options] <file>",
    description: "Check a vector-clock store of your own against the contract of all stores",
    load: async () => (await import("./storage/check-store.ts")).checkStoreCommand,
  },
  {
    usage: "validate [options] <path>",
    description: "Check a node's data or a system file: exit code 0 sound, 1 damaged, 2 cannot tell",
    load: async () => (await import("./storage/validate.ts")).validateCommand,
  },
  {
    usage: "inspect [options] <log>",
    description: "Show what a transaction log holds: counts, modules, tables, ranges, damage, or its records",
    load: async () => (await import("./storage/inspect.ts")).inspectCommand,
  },
  {
    usage: "sessions [options]",
    description: "List the recorded sessions, newest first",
    load: async () => (await import("./sessions/sessions.ts")).sessionsCommand,
  },
  {
    usage: "events [options] <file>",
    description: "Print the events of a recorded session, with the clocks the nodes believed in",
    load: async () => (await import("./sessions/sessions.ts")).eventsCommand,
  },
  {
    usage: "why [options] <file> [event] [other]",
    description: "Explain a conflict, a stale read, a suspicion, a failed request, a value or a verdict",
    load: async () => (await import("./sessions/why.ts")).whyCommand,
  },
  {
    usage: "compare [options] [left] [right]",
    description: "Compare two runs, aligned by the steps of their scenario",
    load: async () => (await import("./sessions/compare.ts")).compareCommand,
  },
  {
    usage: "sql [options] <file> <query>",
    description: "Run a read-only SQL query over a recorded session",
    load: async () => (await import("./sessions/sql.ts")).sqlCommand,
  },
  {
    usage: "export [options] <file>",
    description:
      "Write a session, lesson or sketch as a web page, as slides or a diagram, as a scenario, or for another tool",
    load: async () => (await import("./transfer/export.ts")).exportCommand,
  },
  {
    usage: "import [options] <files...>",
    description:
      "Make sessions of traces (OpenTelemetry, Jaeger, Zipkin), logs, JSON Lines, sketches or pages",
    load: async () => (await import("./transfer/import.ts")).importCommand,
  },
  {
    usage: "tidy [options]",
    description: "Delete the data of earlier clusters, after showing what would go",
    load: async () => (await import("./sessions/tidy.ts")).tidyCommand,
  },
];

/** The parts of the state of the lab, as a window sees them. `LabState` in ./contract.ts puts them together. */
import { z } from "zod";
import type { SystemLogin, SystemView } from "./system-view.ts";
import type { SystemInfo } from "../node/system-file.ts";
import type { AlgorithmInfo } from "../node/algorithm-info.ts";
import { codeFileEnding } from "../text/code-file.ts";
import { isNodeId } from "../ids.ts";
import type { Feature } from "../node/features.ts";

export const nodeIdSchema = z
  .string()
  .refine(
    (text): boolean => isNodeId(text),
    "A node id is 1 to 63 letters, digits, dots, dashes or underscores, and not a word like constructor.",
  );

const ms = z.number().min(0).max(60_000);
const latencySchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("constant"), ms }),
  z.object({ kind: z.literal("uniform"), minMs: ms, maxMs: ms }),
  z.object({ kind: z.literal("exponential"), meanMs: ms }),
]);
export type Latency = z.infer<typeof latencySchema>;

const share = z.number().min(0).max(1);

/** Settings of one ordered link, as the sender's network applies them. `restingLink` has all of them at rest. */
export const linkSettingsSchema = z.object({
  blocked: z.boolean(),
  latency: latencySchema.nullable(),
  /** Share of messages dropped, 0 to 1. */
  loss: share,
  /** Share of messages delivered twice. */
  duplicate: share,
  /** Share of messages that later messages may overtake. */
  reorder: share,
  /** Bytes a second, for real servers. Null or absent: no limit. */
  bandwidth: z.number().min(1).max(1e10).nullable().exactOptional(),
});
export type LinkSettings = z.infer<typeof linkSettingsSchema>;
export const restingLink: LinkSettings = { blocked: false, latency: null, loss: 0, duplicate: 0, reorder: 0 };

const trafficSchema = z.object({ bytes: z.number(), connections: z.number() });
export type Traffic = z.infer<typeof trafficSchema>;

/** Numbers of messages on one ordered link since the sender's process started. */
export const linkCountsSchema = z.object({
  sent: z.number(),
  blocked: z.number(),
  lost: z.number(),
  duplicated: z.number(),
  delayed: z.number(),
  reordered: z.number(),
  /** Real servers only: what a cut, a clog or a pause of the receiver holds now. What a cut holds counts as `blocked`. */
  waiting: trafficSchema.exactOptional(),
  /** Real servers only: the connections that the lab has reset. */
  resets: z.number().exactOptional(),
});
export type LinkCounts = z.infer<typeof linkCountsSchema>;

export const clockStoreKinds = ["sqlite", "file", "memory"] as const;
/** A built-in store, or the path of a user's plug-in. */
export const clockStoreSchema = z.union(
  [
    z.enum(clockStoreKinds),
    z
      .string()
      .max(4_096)
      .regex(codeFileEnding, "must be sqlite, file, memory, or the path of a .js or .ts file"),
  ],
  "must be sqlite, file, memory, or the path of a .js or .ts file",
);
export type ClockStoreKind = z.infer<typeof clockStoreSchema>;

export const nodeStatuses = [
  "starting",
  "running",
  "paused",
  "stopping",
  /** The process ended gracefully. */
  "stopped",
  /** The process was ended by SIGKILL, by the lab or by somebody else. */
  "killed",
  /** The process ended by itself. `error` has the reason. */
  "failed",
  /** Only in a joined cluster: the lab has no connection to the node, which may still run. `error` has the reason. */
  "unreachable",
] as const;
export type NodeStatus = (typeof nodeStatuses)[number];

export const linkStateSchema = z.object({
  from: nodeIdSchema,
  to: nodeIdSchema,
  settings: linkSettingsSchema,
  counts: linkCountsSchema,
});
export type LinkState = z.infer<typeof linkStateSchema>;

export const partitionKinds = [
  "halves",
  "isolate",
  "majorities-ring",
  "bridge",
  "one-way",
  "custom",
] as const;
export type PartitionKind = (typeof partitionKinds)[number];

export const partitionStateSchema = z.object({
  id: z.number(),
  kind: z.enum(partitionKinds),
  groups: z.array(z.array(nodeIdSchema)),
  /** Cut links as ordered pairs, "node-1>node-2". */
  cut: z.array(z.string()),
  /** Present when it cuts off this zone, which is the first group. */
  zone: z.string().exactOptional(),
});
export type PartitionState = z.infer<typeof partitionStateSchema>;

export const sessionInfoSchema = z.object({
  id: z.string(),
  name: z.string(),
  path: z.string(),
  createdAt: z.number(),
  events: z.number(),
  bytes: z.number(),
  /** True for the session that is being recorded. False while events cannot be written. */
  recording: z.boolean(),
  /** A warning in one or two sentences: why nothing is written, or that the end of the session may be missing. */
  note: z.string().optional(),
  /** Only in `session.list`: its speed, load and settings that are not the default, in words for people. */
  conditions: z.array(z.string()).optional(),
  /** True for a file that cannot be opened as a session. It may be something else. */
  isUnreadable: z.boolean().optional(),
  /** True for a long session that was opened with `checkLater`, until its check has ended. */
  isUnchecked: z.boolean().optional(),
});
export type SessionInfo = z.infer<typeof sessionInfoSchema>;

/** A cluster whose data the lab keeps. Its processes may have ended. */
export interface ClusterInfo {
  readonly name: string;
  readonly begunAt: number;
  /** When a lab last started all its nodes. */
  readonly startedAt: number;
  readonly nodes: readonly string[];
  /** Ids of its recordings, oldest first. The cluster is kept as long as one of them exists. */
  readonly sessions: readonly string[];
  readonly bytes: number;
  readonly isRunning: boolean;
  /** One sentence that says why the cluster cannot be resumed. Null when it can be resumed or is running. */
  readonly problem: string | null;
  /** The files of code that it names and that need the user's agreement, as `allowCode` takes them. */
  readonly codeFiles?: readonly string[];
  /** The command of a cluster of programs. They have no data, so resuming starts them afresh. */
  readonly program?: string;
  /** For real servers, as `system.describe` takes it. Their folders are temporary, so resuming starts them afresh. */
  readonly system?: { readonly kind: string; readonly settings: Readonly<Record<string, unknown>> };
}

/** In slow motion, every message takes a third of a second or more, so that people can follow it. */
export const paces = ["slow", "real"] as const;
export type Pace = (typeof paces)[number];

/** The nodes that the load asks. A real client cannot know that a node is paused or dead, so it asks "all". */
export const loadTargets = ["running", "all"] as const;
export type LoadTargets = (typeof loadTargets)[number];

/** The speeds of the store's failure detection. */
export const presets = ["lab", "lan", "classroom"] as const;

/** A kind of node that a new cluster can have. */
export interface KindInfo {
  readonly name: string;
  readonly about: string;
  readonly features: readonly Feature[];
  /** The fields that `cluster.new` takes in `settings`. The store has none there: its settings are beside `settings`. */
  readonly settings: readonly {
    readonly name: string;
    readonly about: string;
    readonly default: unknown;
    readonly choices?: readonly (string | number)[] | undefined;
  }[];
  /** Present for a shipped algorithm. */
  readonly algorithm?: AlgorithmInfo;
  /** Present for the kind "program". */
  readonly workloads?: readonly { readonly name: string; readonly about: string }[];
  /** Present for a shipped system. */
  readonly system?: SystemInfo;
  /** Present when its server is not installed: a sentence with the command that installs it. */
  readonly missing?: string;
}

/** A system file as it is now. */
export interface SystemDescription extends Pick<KindInfo, "missing"> {
  /** The name of a shipped system, or the full path of the file. */
  readonly kind: string;
  readonly system: SystemInfo;
  /** Each command as one line, and last the path of the driver. */
  readonly commands: readonly string[];
  /** In `allowCode`, it agrees to this text of the file and its driver, and to no other. */
  readonly version: string;
}

/** What the lab knows of a running cluster of real servers. */
export interface SystemState extends Pick<ProgramState, "misbehaviours"> {
  /** By node. A node is absent until the cluster has its ports. */
  readonly nodes: Readonly<Record<string, Pick<SystemView, "role" | "addresses" | "folder">>>;
  readonly logins: readonly SystemLogin[];
  /** The location of the user's own clients. Null: no fault reaches them. */
  readonly clientsAt: string | null;
}

/** What the lab knows of a running cluster of programs. The counts are exact, also when the recording is limited. */
export interface ProgramState {
  /** One sentence about the workload. */
  readonly about: string;
  /** The kinds of request that `node.call` completes by itself. */
  readonly requests: readonly string[];
  /** One entry for each kind of misbehaviour. `node` and `text` are those of its first case. */
  readonly misbehaviours: readonly {
    readonly kind: string;
    readonly node: string;
    readonly text: string;
    readonly isFatal: boolean;
    readonly count: number;
  }[];
}

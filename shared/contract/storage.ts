/** The storage of a node as a window sees it, with the faults and the damage that can be made on purpose. */
import { z } from "zod";
import { duration } from "../text/duration.ts";
import { storageSettingsSchema } from "../scenario/schema/storage.ts";
import type { RecordMeaning } from "./log-contents.ts";

export {
  clockWrappers,
  logRetentionWanted,
  parseLogRetention,
  parseSegmentSize,
  problemOfStorageFlags,
  segmentSizeWanted,
  storageFlagAbout,
  storageFlags,
  logKinds,
  type LogKind,
  recoveryModes,
  type RecoveryMode,
  snapshotKinds,
  type SnapshotKind,
  storageDefaults,
  type StorageSettings,
  storageSettingsSchema,
  syncPolicies,
  type SyncPolicy,
} from "../scenario/schema/storage.ts";

const whole = z.number().int().min(0);

const lastingDiskFaults = [
  z.object({
    kind: z.literal("fail"),
    operation: z.enum(["write", "sync", "rename"]),
    /** Which operation is affected, counted from now: 1 is the next one. */
    nth: z.number().int().min(1).default(1),
    /** Whether only that operation is affected, or all later ones too. */
    lasts: z.enum(["once", "always"]).default("once"),
  }),
  /** Writes that need space fail with ENOSPC. */
  z.object({ kind: z.literal("full") }),
  /** Each flush takes this much longer. */
  z.object({ kind: z.literal("slow"), ms: duration.refine((ms) => ms <= 60_000, "must be at most 1m") }),
] as const;
const lastingDiskFaultSchema = z.discriminatedUnion("kind", lastingDiskFaults);
export type LastingDiskFault = z.infer<typeof lastingDiskFaultSchema>;

/** Faults of a running node's disk. They last until "heal" or until the process ends. */
export const liveDiskFaultSchema = z.discriminatedUnion("kind", [
  ...lastingDiskFaults,
  /** Ends all faults. With `only`, ends the newest fault that equals it. */
  z.object({ kind: z.literal("heal"), only: lastingDiskFaultSchema.optional() }),
  /** Cuts the power: data that was not flushed is lost, and the process ends. */
  z.object({ kind: z.literal("power-cut") }),
]);
export type LiveDiskFault = z.infer<typeof liveDiskFaultSchema>;

/**
 * Damage to files. `file` is relative to the node's data directory. The node may be running; it does not notice the
 * damage at once.
 */
export const fileDamageSchema = z.discriminatedUnion("kind", [
  /** Flips one bit of a log record. `file` (or a table) and the offset come from `RecordView`. */
  z.object({ kind: z.literal("record"), file: z.string(), offset: whole }),
  z.object({
    kind: z.literal("flip-bit"),
    file: z.string(),
    offset: whole,
    bit: z.number().int().min(0).max(7),
  }),
  z.object({ kind: z.literal("truncate"), file: z.string(), bytes: whole }),
  z.object({ kind: z.literal("zero"), file: z.string(), offset: whole, bytes: z.number().int().min(1) }),
  z.object({
    kind: z.literal("swap"),
    file: z.string(),
    offset: whole,
    other: whole,
    bytes: z.number().int().min(1),
  }),
]);
export type FileDamage = z.infer<typeof fileDamageSchema>;

/** A damaged part of a log, with the fields of `Damage` in main/storage/log. */
const damageViewSchema = z.object({
  kind: z.enum(["torn-tail", "corrupt", "truncated", "gap", "missing-segment", "stale", "bad-header"]),
  file: z.string(),
  offset: z.number(),
  length: z.number(),
  after: z.number(),
  before: z.number().nullable(),
  message: z.string(),
});
export type DamageView = z.infer<typeof damageViewSchema>;

export const storageViewSchema = z.object({
  node: z.string(),
  /** "live": the running node reported it. "files": it was read from the directory. */
  source: z.enum(["live", "files"]),
  dataDir: z.string(),
  kinds: storageSettingsSchema.extend({ clocks: z.string() }),
  log: z.object({
    first: z.number(),
    last: z.number(),
    /** The last position that survives a power cut; null when only the running node could tell. */
    durable: z.number().nullable(),
    bytes: z.number(),
    segments: z.array(
      z.object({
        /** The file relative to the data directory, or the table. */
        file: z.string(),
        bytes: z.number(),
        first: z.number(),
        last: z.number(),
        records: z.number(),
        sealed: z.boolean(),
      }),
    ),
    damage: z.array(damageViewSchema),
    /** Position of the newest snapshot, from which a start replays the log. */
    replayFrom: z.number(),
    /** True while only the end of the log is checked. Damage, bytes and records before it may be left out. */
    isChecking: z.boolean().optional(),
    /** Whether the next start would find damage in the log. Absent unless the lab has checked the files. */
    isDamagedAtStart: z.boolean().optional(),
  }),
  snapshots: z.array(
    z.object({
      name: z.string(),
      position: z.number(),
      at: z.number(),
      bytes: z.number(),
      rows: z.number(),
      /** The vector clock that it holds. Absent when its head is damaged. */
      clock: z.record(z.string(), z.number()).optional(),
      /** Null when no problem was found. Only the lab checks more than the snapshot's head. */
      problem: z.string().nullable(),
    }),
  ),
  /**
   * Progress of a snapshot that is being written, in rows. Null when there is no such snapshot, or when it is not
   * known.
   */
  snapshotting: z.object({ rows: whole, of: whole }).nullable(),
  clock: z.object({
    kind: z.string(),
    /** Null when it is in the database, or does not exist. */
    file: z.string().nullable(),
    value: z.record(z.string(), z.number()).nullable(),
    problem: z.string().nullable(),
  }),
  /** Files that were set aside or cut, newest first. */
  setAside: z.array(z.object({ file: z.string(), bytes: z.number(), at: z.number() })),
  /** Active faults in words. */
  faults: z.array(z.string()),
  /** One sentence for each thing that the last start did. */
  recovery: z.array(z.string()),
  /** Where the log ended after the last start, and whether that start did more than replay. Only a running node knows. */
  lastStart: z.object({ position: z.number(), isUnusual: z.boolean() }).optional(),
});
export type StorageView = z.infer<typeof storageViewSchema>;

/** The label becomes part of a file name. */
export const diskLabelSchema = z
  .string()
  .regex(/^[A-Za-z0-9][\w.-]{0,59}$/, "A label is 1 to 60 letters, digits, dots, dashes or underscores.");

/** A copy of a node's data directory that the lab keeps. */
export interface DiskCopy {
  readonly label: string;
  readonly at: number;
  readonly bytes: number;
}

/** A node's storage with the copies of its data directory. */
export type NodeStorage = StorageView & {
  /** Newest first. */
  readonly copies: readonly DiskCopy[];
};

/** One record of a log. */
const recordViewSchema = z.object({
  file: z.string(),
  offset: z.number(),
  bytes: z.number(),
  position: z.number(),
  /** Number of the record within its transaction, from 0. */
  ordinal: z.number(),
  type: z.string(),
  module: z.string(),
  table: z.string(),
  key: z.string(),
  /** The row as JSON text, cut off when it is long. */
  row: z.string(),
  clock: z.record(z.string(), z.number()),
  at: z.number(),
  origin: z.string().nullable(),
  replicas: z.array(z.string()),
  term: z.number(),
  index: z.number(),
  /** Null when the record is undamaged. */
  problem: z.string().nullable(),
  /** What it means to the node's kind. A lab adds it to each sound record of a row. */
  meaning: z.custom<RecordMeaning>().optional(),
});
export type RecordView = z.infer<typeof recordViewSchema>;

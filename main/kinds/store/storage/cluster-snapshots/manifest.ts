/**
 * The manifest of a cluster snapshot: its parts with their hashes, and how they are combined. It has a hash of its own,
 * so a part that was taken off the list is noticed too. The hashes find damage and mistakes; they are not signatures.
 */
import { hash } from "node:crypto";
import { z } from "zod";
import { untilFirstError } from "../../../../../shared/text/list-schema.ts";
import { snapshotIdPattern, type SnapshotSummary } from "../../../../../shared/contract/snapshots.ts";
import { isNodeId, type NodeId } from "../../../../../shared/ids.ts";
import type { ConflictStrategy } from "../../../../../shared/kinds/store/replication/settings.ts";
import { canonicalText } from "../../../../../shared/text/canonical.ts";
import { SnapshotError } from "../../../../storage/snapshots/snapshot-store.ts";

/** The parts of format 1 have no node-local tables. */
const format = 2;

const node = z.custom<NodeId>((given) => typeof given === "string" && isNodeId(given));
const count = z.int().min(0);
const partSchema = z.object({ node, rows: count, bytes: count, sha256: z.string() });
const manifestSchema = z.object({
  format: z.literal([1, format]),
  id: z.string().regex(snapshotIdPattern),
  cluster: z.string(),
  at: count,
  note: z.string(),
  /** The conflict strategies by prefix, which say how the keys in the parts are read. */
  conflicts: z.record(
    z.string(),
    z.custom<ConflictStrategy>((given) => typeof given === "string"),
  ),
  groups: untilFirstError(z.array(z.object({ from: z.string(), index: count, node }))),
  parts: untilFirstError(z.array(partSchema).min(1)),
  absent: untilFirstError(z.array(node)),
  sha256: z.string(),
});

export type Part = z.infer<typeof partSchema>;
export type Manifest = z.infer<typeof manifestSchema>;

const hashOf = (fields: object): string => hash("sha256", canonicalText({ ...fields, sha256: undefined }));

export const sealed = (fields: Omit<Manifest, "format" | "sha256">): Manifest => ({
  format,
  ...fields,
  sha256: hashOf({ format, ...fields }),
});

/** `name` says in an error which snapshot is meant. Throws SnapshotError. */
export function checkedManifest(given: unknown, name: string): Manifest {
  const newer = z.object({ format: z.int().gt(format) }).safeParse(given);
  if (newer.success) {
    const message = `The manifest of ${name} has format ${newer.data.format}, and this Lightcone reads up to ${format}: use a newer one.`;
    throw new SnapshotError("newer_format", message);
  }
  const { data } = manifestSchema.safeParse(given);
  if (data !== undefined && data.sha256 === hashOf(data)) return data;
  throw new SnapshotError(
    "damaged",
    `The manifest of ${name} was altered or is damaged: use another copy of it.`,
  );
}

/** Throws SnapshotError unless these are the bytes of the part. */
export async function checkPart({ id }: Manifest, part: Part, bytes: Buffer<ArrayBuffer>): Promise<void> {
  if (Buffer.from(await crypto.subtle.digest("SHA-256", bytes)).toString("hex") === part.sha256) return;
  throw new SnapshotError(
    "damaged",
    `The part of ${part.node} in snapshot ${id} was altered or is damaged: its SHA-256 differs from the manifest. Use another copy or another snapshot.`,
  );
}

/** `found`: the manifest, or the reason why there is none. */
export function summaryOf(id: string, found: Manifest | string): SnapshotSummary {
  if (typeof found === "string")
    return { id, at: null, note: "", nodes: [], absent: [], bytes: 0, problem: found };
  const { at, note, parts, absent } = found;
  const bytes = parts.reduce((sum, part) => sum + part.bytes, 0);
  return { id, at, note, nodes: parts.map((part) => part.node), absent, bytes, problem: null };
}

export const newestFirst = (a: SnapshotSummary, b: SnapshotSummary): number => (b.at ?? 0) - (a.at ?? 0);

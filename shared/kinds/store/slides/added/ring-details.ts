/**
 * The `details` of a slide of the ring.
 *
 * The ring, its keys and the walk from a key are drawn from the recording. Hints and the progress of a join or leave
 * follow from the history of the keys, which a part of a long session lacks, so they are stored.
 */
import { z } from "zod";
import type { NodeId } from "../../../../ids.ts";
import { truncated } from "../../../../text/phrases.ts";
import { dotsOfProgress } from "../../layout/ring.ts";
import type { ChangeTopic, RingSubject } from "../../pictures/ring/subject.ts";
import { virtualNodesMax } from "../../ring/ring.ts";
import type { Progress } from "../../trace/ring/progress.ts";
import { progressBars, progressLines, progressNotes } from "../../trace/ring/words.ts";
import { gainsOf } from "../episodes/draw-change.ts";
import { nameSchema, sentenceLengthMax, sentenceSchema } from "./parts.ts";

const [nodesMax, hintsMax] = [200, 40];
const node = nameSchema.transform((name) => name as NodeId);

const progressSchema = z.object({
  lines: z.array(sentenceSchema).max(3),
  bars: z
    .array(z.object({ name: sentenceSchema, text: sentenceSchema, share: z.number().min(0).max(1) }))
    .max(3),
  notes: z.array(sentenceSchema).max(4),
  gains: z.array(z.object({ node, keys: z.number().int() })),
  /** The number of all keys, and the positions of those that are drawn. */
  keys: z.number().int(),
  dots: z.array(
    z.object({
      move: z.object({ receiver: node, stage: z.enum(["awaited", "copied", "moved", "unknown"]) }).nullable(),
      positions: z.array(z.number()),
    }),
  ),
});

export const ringDetailsSchema = z.object({
  /** In a what-if, not those of the cluster. */
  virtualNodes: z.number().int().min(1).max(virtualNodesMax),
  /** The node that is selected or pointed at. */
  active: nameSchema.optional(),
  /** Whether made-up keys are counted by their dots. */
  isCountable: z.boolean().optional(),
  key: z
    .object({
      key: z.string(),
      isStrong: z.boolean(),
      hints: z.array(z.object({ holder: node, target: node })),
      zones: z.record(z.string(), z.string()).optional(),
    })
    .optional(),
  change: z
    .object({
      kind: z.enum(["join", "leave"]),
      node,
      zone: z.string().optional(),
      setback: z.enum(["waits", "failed", "given up"]).optional(),
      cause: sentenceSchema.optional(),
      isPreview: z.boolean(),
    })
    .optional(),
  /** The other nodes on the ring of the change. */
  others: z.array(node).max(nodesMax).optional(),
  progress: progressSchema.optional(),
  /** Those of the stored keys, if the recording lacks these keys. */
  positions: z.array(z.number()).optional(),
});

export type RingDetails = z.infer<typeof ringDetailsSchema>;
export type StoredProgress = z.infer<typeof progressSchema>;

export function ringDetailsOf({ ring, topic, active }: RingSubject, isCountable: boolean): RingDetails {
  const common = { virtualNodes: ring.virtualNodes, ...(active !== null && { active }) };
  if (topic.kind === "nodes") return common;
  if (topic.kind === "change") return { ...common, isCountable, ...storedChange(topic) };
  if (topic.kind === "strong") return { ...common, key: { key: topic.key, isStrong: true, hints: [] } };
  const { key, zones } = topic;
  const hints = topic.hints
    .slice(0, hintsMax)
    .map(({ holder, target }) => ({ holder: holder as NodeId, target: target as NodeId }));
  return { ...common, key: { key, isStrong: false, hints, ...(zones && { zones }) } };
}

function storedChange({ change, before, progress }: ChangeTopic): Partial<RingDetails> {
  const { kind, zone, setback, cause, isPreview } = change;
  return {
    change: {
      kind,
      node: change.node,
      isPreview,
      ...(zone !== undefined && { zone }),
      ...(setback !== undefined && { setback }),
      ...(cause !== undefined && { cause: truncated(cause, sentenceLengthMax) }),
    },
    others: before.nodes.filter((each) => each !== change.node),
    ...(progress && { progress: storedProgress(progress) }),
  };
}

function storedProgress(progress: Progress): StoredProgress {
  const groups = Map.groupBy(dotsOfProgress(progress), ({ move }) => `${move?.receiver} ${move?.stage}`);
  return {
    lines: progressLines(progress),
    bars: progressBars(progress),
    notes: progressNotes(progress),
    gains: gainsOf(progress) as StoredProgress["gains"],
    keys: progress.moving.length + progress.staying.length,
    dots: Array.from(groups.values(), (dots) => ({
      move: dots[0]!.move as StoredProgress["dots"][number]["move"],
      positions: dots.map(({ position }) => position),
    })),
  };
}

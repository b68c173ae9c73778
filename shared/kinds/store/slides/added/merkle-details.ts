/**
 * The `details` of a slide of the Merkle diff.
 *
 * The trees are drawn from the recording, whose keyframes carry the digests. What the window worked out from the history
 * of the keys is stored, because a part of a long session lacks it: the sentences, the values of the key, and which
 * boxes were in flight or repaired.
 */
import { z } from "zod";
import { allValueTones } from "../../../../pictures/story/tones.ts";
import type { TreeNode } from "../../trace/divergence/levels.ts";
import { nameSchema, sentenceSchema } from "./parts.ts";

/** The state of a box is stored as one letter. */
export const boxStates = {
  f: { verdict: "differs", tone: "inFlight" },
  r: { verdict: "equal", tone: "repaired" },
  n: { verdict: "equal", isEmpty: true },
  e: { verdict: "equal" },
  d: { verdict: "differs" },
  o: { verdict: "open" },
  u: { verdict: "unknown" },
} as const satisfies Record<string, Partial<TreeNode>>;

export function stateOf(box: TreeNode): string {
  const fits = (state: Partial<TreeNode>): boolean =>
    Object.entries(state).every(([field, value]) => box[field as keyof TreeNode] === value);
  return Object.entries(boxStates).find(([, state]) => fits(state))![0];
}

export const siblingsMax = 3;

const count = z.number().int().min(0);
const hash = z.string().regex(/^[0-9a-f]{0,32}$/);

const levelSchema = z.object({
  kind: z.enum(["root", "ranges", "branches", "keys"]),
  states: z.string().regex(/^[frnedou]+$/),
  way: z.number().int().min(-1),
  /** The boxes whose hashes the shown message carried. */
  carried: z.array(count).optional(),
  /** Only if the recording has no digests: the names of keys, and the hashes that are known. */
  isLeaves: z.boolean().optional(),
  names: z.array(z.string()).optional(),
  hashes: z.array(z.tuple([count, hash, hash])).optional(),
});

const sideSchema = z.object({
  values: z
    .array(
      z.object({ text: sentenceSchema, tone: z.enum(allValueTones), numbers: sentenceSchema.nullable() }),
    )
    .max(siblingsMax),
  /** The number of older siblings. */
  more: count,
});

export const merkleDetailsSchema = z.object({
  pair: z.tuple([nameSchema, nameSchema]),
  /** The lowest open box. Absent if the recording has no digests. */
  path: z.object({ range: z.string(), digits: z.string(), key: z.string().optional() }).nullable().optional(),
  /** The comparison, and the number of its messages that are shown if those are not all. */
  exchange: z.string().optional(),
  count: count.optional(),
  /** The side that sent the shown message. */
  sender: z.literal([0, 1]).optional(),
  sentences: z.tuple([sentenceSchema, sentenceSchema]),
  remarks: z.array(sentenceSchema).max(8),
  levels: z.array(levelSchema).min(1).max(12),
  card: z
    .object({ key: sentenceSchema, verdict: sentenceSchema, sides: z.tuple([sideSchema, sideSchema]) })
    .optional(),
});

export type MerkleDetails = z.infer<typeof merkleDetailsSchema>;
export type StoredLevel = MerkleDetails["levels"][number];
export type KeyCard = NonNullable<MerkleDetails["card"]>;

/** Describes what a node holds of a key, in so few words that they fit beside the node on the map. */
import type { NodeId } from "../../shared/ids.ts";
import { shortName } from "../base/nodes.ts";
import type { KeyCopies } from "../../shared/trace/copies.ts";
import type { RaftMember } from "../../shared/trace/raft/state.ts";
import { type StrongVersion, versionAt } from "../../shared/trace/raft/versions.ts";

/**
 * One version, or the fact that there is none. `hint`: the version is kept for another node that could not be reached.
 */
export interface Held {
  readonly kind: "value" | "deleted" | "nothing" | "hint";
  readonly text: string;
}

/** If there are more concurrent versions than this, only their number is shown. */
const listedMax = 3;

/** Empty when the node neither owns nor holds the key. */
export function heldBy(node: NodeId, copies: KeyCopies, owners: readonly NodeId[]): readonly Held[] {
  const { writes, hints } = copies;
  const textOf = (dot: string) => writes.get(dot)?.value ?? "a value";
  const versions = copies.copies.find((copy) => copy.node === node)?.versions ?? [];
  const kept = hints
    .filter(({ holder }) => holder === node)
    .map(({ target }): Held => ({ kind: "hint", text: `for ${shortName(target)}` }));
  if (versions.length > listedMax) return [{ kind: "value", text: `${versions.length} values` }];
  if (versions.length === 0 && kept.length === 0)
    return owners.includes(node) && writes.size > 0 ? [{ kind: "nothing", text: "nothing" }] : [];
  // Versions that a node keeps for others are shown only when it has none of its own.
  return [
    ...versions.map(({ dot }): Held => {
      const isDeleted = writes.get(dot)?.op === "delete";
      return isDeleted ? { kind: "deleted", text: "deleted" } : { kind: "value", text: textOf(dot) };
    }),
    ...(versions.length === 0 ? kept : []),
  ];
}

/** For a strong key: the version that the node has applied. */
export function strongHeldBy(
  member: RaftMember | undefined,
  versions: readonly StrongVersion[],
): readonly Held[] {
  if (member === undefined) return [];
  const value = versionAt(member, versions)?.value;
  const kind = value === undefined ? "nothing" : value === null ? "deleted" : "value";
  return [{ kind, text: value ?? kind }];
}

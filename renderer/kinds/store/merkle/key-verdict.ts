/** Why the digests of one key differ on two nodes, in a few words. */
import type { TreeNode } from "../../../../shared/kinds/store/trace/divergence/levels.ts";
import { listed } from "../../../../shared/text/listed.ts";
import type { Compared, Side } from "./value-box.ts";

const dotsIn = ({ values }: Side): string => values.map(({ id }) => id).join();

const textsIn = ({ values }: Side): string => listed(values.map(({ text }) => text));

/** True if the digests can differ only by what the values do not show. */
export const hasEqualVersions = ({ sides: [left, right] }: Compared): boolean =>
  dotsIn(left!) !== "" && dotsIn(left!) === dotsIn(right!);

/** `before`: the two states before the repair, if the key was just repaired. */
export function describeKey(box: TreeNode, compared: Compared, before: Compared | null): string {
  const { sides } = compared;
  if (box.verdict === "equal") {
    const changed = before?.sides.filter((side, index) => dotsIn(side) !== dotsIn(sides[index]!)) ?? [];
    const had = changed.map((side) => {
      const isAlike = textsIn(side) === textsIn(sides[0]!);
      return `${side.node} had ${isAlike ? "another version" : textsIn(side)}`;
    });
    return box.tone !== "repaired"
      ? "identical"
      : had.length === 0
        ? "repaired"
        : `repaired: ${had.join(", ")}`;
  }
  if (box.tone === "inFlight") return "a write is in flight";
  const lacking = sides.find((_side, index) => box.hashes?.[index] === "");
  if (lacking !== undefined) return `${lacking.node} does not have this key`;
  if (hasEqualVersions(compared)) return "the versions are equal, but contexts or idempotency records differ";
  if (sides.some((side) => dotsIn(side) === "")) return "the digests differ";
  const behind = sides.filter((_side, index) => sides[1 - index]!.gives);
  if (behind.length === 1) return `${behind[0]!.node} is missing a write`;
  return behind.length === 2 ? "each is missing a write of the other" : "their versions differ";
}

/** Everything that the cluster picture says about a node, for the eye and for screen readers. */
import type { SessionModel } from "../../shared/trace/model.ts";
import { groupOfKey, groupsOf, leadWords } from "../../shared/trace/store/raft/groups.ts";
import { type ShownNode, shownNodes } from "../base/nodes.ts";
import { type Doubt, doubtsAbout, doubtText } from "./beliefs.ts";
import { type Held, heldBy, strongHeldBy } from "./value-chips.ts";
import type { KeyVersions } from "./use-copies.ts";

export interface NodeFacts extends ShownNode {
  readonly doubt: Doubt;
  /** Which Raft groups it leads, in words; null for none. */
  readonly leads: string | null;
  readonly diskFaults: readonly string[];
  /** Only keys that it holds or should hold. */
  readonly holds: readonly { readonly key: string; readonly held: readonly Held[] }[];
}

export function factsOf(
  model: SessionModel,
  keys: readonly KeyVersions[],
  diskFaults: ReadonlyMap<string, readonly string[]>,
): NodeFacts[] {
  const groups = groupsOf(model);
  return shownNodes(model).map((shown) => ({
    ...shown,
    doubt: doubtsAbout(model, shown.node),
    leads: leadWords(groups, shown.node),
    diskFaults: diskFaults.get(shown.node) ?? [],
    holds: keys
      .map((versions) => ({ key: versions.key, held: heldOf(model, shown, versions) }))
      .filter(({ held }) => held.length > 0),
  }));
}

function heldOf({ raft }: SessionModel, { node }: ShownNode, { key, copies, strong, owners }: KeyVersions) {
  if (strong.length === 0) return heldBy(node, copies, owners);
  const group = groupOfKey(raft, key);
  return strongHeldBy(
    raft.members.find((member) => member.node === node && member.group === group),
    strong,
  );
}

/** "node-1, running, suspected by 2 of 4, cart: milk" */
export function describeNode(facts: NodeFacts): string {
  const holds = facts.holds.map(({ key, held }) => {
    const keptFor = held[0]?.keptFor;
    const values = held.map(({ text }) => text).join(" and ");
    return `${key}: ${values}${keptFor === undefined ? "" : ` kept for ${keptFor.join(" and ")}`}`;
  });
  return [
    facts.node,
    facts.status,
    facts.failure,
    facts.clockLost ? "without the clock it had" : null,
    facts.leads,
    ...facts.diskFaults,
    doubtText(facts.doubt),
    ...holds,
  ]
    .filter((part) => part !== null)
    .join(", ");
}

/** Everything that the cluster picture says about a node, for the eye and for screen readers. */
import type { MemberStatus } from "../../shared/events/names.ts";
import type { NodeId } from "../../shared/ids.ts";
import { readerFor } from "../../shared/kinds/readers.ts";
import { statusLabel } from "../../shared/trace/faults/labels.ts";
import { inItsLog } from "../../shared/trace/keys/versions.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import type { NodeMarks } from "../base/kind-views.ts";
import { type ShownNode, shownNodes, mayRun } from "../base/nodes.ts";
import type { ShownKey } from "../base/shown-key.ts";
import { beliefLabels, type Doubt, doubtsAbout, doubtText } from "./beliefs.ts";
import { type ValueChip, byOwners, chipsOf } from "./value-chips.ts";
import type { MapLayout } from "./map-layout.ts";

export interface NodeFacts extends ShownNode, NodeMarks {
  readonly zone?: string | undefined;
  readonly doubt: Doubt;
  /** In the perspective of another node: what that node believes about this one. It replaces the doubts of all. */
  readonly belief?: MemberStatus | undefined;
  /** Which Raft groups it leads, in words; null for none, and when the lab cannot know. */
  readonly leads: string | null;
  readonly diskFaults: readonly string[];
  /** "clock 5 s ahead", while its wall clock is wrong. */
  readonly wrongClock?: string | undefined;
  /** Only keys that it holds or should hold. */
  readonly holds: readonly { readonly key: string; readonly values: readonly ValueChip[] }[];
}

export function factsOf(
  model: SessionModel,
  keys: readonly ShownKey[],
  diskFaults: ReadonlyMap<string, readonly string[]>,
  seenBy: NodeId | null = null,
): NodeFacts[] {
  return shownNodes(model).map((shown) => ({
    ...shown,
    doubt: seenBy === null ? doubtsAbout(model, shown.node) : { suspect: [], dead: [], of: 0 },
    ...(seenBy !== null &&
      seenBy !== shown.node && { belief: model.beliefs.get(seenBy)?.get(shown.node)?.status }),
    leads: shown.status === "unreachable" ? null : readerFor(model.cluster).describeLead(model, shown.node),
    ...(["running", "paused"].includes(shown.status) &&
      readerFor(model.cluster).isStaleLeader(model, shown.node) && { warnings: ["stale leader"] }),
    diskFaults: diskFaults.get(shown.node) ?? [],
    holds: keys
      .map(({ key, copies, owners }) => ({ key, values: chipsOf(shown.node, copies, owners) }))
      .filter(({ values }) => values.length > 0),
  }));
}

/** "node-1, running, suspected by 2 of 4, cart: milk" */
export function describeNode(facts: NodeFacts): string {
  const holds = facts.holds.flatMap(({ key, values }) =>
    byOwners(values).map((group) => {
      const keptFor = group[0]?.keptFor;
      const texts = group.map(({ text }) => text).join(" and ");
      if (group[0]?.isLogged) return `${key}: ${texts}, ${inItsLog}`;
      return `${key}: ${texts}${keptFor === undefined ? "" : ` kept for ${keptFor.join(" and ")}`}`;
    }),
  );
  return [
    facts.zone === undefined ? facts.node : `${facts.node} in ${facts.zone}`,
    statusLabel(facts.status),
    facts.failure,
    facts.clockLost ? "without its previous clock" : null,
    facts.label?.text ?? null,
    facts.isTraitor === true ? "traitor" : null,
    facts.leads,
    ...(facts.warnings ?? []),
    ...facts.diskFaults,
    facts.wrongClock ?? null,
    facts.belief === undefined ? doubtText(facts.doubt) : beliefLabels[facts.belief],
    ...holds,
  ]
    .filter((part) => part !== null)
    .join(", ");
}

/**
 * The nodes whose doubters are named. In a partition every node is doubted by the other side, which the picture
 * explains already. So those doubts are named only when somebody asks for beliefs, or for that node.
 */
export function doubtedAmong(
  nodes: readonly NodeFacts[],
  { places }: MapLayout,
  isAsked: (node: string) => boolean,
): ReadonlySet<string> {
  const doubted = nodes.filter(({ node, status, doubt, belief }) => {
    if (belief !== undefined) return belief !== "alive";
    if (!mayRun(status)) return false;
    const isNamed = (doubter: string) =>
      isAsked(node) || places.get(doubter)?.side === places.get(node)!.side;
    return doubt.suspect.some(isNamed) || doubt.dead.some(isNamed);
  });
  return new Set(doubted.map(({ node }) => node));
}

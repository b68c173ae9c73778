/** What the model of availability says about one key, and about the keys of a session, as lines of the ring's view. */
import type { Key, NodeId } from "../../../../shared/ids.ts";
import type {
  Availability,
  Requests,
} from "../../../../shared/kinds/store/trace/availability/availability.ts";
import { type Margin, marginOf } from "../../../../shared/kinds/store/trace/availability/margin.ts";
import type { Outcome } from "../../../../shared/kinds/store/trace/availability/outcome.ts";
import {
  describeDoubt,
  describeFailure,
  describeMargin,
} from "../../../../shared/kinds/store/trace/availability/words.ts";
import { asSentence, plural } from "../../../../shared/text/phrases.ts";
import { nodesLabel } from "../../../../shared/trace/faults/labels.ts";

export interface Verdict {
  readonly tone: "good" | "warning" | "unknown";
  readonly text: string;
  /** The keys that it counts. */
  readonly keys?: readonly Key[];
}

/** Explains why there are fewer copies than N. Null when there are enough nodes. */
export function copiesWarning(nodes: number, n: number): string | null {
  if (n <= nodes) return null;
  const have = nodes === 1 ? "there is only 1 node" : `there are only ${nodes} nodes`;
  return `Each key should have ${n} replicas, but ${have}: two replicas would be on the same node and be lost together, so only ${nodes} ${nodes === 1 ? "is" : "are"} kept.`;
}

const noNode: Verdict = { tone: "warning", text: "No node is running, so all requests fail." };

/** Joins the nodes of which the same clauses are said, and names them unless they are all that run. */
function byNodes(
  { situation: { running } }: Availability,
  clausesOf: (entry: NodeId) => readonly Verdict[],
): Verdict[] {
  if (running.length === 0) return [noNode];
  const all = running.flatMap((entry) => clausesOf(entry).map((clause) => ({ entry, clause })));
  const alike = Map.groupBy(all, ({ clause }) => `${clause.text} ${clause.keys?.join("\n")}`);
  return Array.from(alike.values(), (same) => {
    const { clause } = same[0]!;
    const entries = same.map(({ entry }) => entry);
    const where = entries.length === running.length ? "" : `through ${nodesLabel(entries)}, `;
    return { ...clause, text: asSentence(where + clause.text) };
  });
}

function marginVerdicts(margin: Margin): Verdict[] {
  const text = describeMargin(margin);
  if (text === null) return [];
  return [{ tone: margin.is !== "spare" ? "unknown" : margin.nodes > 0 ? "good" : "warning", text }];
}

function clauseOf(subject: string, outcome: Outcome, member: string): Verdict {
  if (outcome.is === "failing")
    return { tone: "warning", text: `${subject} fail: ${describeFailure(outcome.failure)}` };
  if (outcome.is === "unknown")
    return {
      tone: "unknown",
      text: `it is not known whether ${subject} work: ${describeDoubt(outcome.doubt)}`,
    };
  return {
    tone: "good",
    text: `${subject} work: ${outcome.responding.length} of ${plural(outcome.of, member)} can respond`,
  };
}

/** Whether the reads and writes of a key work through each running node, and how many more nodes may fail. */
export function verdictsOf(availability: Availability, key: Key): Verdict[] {
  const requests = availability.ofKey(key);
  const member = availability.protocolOf(key) === "raft" ? "voter" : "replica";
  const clausesOf = (entry: NodeId): Verdict[] => {
    const [read, write] = [requests.through(entry, "read"), requests.through(entry, "write")];
    const both = clauseOf("reads and writes", read, member);
    if (both.text === clauseOf("reads and writes", write, member).text) return [both];
    return [clauseOf("reads", read, member), clauseOf("writes", write, member)];
  };
  return [...byNodes(availability, clausesOf), ...marginVerdicts(marginOf(requests.bounds))];
}

/** The keys whose requests fail or may fail, by the node that is asked, and how many more nodes may fail. */
export function risksOf(availability: Availability, keys: readonly Key[]): Verdict[] {
  const alike = [...Map.groupBy(keys, (key): Requests => availability.ofKey(key))];
  const clausesOf = (entry: NodeId): Verdict[] => {
    const fates = alike.map(([requests, some]) => {
      const outcomes = [requests.through(entry, "read"), requests.through(entry, "write")];
      const lost = ["read", "written"].filter((_, index) => outcomes[index]!.is === "failing").join(" or ");
      const [doubt] = outcomes.flatMap((outcome) => (outcome.is === "unknown" ? outcome.doubt : []));
      return { some, lost, doubt };
    });
    const atRisk = fates.filter(({ lost, doubt }) => lost !== "" || doubt !== undefined);
    return Array.from(
      Map.groupBy(atRisk, ({ lost }) => lost),
      ([lost, same]): Verdict => {
        const found = same.flatMap(({ some }) => some);
        const count = `${plural(found.length, "key")} of ${keys.length}`;
        return lost === ""
          ? {
              tone: "unknown",
              text: `requests for ${count} may fail: ${describeDoubt(same[0]!.doubt!)}`,
              keys: found,
            }
          : { tone: "warning", text: `${count} cannot be ${lost}`, keys: found };
      },
    );
  };
  const risks = byNodes(availability, clausesOf);
  const { margin } = availability;
  const allWork: Verdict =
    margin.is === "lost"
      ? {
          tone: "warning",
          text: "No key of this session is at risk, but requests for other keys would fail.",
        }
      : {
          tone: "good",
          text: "Every key of this session can be read and written through each running node.",
        };
  return [...(risks.length > 0 ? risks : [allWork]), ...marginVerdicts(margin)];
}

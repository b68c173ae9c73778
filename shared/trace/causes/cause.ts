/** Names in one sentence what made a request fail: "node-4 was cut off." */
import { listed } from "../../text/listed.ts";
import { type Band, bands } from "../bands.ts";
import type { RecordedEvent } from "../event.ts";
import { faultsOfNode } from "../faults.ts";
import { hiddenEnd } from "../gaps.ts";
import { type History, naturalOrder } from "../history.ts";
import { smallerSide } from "../network.ts";
import type { Sentence } from "./explanation.ts";
import { readerOf } from "../../kinds/readers.ts";
import { detailOf, typed } from "../typed.ts";

/** With more causes than this, the sentence would be a list. The chain below it has them all. */
const namedMax = 3;

/**
 * `obstacles`: the sentences on why answers were missing at `reply`. The faults among their events are the cause. Without
 * one, the cause is what became of the messages. The result ends with a space, or is empty.
 */
export function causeOf(history: History, obstacles: readonly Sentence[], reply: RecordedEvent): string {
  const ids = obstacles.flatMap(({ events }) => events.at(-1) ?? []);
  const events = ids.flatMap(
    (id) => history.event(id) ?? history.lasting.find((each) => each.id === id) ?? [],
  );
  const faults = bands(history).filter(({ event }) => ids.includes(event));
  const made = [
    ...processClauses(faults),
    ...faults.flatMap((fault) => networkClause(fault, events, reply.node) ?? []),
    ...events.flatMap((event) => actClause(history, event, reply) ?? []),
  ];
  const clauses = made.length > 0 ? made : events.flatMap((event) => fateClause(history, event, reply) ?? []);
  if (clauses.length === 0) return "";
  // The name of a node keeps its case.
  return `${listed([...new Set(clauses)].slice(0, namedMax)).replace(/^the /, "The ")}. `;
}

const were = (nodes: readonly string[], state: string): string =>
  `${listed(nodes)} ${nodes.length === 1 ? "was" : "were"} ${state}`;

function processClauses(faults: readonly Band[]): string[] {
  const states = faults.flatMap((fault) => {
    if (fault.kind === "paused") return { node: fault.node, state: "paused" };
    if (fault.kind !== "down") return [];
    const { how } = fault.signs[0]!;
    return { node: fault.node, state: how.endsWith("failed") ? "down" : how };
  });
  return [...Map.groupBy(states, ({ state }) => state)].map(([state, same]) =>
    were([...new Set(same.map(({ node }) => node))], state),
  );
}

function networkClause(fault: Band, events: readonly RecordedEvent[], asked: string): string | null {
  if (fault.kind === "link") {
    const isLossy = events.some(
      ({ type, node, peer }) => type === "lost" && `${node}>${peer}` === fault.link,
    );
    const how = fault.isBlocked ? "was blocked" : isLossy ? "lost messages" : "was too slow";
    return `the link from ${fault.link.replace(">", " to ")} ${how}`;
  }
  if (fault.kind !== "partition") return null;
  const nodes = fault.groups.flat();
  if (nodes.length === 2) return `the link between ${listed(nodes.toSorted(naturalOrder))} was cut`;
  const side = smallerSide(fault.groups, asked);
  if (side !== null) return were(side, "cut off");
  const others = fault.cut.map((link) => link.split(">")).filter((ends) => ends.includes(asked));
  const unreached = [...new Set(others.flat())].filter((node) => node !== asked);
  return unreached.length === 0 ? "the network was cut" : `${asked} was cut off from ${listed(unreached)}`;
}

const ruleVerbs: Readonly<Record<string, string>> = { drop: "dropped", hold: "held back" };

function actClause(history: History, event: RecordedEvent, reply: RecordedEvent): string | null {
  if (event.op !== "lab") return null;
  const { name, detail } = typed(event);
  if (name === "rule") return `the scenario ${ruleVerbs[detail.do ?? ""] ?? "delayed"} messages on purpose`;
  if (name !== "disk") return null;
  const node = detail.node ?? "a node";
  const label = faultsOfNode(history, node, reply).find(({ part }) => part === "disk")?.label ?? "";
  return `the disk of ${node} was ${/^(slow|full)/.test(label) ? label.split(", ")[0] : "faulty"}`;
}

function fateClause(history: History, event: RecordedEvent, reply: RecordedEvent): string | null {
  const { type, node, name, peer = "another node" } = event;
  if (name === "member") {
    const { about = null, status = null } = detailOf(event, "member");
    return `${node} believed that ${about} ${status === "left" ? "had left" : `was ${status}`}`;
  }
  if (type === "local" || hiddenEnd(history, event) !== null) return null;
  const refusal = readerOf(history).refusals.get(name);
  if (refusal !== undefined) return refusal;
  if (type === "lost") return `the message from ${node} to ${peer} was lost`;
  if (type === "send") return `the message from ${node} to ${peer} did not arrive`;
  return event.at > reply.at ? `the message from ${peer} to ${node} took too long` : `${node} did not answer`;
}

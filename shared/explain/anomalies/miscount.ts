/**
 * Tells of a wrong final read of a counter. A sum does not say which additions it has, so each possible cause is
 * searched for in the messages, and told only when they show it.
 */
import type { Anomaly } from "../../checks/types.ts";
import { lowerBound } from "../../trace/event-log.ts";
import { detailOf } from "../../trace/typed.ts";
import { claimsOf, deed, ended } from "./clauses.ts";
import type { Evidence, Traced } from "./evidence.ts";
import { follow } from "./follow.ts";
import { type Account, inOrder, type Passage, show, told } from "./told.ts";
import { counted, nodeList, shown } from "./words.ts";

export interface Miscount {
  readonly read: Traced;
  /** By how much the read is above the sum of the acknowledged additions. */
  readonly excess: number;
  /** All additions but those of 0, in the order of their requests. */
  readonly adds: readonly Traced[];
}

export const deltaOf = ({ operation }: Traced): number => Number(operation.input);
export const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);

/** The additions of which no chain of messages can have told the reader. */
function tellUnheard(evidence: Evidence, { read, adds, excess }: Miscount): Passage {
  const { node, reply } = read;
  if (!evidence.isWhole(-Infinity, reply.at)) return [];
  const { forgets } = evidence;
  const isHeard = (add: Traced) =>
    evidence
      .spread(add, { until: reply.at })
      .holdings.some((each) => each.node === node && (!forgets || each.since.life === reply.life));
  const acknowledged = adds.filter(({ operation }) => operation.outcome === "ok");
  const ofProcesses = Map.groupBy(acknowledged, ({ asked, request }) => `${asked} ${request.life}`);
  // News of an addition is also news of all earlier ones of its process.
  const tails = [...ofProcesses.values()].map((own) => own.slice(lowerBound(own, isHeard)));
  const unheard = tails.flat();
  const [first] = unheard;
  if (first === undefined) return [];
  const sum = sumOf(unheard.map(deltaOf));
  const claims = tails
    .flatMap((tail) => tail.slice(0, 1))
    .map(
      ({ request, asked: from }) =>
        ({ kind: "unreached", cause: request.id, effect: reply.id, from, to: node, forgets }) as const,
    );
  return [
    told`No message can have told ${node} of ${counted(unheard.length, "add")} at ${nodeList(unheard.map(({ asked }) => asked))}, with a sum of ${sum}${sum === -excess ? ", which is exactly the difference" : ""}.`.with(
      ...claims,
    ),
    deed(evidence, first, "write"),
    ...follow(evidence, first, [read]).passages.flat(),
  ];
}

/** A restart is the only thing left to point at. */
function tellRestart(evidence: Evidence, { read }: Miscount): Passage {
  for (const node of [read.node, ...evidence.eventLog.lanes]) {
    const end = evidence.endOf(node, -Infinity, read.reply.at);
    if (end !== undefined)
      return [told`Before that, ${ended(evidence, node, end)}.`.with(inOrder(end, read.reply))];
  }
  return [];
}

function tellFinalReads(evidence: Evidence): Passage {
  const finals = evidence.traceAll(
    evidence.run.history.filter((each) => each.isFinal && each.outcome === "ok"),
  );
  const answered = new Set(finals.map(({ node }) => node));
  if (answered.size < 2) return [];
  // A node that has joined later is known by its clients.
  const { nodes = [] } = detailOf(evidence.eventLog.lab[0], "cluster");
  const isAll = [...nodes, ...evidence.run.history.flatMap(({ node }) => node ?? [])].every((node) =>
    answered.has(node),
  );
  const byAnswer = [...Map.groupBy(finals, ({ operation }) => shown(operation.output))];
  const answers = byAnswer
    .slice(0, 4)
    .map(([answer, reads]) => `${answer} at ${nodeList(reads.map(({ node }) => node))}`);
  const sentence =
    byAnswer.length === 1
      ? told`${isAll ? "All nodes" : nodeList([...answered])} gave this answer.`
      : told`The final reads were ${answers.join("; ")}${byAnswer.length > 4 ? "; and others" : ""}.`;
  return [sentence.with(...finals.flatMap(claimsOf))];
}

/** `own`: a cause that only the kind of node can see. Null when the recording lacks the read. */
export function explainMiscount(
  evidence: Evidence,
  { saw, value, expected }: Anomaly,
  own: (miscount: Miscount) => Passage = () => [],
): Account | null {
  const { history } = evidence.run;
  const read = evidence.trace(history[saw ?? -1]);
  if (read === null) return null;
  const adds = evidence.traceAll(history.filter(({ f, input }) => f === "add" && input !== 0));
  const miscount = { read, adds, excess: Number(value) - Number(expected) };
  const isAboveAll = adds.every((add) => deltaOf(add) > 0) && Number(value) > sumOf(adds.map(deltaOf));
  const unexplained = isAboveAll
    ? "That is more than clients have asked to add. The messages do not show what is counted twice."
    : "The messages do not show which adds are missing or counted twice.";
  const cause = [own, tellUnheard.bind(null, evidence), tellRestart.bind(null, evidence)]
    .values()
    .map((tell) => tell(miscount))
    .find(({ length }) => length > 0) ?? [unexplained];
  // The picture of a mistake that lies long before the final read does without that read.
  const isEarly = cause.some(
    (each) => typeof each !== "string" && each.marks.some(({ step }) => step?.role === "wrong"),
  );
  return {
    headline:
      told`The final read of ${read.node} gave ${shown(value)}, but the acknowledged adds make ${shown(expected)}`.with(
        ...claimsOf(read),
        !isEarly && show(read.reply, "wrong", `read: ${shown(value)}, not ${shown(expected)}`),
      ),
    passages: [tellFinalReads(evidence), cause],
    value: shown(value),
    nodes: [read.node],
  };
}

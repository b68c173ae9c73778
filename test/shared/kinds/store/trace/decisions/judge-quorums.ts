/** Compares each sentence about a quorum with the request and with the answers that its coordinator has really got. */
import { liveValues } from "../../../../../../shared/clock/dotted.ts";
import type { OperationOutcome } from "../../../../../../shared/kinds/store/replication/types.ts";
import type { Case } from "./judge.ts";

/** The cluster's R and W. */
const usualQuorum = 2;

const nodesIn = (text = ""): string[] => text.match(/node-\d+/g) ?? [];

export function judgeQuorums(cases: readonly Case[]): void {
  const needs = new Map<string, number>();
  /** By coordinator and request. */
  const answers = new Map<string, string[]>();
  for (const each of cases) {
    const { input, output, events } = each.step;
    const { node } = events[0]!;
    if (input.kind === "request" && input.request.kind === "data")
      needs.set(input.id, input.request.quorum?.[input.request.op === "get" ? "r" : "w"] ?? usualQuorum);
    const body = input.kind === "message" ? input.envelope.body : null;
    if (input.kind === "message" && (body?.kind === "READ_REPLY" || body?.kind === "REPLICATE_ACK")) {
      const name = `${node} ${body.request}`;
      answers.set(name, [...(answers.get(name) ?? []), input.envelope.from]);
    }
    const outcomes = [
      ...(body?.kind === "FORWARD_REPLY" ? [] : output.replies),
      ...output.messages.flatMap(({ envelope }) =>
        envelope.body.kind === "FORWARD_REPLY" ? envelope.body : [],
      ),
    ];
    for (const { request, outcome } of outcomes)
      if (needs.has(request))
        judgeAnswer(each, request, outcome as OperationOutcome, needs.get(request)!, [
          node,
          ...(answers.get(`${node} ${request}`) ?? []),
        ]);
  }
}

function judgeAnswer(
  { decisions, count, expectEqual }: Case,
  request: string,
  outcome: OperationOutcome,
  asked: number,
  heard: readonly string[],
): void {
  const decision = decisions.find(({ ends, event }) => ends === "request" && event.request === request);
  if (outcome.ok) expectEqual("a decision for an answer", decision?.kind, "quorum-reached");
  if (decision === undefined)
    return count(`failures without a decision: ${outcome.ok ? "" : outcome.error.code}`);
  const { action, reason } = decision;
  expectEqual("outcome", action.startsWith("responds"), outcome.ok);
  const said = /[RW] is (\d+)/.exec(reason)?.[1];
  // The read before a write has the cluster's R.
  const needed = reason.includes("reads first") ? usualQuorum : asked;
  if (said !== undefined) expectEqual("quorum", Number(said), needed);
  const [, yes] =
    (outcome.ok ? /^(.*?) ha(?:s|ve) (?:stored it|responded)\b/ : /it counts only (.*?)(?:, and |$)/).exec(
      reason,
    ) ?? [];
  const counted = nodesIn(yes);
  expectEqual(
    "nodes that have not answered",
    counted.filter((node) => !heard.includes(node)),
    [],
  );
  if (outcome.ok) {
    expectEqual("enough answers", new Set(counted).size >= needed, true);
    expectEqual("answers", counted, outcome.result.successful.toSorted());
    const values = liveValues(outcome.result.state).map((value) => `“${value}”`);
    const named: readonly string[] = action.match(/“.*?”/g) ?? [];
    if (named.length > 0 || action.endsWith("no value"))
      expectEqual("values", [...new Set(named)], [...new Set(values)].sort());
  } else if (yes !== undefined) expectEqual("too few answers", counted.length < needed, true);
  const [, late] = /no response has come from (.*) in time/.exec(reason) ?? [];
  expectEqual(
    "late nodes that are counted",
    nodesIn(late).filter((node) => counted.includes(node)),
    [],
  );
  const failed = outcome.ok ? [] : outcome.error.failed;
  const [, away] = /, but (.*) (?:is|are) not available/.exec(reason) ?? [];
  expectEqual(
    "nodes that have not failed",
    nodesIn(away).filter((node) => !failed.some((each) => each === node)),
    [],
  );
}

/** Makes the figure of a counter-example. It shows what the checker has found, and infers nothing. */
import { suspectsOf } from "../../checks/suspects.ts";
import type { CounterExample, History, Operation } from "../../checks/types.ts";
import { focusOn } from "../steps/focus.ts";
import { describeAnswer, describeCall, hasSteps } from "../steps/operations.ts";
import type { Topic } from "../steps/source.ts";
import { argueByCycles } from "./cycles.ts";
import { argueByBlame, argueByOrder } from "./orders.ts";
import type { OperationBar, ProofFigure } from "./types.ts";
import { clientName, subjectOf } from "./words.ts";

/** A longer answer would push the list off the screen, and the list has it too. */
const answerLettersMax = 400;

/** The words of the operation's row in the list, without what a bar would say twice. */
function describeBar(operation: Operation, topic: Topic, { anomaly }: CounterExample): string {
  const { f, outcome, output, isFinal } = operation;
  const call = describeCall(operation);
  const { answer = "" } = describeAnswer(operation, topic);
  if (answer.length > answerLettersMax) return `${call}: a long result (see the list)`;
  const hasOtherSteps = anomaly?.kind === "unexpected" && anomaly.key === null;
  if (!hasSteps(operation) || f === "send" || outcome !== "ok" || hasOtherSteps) return `${call}: ${answer}`;
  return output === null ? call : `${isFinal ? "final " : ""}${answer}`;
}

/** The client, and the node if it sent all of these operations to one. */
function laneName({ process, node }: Operation, operations: History): string {
  const hasOneNode = operations.every((other) => other.process !== process || other.node === node);
  const namesNode = node !== undefined && process !== `at ${node}` && hasOneNode;
  return clientName(process) + (namesNode ? ` at ${node}` : "");
}

const describeFailure = (failure: Operation): string =>
  `${subjectOf(failure)} was recorded as ${failure.outcome === "fail" ? "failed" : "changing nothing"}. If it had an effect, that explains the result.`;

/** Undefined when the proof has no operations. */
export function proofFigure(checker: string, example: CounterExample | undefined): ProofFigure | undefined {
  if (example === undefined || example.operations.length === 0) return undefined;
  const { anomaly, cases, order, blame, failures = [] } = example;
  const operations = [...example.operations, ...(order?.others ?? []), ...failures].sort(
    (a, b) => a.invoked - b.invoked,
  );
  const { topic } = focusOn(example, operations);
  const describe = (operation: Operation) => describeBar(operation, topic, example);
  const { labels, earlier, chains, objections, notes } =
    anomaly?.cycle !== undefined || cases !== undefined
      ? argueByCycles(example, checker)
      : order === undefined
        ? argueByBlame(example, describe)
        : argueByOrder(example, order, describe);
  const suspects = suspectsOf(example);
  const after = operations.find(({ id }) => id === earlier)?.returned;
  const bars = operations.map((operation): OperationBar => ({
    client: laneName(operation, operations),
    from: operation.invoked,
    to: operation.returned === Infinity ? null : operation.returned,
    after: operation.id === blame?.operation ? after : undefined,
    text: describe(operation),
    badge: labels.get(operation.id)?.badge,
    tone: suspects.includes(operation) ? "danger" : labels.get(operation.id)?.tone,
  }));
  const isAmbiguous = suspects.length - failures.length > 1;
  return {
    bars,
    chains,
    objections: [
      ...objections,
      ...failures.map(describeFailure),
      ...(isAmbiguous ? ["These operations do not show which marked operation is wrong."] : []),
    ],
    notes: [
      ...notes,
      ...(example.isAbridged ? ["The whole proof has more operations than are drawn."] : []),
      ...(example.isCutShort
        ? ["The search for a smaller proof was cut short. The figure shows the smallest proof found."]
        : []),
    ],
  };
}

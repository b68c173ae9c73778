/**
 * Makes the public proof of a failure: the judge's words, the sentences that the recording bears out, and the events that
 * the judge names. Each judged run gets one. The list of steps is made later, for a run that is shown.
 */
import type { CounterExample, History, Operation, Verdict } from "../../checks/types.ts";
import { inShort, isList, isSame, type Value } from "../../checks/value.ts";
import { withoutAbsent } from "../../fields.ts";
import { messageOf } from "../../text/phrases.ts";
import { EventLog, timeOrder } from "../../trace/event-log.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { Proof, ProofStep } from "../../trace/proof.ts";
import { cut } from "../../trace/words/words.ts";
import { ClaimChecker } from "../claims/checker.ts";
import { eventsOf } from "../claims/claim.ts";
import { remark, type Sentence, sift } from "../claims/sentence.ts";
import { isWrite } from "../../checks/evidence/touches.ts";
import { type Focus, focusOn } from "./focus.ts";
import { describeOperationStep, traceOperations } from "./operations.ts";
import type { TracedOperation } from "./source.ts";
import { faultSteps } from "./surroundings.ts";

export interface ProofParts extends Pick<Proof, "steps" | "nodes"> {
  /** They follow the headline. A plain text claims nothing of the recording: it is the judge's. */
  readonly sentences: readonly (Sentence | string)[];
  readonly value?: string | null;
}

function assemble(events: readonly RecordedEvent[], headline: string, parts: ProofParts): Proof {
  const { steps, nodes, value = null } = parts;
  const all = parts.sentences.map((each) => (typeof each === "string" ? remark(each) : each));
  const tested = all.flatMap(({ claims }) => claims).length;
  const { kept, refuted } = sift(new ClaimChecker(tested === 0 ? [] : events), all);
  const wrong = steps.filter(({ role }) => role === "wrong");
  const sentences = [
    { text: `${headline}.`, events: wrong.map(({ event }) => event) },
    ...kept.map(({ words, claims }) => ({ text: words, events: eventsOf(claims) })),
  ];
  return {
    headline,
    text: sentences.map(({ text }) => text).join(" "),
    sentences,
    claims: { tested, failed: refuted.map(({ why }) => why) },
    value,
    steps,
    nodes: [...new Set(nodes)],
  };
}

/** Never throws: a mistake in the reading of a stranger's messages must not cost the run its verdict and its folder. */
export function prove(
  events: readonly RecordedEvent[],
  summary: string,
  explain: (eventLog: EventLog) => ProofParts,
): Proof {
  const headline = summary.replace(/\.$/, "");
  try {
    return assemble(events, headline, explain(EventLog.of(events)));
  } catch (error) {
    const text = `${headline}. Lightcone could not explain this, because of a bug of its own: ${messageOf(error)}`;
    return { headline, text, value: null, steps: [], nodes: [] };
  }
}

/** Maximum number of faults among the events of a proof. */
const faultsMax = 4;

/**
 * What a write has left at its node: the value that was then lost, or the one that a wrong read found there. Nothing in
 * Lightcone shows it, but it is a field of `--json` and verdict.json.
 */
function heldAfter(
  { operation, reply }: TracedOperation,
  { anomaly, operations }: CounterExample,
  wrong: readonly TracedOperation[],
): string | undefined {
  const lostWrite = anomaly?.kind === "lost" ? operations.find(({ id }) => id === anomaly.wrote) : undefined;
  if (lostWrite?.invoked === operation.invoked && anomaly?.value !== undefined) return inShort(anomaly.value);
  const written = operation.outcome === "ok" ? writtenBy(operation) : undefined;
  if (written === undefined) return undefined;
  const isFoundBy = (read: TracedOperation) =>
    read.operation.f === "read" &&
    read.reply.node === reply.node &&
    read.reply.life === reply.life &&
    isSame(read.operation.output, written);
  return wrong.some(isFoundBy) ? inShort(written) : undefined;
}

function writtenBy({ f, input }: Operation): Value | undefined {
  if (f === "cas") return isList(input) ? input[1] : undefined;
  return f === "write" ? input : undefined;
}

/** The replies to the checker's operations, and the first faults of their time. */
function markCited(
  eventLog: EventLog,
  focus: Focus,
  example: CounterExample,
): Pick<Proof, "steps" | "nodes"> {
  const cited = traceOperations(eventLog, focus.cited);
  const wrong = cited.filter(({ operation }) => focus.wrong.has(operation.id));
  const replies = cited.map((traced): ProofStep => {
    const { operation, reply } = traced;
    const { text, answer, verdict } = describeOperationStep(operation, focus);
    const role = verdict === "wrong" ? verdict : isWrite(operation) ? "write" : "context";
    const holds = heldAfter(traced, example, wrong);
    return { event: reply.id, role, label: cut(`${text}: ${answer}`), ...withoutAbsent({ holds }) };
  });
  const from = Math.min(...cited.map(({ request }) => request.at));
  const to = Math.max(...cited.map(({ reply }) => reply.at));
  const faults = faultSteps(eventLog, { from, to })
    .slice(0, faultsMax)
    .map(({ events, text }): ProofStep => ({ event: events[0]!, role: "fault", label: text }));
  return {
    steps: [...replies, ...faults].sort((a, b) =>
      timeOrder(eventLog.event(a.event)!, eventLog.event(b.event)!),
    ),
    nodes: wrong.map(({ node }) => node),
  };
}

/** The proof of an invalid history. `remarks`: the kind's own sentences, which follow the checker's. */
export const proveInvalid = (
  { summary, counterExample = { operations: [], why: [], events: [] } }: Verdict,
  history: History,
  events: readonly RecordedEvent[],
  remarks?: (eventLog: EventLog, focus: Focus) => ProofParts["sentences"],
): Proof =>
  prove(events, summary, (eventLog) => {
    const focus = focusOn(counterExample, history);
    const value = counterExample.anomaly?.value;
    return {
      sentences: [...counterExample.why, ...(remarks?.(eventLog, focus) ?? [])],
      value: value === undefined ? null : inShort(value),
      ...markCited(eventLog, focus, counterExample),
    };
  });

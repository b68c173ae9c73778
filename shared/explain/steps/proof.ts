/** Makes the public proof of a failure: the judge's words, the sentences that the recording bears out, and the steps. */
import type { History, Verdict } from "../../checks/types.ts";
import { inShort } from "../../checks/value.ts";
import { messageOf } from "../../text/phrases.ts";
import { EventLog } from "../../trace/event-log.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import type { Proof, ProofStep } from "../../trace/proof.ts";
import { cut } from "../../trace/words.ts";
import { ClaimChecker } from "../claims/checker.ts";
import { eventsOf } from "../claims/claim.ts";
import { type Claimed, claiming, sift } from "../claims/sentence.ts";
import { isWrite } from "../../checks/touches.ts";
import { type Focus, focusOn } from "./focus.ts";
import { listSteps } from "./list.ts";
import { traceOperations } from "./operations.ts";
import type { StepSource } from "./source.ts";
import type { Step, StepList } from "./types.ts";

interface ProofParts {
  /** They follow the headline. A plain text claims nothing of the recording: it is advice, or the judge's. */
  readonly sentences: readonly (Claimed | string)[];
  readonly list: StepList;
  readonly value?: string | null;
  /** The replies to the writes that the checker cites. */
  readonly writes?: readonly number[];
}

/** An open row, as the timeline marks it. An operation is named by its reply, and a message by its "send". */
function markOf(step: Step, writes: readonly number[]): ProofStep {
  const { kind, events, text, answer, arrow, verdict } = step;
  const event = kind === "operation" ? events.at(-1)! : (arrow?.send ?? events[0]!);
  const label = cut(answer === undefined ? text : `${text.replace(/ returns$/, "")}: ${answer}`);
  if (verdict === "wrong") return { event, label, role: "wrong" };
  if (kind === "fault") return { event, label, role: "fault" };
  if (arrow !== undefined) return { event, label, role: arrow.lost ? "dropped" : "hop" };
  return { event, label, role: writes.includes(event) ? "write" : "context" };
}

function assemble(events: readonly RecordedEvent[], headline: string, parts: ProofParts): Proof {
  const { list, value = null, writes = [] } = parts;
  const all = parts.sentences.map((each) => (typeof each === "string" ? claiming(each) : each));
  const tested = all.flatMap(({ claims }) => claims).length;
  const { kept, refuted } = sift(new ClaimChecker(tested === 0 ? [] : events), all);
  const open = list.steps.filter(({ fold }) => fold === undefined);
  const wrong = open.filter(({ verdict }) => verdict === "wrong");
  const sentences = [
    { text: `${headline}.`, events: wrong.flatMap((step) => step.events) },
    ...kept.map(({ text, claims }) => ({ text, events: eventsOf(claims) })),
  ];
  const marks = open.map((step) => markOf(step, writes));
  return {
    headline,
    text: sentences.map(({ text }) => text).join(" "),
    sentences,
    claims: { tested, failed: refuted.map(({ why }) => why) },
    value,
    steps: [...new Map(marks.map((mark) => [mark.event, mark])).values()],
    nodes: [...new Set(wrong.flatMap(({ lane }) => lane ?? []))],
    list,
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

/** The proof of an invalid history. `remarks`: the kind's own sentences, which follow the checker's. */
export const proveInvalid = (
  { summary, counterExample = { operations: [], why: [], events: [] } }: Verdict,
  history: History,
  events: readonly RecordedEvent[],
  source: StepSource | undefined,
  remarks?: (eventLog: EventLog, focus: Focus) => ProofParts["sentences"],
): Proof =>
  prove(events, summary, (eventLog) => {
    const focus = focusOn(counterExample, history);
    const value = counterExample.anomaly?.value;
    return {
      sentences: [...counterExample.why, ...(remarks?.(eventLog, focus) ?? [])],
      list: listSteps(eventLog, focus, source),
      value: value === undefined ? null : inShort(value),
      writes: traceOperations(eventLog, focus.cited.filter(isWrite)).map(({ reply }) => reply.id),
    };
  });

/**
 * The reason below the headline of a what-if. It is the first of these that there is:
 * 1. the first decision after the change, on the way to the result, that the lesson's run and the control lack. One
 *    that reaches the result only through gossip comes last;
 * 2. the decision that ends the changed message's request or election. If the result has changed, this decision must be
 *    in its causal past;
 * 3. Why's checked sentences.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import { eventsIn, type Explanation, type Inquiry } from "../../../explain/explanation.ts";
import type { Decision } from "../../../trace/decisions/decision.ts";
import { describeDecision } from "../../../trace/decisions/decisions.ts";
import { Causality } from "../../../trace/order/causality.ts";
import { eventsOfRow } from "./chains.ts";
import type { Comparison, Row } from "./comparison.ts";
import { endOfRound, firstOnWay } from "./decisions.ts";
import { whySentences } from "./why.ts";

/** Those of the changed run. */
export interface Decisions {
  readonly all: readonly Decision[];
  /** They come after the change, and neither the lesson's run nor the control has them. */
  readonly novel: readonly Decision[];
}

export interface Reason {
  readonly kind: "new decision" | "ending decision" | "why";
  readonly text: string;
  readonly decision?: Decision;
  /** The events of which it speaks. */
  readonly cited: readonly RecordedEvent[];
}

/** What a reason is wanted for. */
export interface Told {
  /** The rows of the headline. */
  readonly rows: readonly Row[];
  /** The first of them. If the headline's result has not changed, it may be the result that the change is nearest to. */
  readonly nearest: Row;
  /** Why's answer to a question about the events of `nearest`. */
  readonly why: Explanation | undefined;
}

/** Null where no decision fits, and Why can prove nothing. */
export function reasonOf(
  inquiry: Inquiry,
  comparison: Comparison,
  { all, novel }: Decisions,
  { rows, nearest, why }: Told,
): Reason | null {
  const { right, hits } = comparison.runs;
  const results = [...rows, nearest].flatMap((row) => eventsOfRow(right, row.right));
  // Gossip soon puts every step into the past of every later one, so a way without it comes first.
  const withoutGossip = new Causality(right.eventLog, ({ op }) => op !== "membership");
  const first =
    firstOnWay(right, withoutGossip, novel, results) ?? firstOnWay(right, inquiry.causality, novel, results);
  const ending = hits.length === 1 && hits[0]!.type === "send" ? endOfRound(right, all, hits[0]!) : undefined;
  // It would seem to be the cause of a changed result, so it must be on the way to that.
  const isAside =
    ending !== undefined &&
    rows[0]!.difference === "value" &&
    firstOnWay(right, inquiry.causality, [ending], results) === undefined;
  const decision = first ?? (isAside ? undefined : ending);
  if (decision !== undefined)
    return {
      kind: decision === first ? "new decision" : "ending decision",
      text: describeDecision(right.eventLog, decision),
      decision,
      cited: [decision.event],
    };
  const sentences = whySentences(inquiry, comparison, nearest, { why, isHeadline: rows.includes(nearest) });
  if (sentences.length === 0) return null;
  return {
    kind: "why",
    text: sentences.map(({ words }) => words).join(" "),
    cited: eventsIn(sentences).flatMap((id) => right.eventLog.event(id) ?? []),
  };
}

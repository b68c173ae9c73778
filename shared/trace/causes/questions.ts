/** The questions that can be asked about an event, and the events of a session that call for an explanation. */
import type { Key } from "../../ids.ts";
import { pairsOf, proofOf } from "../store/conflict.ts";
import { text, texts } from "../detail.ts";
import type { RecordedEvent } from "../event.ts";
import { failureOf } from "../imported.ts";
import { reasonOf } from "../sentences.ts";
import { eventsOfRequest } from "../subjects.ts";
import { versionWords } from "../describe-version.ts";
import { causeOf } from "./cause.ts";
import { conflictWords } from "../store/causes/describe-conflict.ts";
import type { Explanation, Inquiry } from "./explanation.ts";
import { hindranceOf } from "./hindrance.ts";
import { explainCopy, explainRead } from "../store/causes/origin.ts";
import { explainRefusal } from "../store/causes/refusal.ts";
import { explainStaleRead } from "../store/causes/stale-read.ts";
import { explainSuspicion, isSuspicion, rumourFor } from "../store/causes/suspicion.ts";
import { beginsStrong, isReply, requestOf, strongFlowOf } from "../store/raft/flow.ts";
import { explainFailure } from "./failure.ts";
import {
  explainStrongOrigin,
  explainStrongRefusal,
  explainStrongStaleRead,
  missedStrongWrite,
} from "../store/causes/strong.ts";

export const questionTitles = {
  conflict: "Why is there a conflict?",
  "discarded write": "Why was this write discarded?",
  "stale read": "Why is this read stale?",
  "failed request": "Why did this request fail?",
  suspicion: "Why does it believe that?",
  "lost message": "Why was it lost?",
  origin: "Where did the value come from?",
} as const;

export interface Question {
  readonly kind: keyof typeof questionTitles;
  readonly event: RecordedEvent;
  readonly explain: () => Explanation;
}

/** The most pressing question comes first. A request has the questions of its reply. */
export function questionsAbout(inquiry: Inquiry, event: RecordedEvent): Question[] {
  const { key, name, type, detail, request } = event;
  const ask = (kind: Question["kind"], explain: () => Explanation): Question[] => [{ kind, event, explain }];
  if (failureOf(event) !== null) return ask("failed request", () => explainFailure(inquiry, event));
  if (type === "lost") return ask("lost message", () => explainLoss(inquiry, event));
  if (isSuspicion(event)) return ask("suspicion", () => explainSuspicion(inquiry, event));
  const strong = strongQuestions(inquiry, event);
  if (strong !== null) return strong;
  if (type !== "local" || key === undefined) return [];
  switch (name) {
    case "conflict":
      return ask("conflict", () => explainConflict(inquiry, key, event));
    case "discarded":
      return ask("discarded write", () => explainConflict(inquiry, key, event));
    case "stored":
      return ask("origin", () => explainCopy(inquiry, key, event));
    case "request": {
      const reply =
        request && eventsOfRequest(inquiry.history, request).find((each) => each.name === "reply");
      return reply ? questionsAbout(inquiry, reply) : [];
    }
    case "reply": {
      if (detail?.["ok"] === false) return ask("failed request", () => explainRefusal(inquiry, event));
      const read = event.op === "get" ? inquiry.storyOf(key).readOf(event) : null;
      if (read === null) return [];
      const missed = inquiry.storyOf(key).missedBy(read);
      return [
        ...(missed === undefined ? [] : ask("stale read", () => explainStaleRead(inquiry, read, missed))),
        ...ask("origin", () => explainRead(inquiry, read)),
      ];
    }
    default:
      return [];
  }
}

/** Null unless the event is the beginning, the answer or the effect of a strong request. */
function strongQuestions(inquiry: Inquiry, asked: RecordedEvent): Question[] | null {
  const [written] = asked.name === "raft-apply" ? texts(asked.detail?.["keys"]) : [];
  if (written !== undefined)
    return [
      { kind: "origin", event: asked, explain: () => explainStrongOrigin(inquiry, written as Key, asked) },
    ];
  const request = requestOf(asked);
  if (request === undefined || !(beginsStrong(asked) || isReply(asked))) return null;
  const events = eventsOfRequest(inquiry.history, request);
  const [began, event] = [events.find(beginsStrong), events.find(isReply)];
  if (began === undefined || event === undefined) return null;
  const { key, op, detail } = event;
  if (detail?.["ok"] === false) {
    const explain = () => explainStrongRefusal(inquiry, strongFlowOf(inquiry.history, request)!, event);
    return [{ kind: "failed request", event, explain }];
  }
  if (op !== "get" || key === undefined) return [];
  const origin: Question = { kind: "origin", event, explain: () => explainStrongOrigin(inquiry, key, event) };
  const missed = missedStrongWrite(inquiry, key, began, event);
  if (missed === undefined) return [origin];
  return [
    { kind: "stale read", event, explain: () => explainStrongStaleRead(inquiry, began, event, missed) },
    origin,
  ];
}

const dotsOf = ({ name, detail = {} }: RecordedEvent): string[] =>
  name === "discarded" ? [text(detail["dot"]) ?? "", text(detail["by"]) ?? ""] : texts(detail["dots"]);

function explainConflict(inquiry: Inquiry, key: Key, event: RecordedEvent): Explanation {
  const { history, causality } = inquiry;
  const dots = dotsOf(event);
  const isDiscarded = event.name === "discarded";
  const { writes } = inquiry.storyOf(key).past;
  const [loser = "a write", winner = "the other write"] = dots.map((dot) => {
    const write = writes.get(dot);
    return write && versionWords(write);
  });
  const question = isDiscarded ? `Why did ${key} lose ${loser}?` : `Why is there a conflict in ${key}?`;
  for (const pair of pairsOf(dots)) {
    const proof = proofOf(history, causality, key, pair);
    if (proof === null) continue;
    const { cause, bothStay, sentences } = conflictWords(inquiry, proof);
    const outcome = isDiscarded
      ? `Last write wins keeps the one with the higher timestamp, ${winner}, whichever was really written last.`
      : bothStay;
    return { question, answer: `${cause} ${outcome}`, sentences: [...sentences, inquiry.tell(event)] };
  }
  const requests = dots.flatMap((dot) => history.event(writes.get(dot)?.request ?? 0) ?? []);
  const answer =
    requests.length < dots.length
      ? "One of the writes is not among these events."
      : "A write replaces only what its client has read. These events do not say what the clients had read.";
  return { question, answer, sentences: [...requests, event].map((each) => inquiry.tell(each)) };
}

function explainLoss(inquiry: Inquiry, lost: RecordedEvent): Explanation {
  const send = inquiry.sendOf(lost);
  const sentences = send === undefined ? [] : hindranceOf(inquiry, send, lost);
  const faults = sentences.slice(0, -1);
  return {
    question: `Why was ${lost.name} from ${lost.node} lost?`,
    answer: `${causeOf(inquiry.history, faults, lost)}The message was lost on its way to ${lost.peer ?? "another node"}: ${reasonOf(lost)}.`,
    sentences: sentences.length === 0 ? [inquiry.tell(lost)] : sentences,
  };
}

/**
 * Conflicts, discarded writes, stale reads, failed requests and suspicions. What several nodes report is listed once.
 * The generator pauses often, with the share of the work that is done.
 */
export function* findingsOf(inquiry: Inquiry): Generator<number, Question[]> {
  const findings = new Map<string, Question>();
  const events = inquiry.history.all.filter(
    (event) =>
      ["reply", "conflict", "discarded"].includes(event.name) ||
      isSuspicion(event) ||
      failureOf(event) !== null,
  );
  for (const [index, event] of events.entries()) {
    yield index / events.length;
    if (isSuspicion(event) && rumourFor(inquiry, event) !== undefined) continue;
    const [question] = questionsAbout(inquiry, event);
    if (question === undefined || question.kind === "origin") continue;
    const { about, incarnation } = event.detail ?? {};
    const subject = JSON.stringify(
      question.kind === "failed request" || event.name === "reply"
        ? event.id
        : [event.key, dotsOf(event).sort(), about, incarnation],
    );
    if (!findings.has(subject)) findings.set(subject, question);
  }
  return [...findings.values()];
}

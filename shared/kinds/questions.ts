/** The questions about requests and values, which depend on the session's kind of node. */
import type { Inquiry } from "../trace/causes/explanation.ts";
import type { Question } from "../trace/causes/question.ts";
import { valueQuestions } from "../trace/causes/values.ts";
import { clusterIn, isStore } from "../trace/cluster.ts";
import type { RecordedEvent } from "../trace/event.ts";
import { findingOf, storeQuestions } from "./store/trace/causes/questions.ts";
import { isProof } from "../trace/proof.ts";
import { programQuestions } from "./program/trace/questions.ts";
import { runsProgram } from "./program/trace/session.ts";
import { runsSystem } from "./system/trace/session.ts";
import { systemQuestions } from "./system/trace/questions.ts";

export const ownQuestions = (inquiry: Inquiry, event: RecordedEvent): Question[] =>
  (isStore(clusterIn(inquiry.history))
    ? storeQuestions
    : runsProgram(inquiry.history)
      ? programQuestions
      : runsSystem(inquiry.history)
        ? systemQuestions
        : valueQuestions)(inquiry, event);

export const ownFinding = (inquiry: Inquiry, event: RecordedEvent): string | null =>
  isStore(clusterIn(inquiry.history)) ? findingOf(inquiry, event) : isProof(event) ? String(event.id) : null;

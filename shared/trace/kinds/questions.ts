/** The questions about requests and values, which depend on the session's kind of node. */
import type { Inquiry } from "../causes/explanation.ts";
import type { Question } from "../causes/question.ts";
import { valueQuestions } from "../causes/values.ts";
import { clusterIn, isStore } from "../cluster.ts";
import type { RecordedEvent } from "../event.ts";
import { findingOf, storeQuestions } from "../../kinds/store/trace/causes/questions.ts";
import { isProof } from "../proof.ts";
import { programQuestions } from "../../kinds/program/trace/questions.ts";
import { runsProgram } from "../../kinds/program/trace/session.ts";
import { runsSystem } from "../../kinds/system/trace/session.ts";
import { systemQuestions } from "../../kinds/system/trace/questions.ts";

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

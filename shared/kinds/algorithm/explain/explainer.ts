/** The explainer of algorithms: the questions that their runs answer, and the steps of a failure. */
import type { Explainer } from "../../../explain/causes/question.ts";
import { valueQuestions } from "../../../explain/causes/values.ts";
import { listRun } from "./list.ts";

export const algorithmExplainer: Explainer = { questions: valueQuestions, listFailure: listRun };

/** Checks the history of a session, and explains the verdict. It loads every checker, which ./verdict.ts does not need. */
import { checkModel, models } from "../../checks/check-model.ts";
import { eventAt } from "../../checks/recorded/event-refs.ts";
import { SessionHistory } from "../../checks/recorded/session-history.ts";
import type { Limits } from "../../checks/types.ts";
import type { Explanation, Inquiry } from "../explanation.ts";
import { explainRefuted, explainVerdict } from "./verdict.ts";

/** Checks what the clients of a session were told. Throws, with `name` in the message, when that cannot be checked. */
export function explainCheck(
  inquiry: Inquiry,
  name: string,
  model: keyof typeof models,
  limits: Limits,
): Explanation {
  const { eventLog } = inquiry;
  const reader = new SessionHistory(name);
  for (const event of eventLog.all) reader.add(event);
  const operations = reader.finish(models[model].needsSessions, model);
  const checked = reader.limit(
    checkModel(model, operations, limits, { faults: reader.faults, allowsGaps: true }),
  );
  const { verdict, summary, counterExample } = checked;
  const leftOut = reader.leftOut.map((key) => `The values of ${key} were not recorded.`);
  const explanation = explainVerdict(
    inquiry,
    {
      words: `the history is valid under the model ${model}`,
      verdict:
        verdict === "invalid"
          ? "violated"
          : verdict === "valid" && leftOut.length === 0
            ? "holds"
            : "unknown",
      found: [summary, ...(counterExample?.why ?? checked.notes ?? []), ...leftOut].join(" "),
      proof: (counterExample?.events ?? []).flatMap((ref) => eventAt(eventLog, ref)?.id ?? []),
    },
    { checker: checked.checker },
  );
  if (verdict !== "invalid") return explanation;
  const { list, figure } = explainRefuted(eventLog, checked, operations);
  return { ...explanation, ...(list && { list }), ...(figure && { figure }) };
}

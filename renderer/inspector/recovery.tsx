/** A selected restart has the same account as its row. */
import { useCallback } from "react";
import { questionsAbout } from "../../shared/explain/causes/questions.ts";
import type { Inquiry } from "../../shared/explain/explanation.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { Stages } from "../causes/stages.tsx";
import { useExplanation } from "../causes/use-explanation.ts";

export function Recovery({ start }: { readonly start: RecordedEvent }) {
  const explain = useCallback(
    (inquiry: Inquiry) =>
      questionsAbout(inquiry, start)
        .find(({ kind }) => kind === "recovery")
        ?.explain() ?? null,
    [start],
  );
  const stages = useExplanation(explain, true)?.stages;
  return stages === undefined ? null : <Stages stages={stages} />;
}

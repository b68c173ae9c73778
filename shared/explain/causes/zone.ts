/** Explains the kill or the restart of a zone, with one stage for each of its nodes. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import type { Explanation, Inquiry } from "../explanation.ts";
import { questionsAbout } from "./questions.ts";

/** `parts` are the acts on single nodes that `fault` has announced. Null if none of them has a question. */
export function explainZoneFault(
  inquiry: Inquiry,
  fault: RecordedEvent,
  parts: readonly RecordedEvent[],
): Explanation | null {
  const { act, zone = "?" } = detailOf(fault, "zone-fault");
  const found = parts
    .filter(({ name }) => name === act)
    .flatMap((part) => {
      const question = questionsAbout(inquiry, part).find(
        ({ kind }) => kind === "outage" || kind === "recovery",
      );
      return question === undefined
        ? []
        : { title: fieldOf(part, "node") ?? "A node", ...question.explain() };
    });
  if (found.length === 0) return null;
  const timeOf = ({ events }: Explanation["sentences"][number]): number =>
    inquiry.eventLog.event(events[0] ?? 0)?.at ?? 0;
  // The nodes may share a cause, such as a partition.
  const sentences = new Map(
    found.flatMap((each) => each.sentences).map((each) => [each.events.join() + each.words, each]),
  );
  return {
    question: act === "kill" ? `Who noticed that zone ${zone} was down?` : `How did zone ${zone} recover?`,
    answer: found.map(({ title, answer }) => `${title}: ${answer}`).join(" "),
    stages: found.map(({ title, answer, stages = [] }) => ({
      title,
      text: answer,
      isTrouble: stages.some(({ isTrouble }) => isTrouble),
    })),
    sentences: [...sentences.values()].sort((a, b) => timeOf(a) - timeOf(b)),
  };
}

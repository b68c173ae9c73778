/** What the selection in a sketch means, in words. */
import { compare } from "../../../shared/clock/vector-clock.ts";
import { answerOf, verdictOf } from "../../../shared/pictures/sketch/answer.ts";
import { stampsOf } from "../../../shared/pictures/sketch/clocks.ts";
import { nameOf } from "../../../shared/pictures/sketch/names.ts";
import type { Item, Sketch } from "../../../shared/pictures/sketch/types.ts";
import { listed } from "../../../shared/text/listed.ts";

const namesMax = 4;

const named = (items: readonly Item[] = []) =>
  items.length > namesMax ? `${items.length} events` : listed(items.map(nameOf));

function describeCone(sketch: Sketch, item: Item): string {
  const stamps = stampsOf(sketch);
  const others = [...stamps.keys()].filter((other) => other !== item);
  const groups = Object.groupBy(others, (other) =>
    compare(stamps.get(other)!.vector, stamps.get(item)!.vector),
  );
  const { before, after, concurrent } = groups;
  return `Before ${nameOf(item)}: ${named(before)}. After it: ${named(after)}. Concurrent: ${named(concurrent)}.`;
}

/** Without a selection, the verdict on the cut. Null when there is nothing to say. */
export function describeSelection(sketch: Sketch, [first, second]: readonly Item[]): string | null {
  if (first === undefined) return sketch.cut && verdictOf(sketch, sketch.cut).sentence.replace(/^t/, "T");
  if (second === undefined) return describeCone(sketch, first);
  const topic = { kind: "order", pair: [first, second], claim: null } as const;
  const { sentence, why } = answerOf({ ...sketch, question: { line: 0, text: "", topic, answer: null } })!;
  return why === null ? sentence : `${sentence} ${why}`;
}

/** Generated lists of steps, with long and hostile texts. */
import type { Step, StepList } from "../../../shared/explain/steps/types.ts";
import { createRandom } from "../../../shared/random.ts";

export const hostile = `</script><img src=x id=evil onerror="alert(1)">`;

const words = ["term 4,", "SELECT balance FROM accounts", "[1, 2, 3]", "ok", "W".repeat(70), "a\nb", hostile];
const kinds = ["operation", "message", "message", "statement", "local", "log", "fault"] as const;

/** Each step has one event, whose id is its index. Its text begins with "step-INDEX-". */
export function generateList(seed: number, lanes: readonly string[]): StepList {
  const random = createRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
  const text = () => Array.from({ length: pick([1, 1, 1, 2, 6]) }, () => pick(words)).join(" ");
  const steps: Step[] = [];
  for (let index = 0; index < 40; index++) {
    const kind = pick(kinds);
    const lane = pick(lanes);
    const other: Step | undefined = pick(steps.filter((step) => step.lane !== null && step.lane !== lane));
    const fold = index >= 20 && index < 25 ? "stretch" : index % 9 === 8 ? "unrelated" : undefined;
    steps.push({
      kind,
      events: [index],
      at: index * 3_210,
      lane: kind === "fault" ? null : lane,
      text: `step-${index}- ${text()}`,
      details: [[hostile, text()]],
      ...(kind === "message" &&
        other && { fields: text(), arrow: { from: other.lane!, to: lane, send: other.events[0]! } }),
      ...(kind === "statement" && { answer: text(), transaction: pick(["a", "b"]) }),
      ...(kind === "statement" &&
        other && { arrow: { from: lane, to: other.lane!, ...(index % 2 === 0 && { lost: "answer" }) } }),
      ...(kind === "local" && {
        state: seed % 2 === 0 ? text() : `leader ${index}`,
        effects: [text()],
        notes: [text()],
      }),
      ...(index === 39 && { verdict: "wrong" }),
      ...(fold && { fold }),
    });
  }
  return { rule: hostile, unit: "ms", lanes, steps };
}

/** The argument against one answer: the steps that lead to it, and why it cannot follow them. */
import { precedes } from "../../checks/linearizability/setting.ts";
import type { CounterExample, Operation, Order } from "../../checks/types.ts";
import { capitalised } from "../../text/phrases.ts";
import { type Argument, type Label, type Link, tones } from "./types.ts";
import { clientName, subjectOf, usualName } from "./words.ts";

type Describe = (operation: Operation) => string;

const valueTones = tones.slice(1);
const blockedBadge = "✗";

/** What a reader would try next: another order, or the operations that are not drawn. */
function doubtsAbout({ leftOut }: CounterExample, operations: readonly Operation[]): string[] {
  const hasChoice = operations.some((a, at) => operations.slice(at + 1).some((b) => !precedes(a, b)));
  const others =
    leftOut === 1
      ? "The one operation that is not drawn does"
      : `The ${leftOut} operations that are not drawn do`;
  const sentences = [
    ...(hasChoice ? ["Every other order fails too."] : []),
    ...(leftOut === undefined ? [] : [`${others} not help.`]),
  ];
  return sentences.length === 0 ? [] : [sentences.join(" ")];
}

/** A state has one colour. Where there are more states than colours, only the last ones have one. */
function stateTones({ steps }: Order): (state: string) => Label["tone"] {
  const states = [...new Set(steps.map(({ state }) => state).toReversed())];
  const coloured = states.slice(0, states.length > valueTones.length ? 1 : undefined);
  return (state) => valueTones[coloured.indexOf(state)];
}

export function argueByOrder(example: CounterExample, order: Order, describe: Describe): Argument {
  const { object, start, steps, blocked, others = [] } = order;
  const operations = [...example.operations, ...others].sort((a, b) => a.invoked - b.invoked);
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  const guilty = byId.get(blocked[0]!.operation)!;
  const { reason, alternatives = [] } = example.blame!;
  const toneOf = stateTones(order);
  const stated = (state: string) => (object.startsWith("the ") ? state : `${object} ${state}`);
  const first = byId.get(steps[0]?.operation ?? -1);
  const isStartNeeded = start !== undefined && first?.f !== "write" && first?.f !== "put";
  const possible = steps.map(({ operation, state }, index): Link => ({
    badge: String(index + 1),
    tone: alternatives.includes(operation) ? "danger" : toneOf(state),
    text: describe(byId.get(operation)!),
    note: stated(state),
  }));
  const links: Link[] = [
    ...(isStartNeeded ? [{ text: "at first", note: stated(start) }] : []),
    ...possible,
    { badge: blockedBadge, tone: "danger", text: describe(guilty), note: "cannot be next" },
  ];
  const lastChange = steps.findLastIndex(({ state }, index) => state !== (steps[index - 1]?.state ?? start));
  const since = steps.slice(Math.max(0, lastChange));
  return {
    labels: new Map<number, Omit<Label, "text">>([
      ...blocked.map(({ operation }) => [operation, { badge: blockedBadge }] as const),
      ...steps.map(({ operation }, index) => [operation, possible[index]!] as const),
    ]),
    earlier: since.find(({ operation }) => precedes(byId.get(operation)!, guilty))?.operation,
    chains: [{ heading: "The longest order of these operations that works:", links, isCycle: false }],
    objections: [
      `${subjectOf(guilty)} ${reason === blocked[0]!.reason ? "cannot be next: it " : ""}${reason}.`,
      ...blocked
        .slice(1)
        .map(
          (other) => `${subjectOf(byId.get(other.operation)!)} cannot be next either: it ${other.reason}.`,
        ),
    ],
    notes: doubtsAbout(example, operations),
  };
}

/** Without a blame, the figure has only bars. */
export function argueByBlame(example: CounterExample, describe: Describe): Argument {
  const { operations, anomaly, blame } = example;
  const withId = (id: number | undefined) => operations.find((operation) => operation.id === id);
  const guilty = withId(blame?.operation);
  const against = withId(blame?.against);
  const causes =
    blame?.causes === undefined ? [] : [...blame.causes, blame.operation].map((id) => withId(id)!);
  const label = (operation: Operation): Omit<Label, "text"> => ({
    badge: causes.includes(operation) ? String(causes.indexOf(operation) + 1) : undefined,
    tone: operation === guilty ? "danger" : operation === against ? valueTones[0] : undefined,
  });
  const links = causes.map((operation, index): Link => {
    const how = index === 0 ? "" : causes[index - 1]!.process === operation.process ? "then " : "seen by ";
    return { ...label(operation), text: how + clientName(operation.process), note: describe(operation) };
  });
  const name = anomaly?.name === undefined ? "" : `${capitalised(usualName(anomaly.name))}. `;
  return {
    labels: new Map(operations.map((operation) => [operation.id, label(operation)])),
    earlier: guilty && against && causes.length === 0 && precedes(against, guilty) ? against.id : undefined,
    chains:
      links.length === 0 ? [] : [{ heading: "Each of these leads to the next:", links, isCycle: false }],
    objections: blame === undefined ? [] : [`${name}${subjectOf(guilty!)} ${blame.reason}.`],
    notes: doubtsAbout(example, []),
  };
}

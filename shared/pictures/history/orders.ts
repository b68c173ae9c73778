/** The part of the picture for one guilty answer: the steps that lead to it, and why it cannot follow them. */
import { blockOf, type Panel, placed } from "../drawing/blocks.ts";
import { precedes } from "../../checks/linearizability/setting.ts";
import type { Blame, CounterExample, Operation, Order } from "../../checks/types.ts";
import { capitalised } from "../../text/phrases.ts";
import type { Measure } from "../drawing/shapes.ts";
import { usualName } from "./draw-cycle.ts";
import { type Card, drawOrder } from "./draw-order.ts";
import { fonts, lineAcross, page } from "./page.ts";
import type { Telling } from "./telling.ts";
import { clientName, clipped, subjectOf } from "./words.ts";

type WordsOf = (operation: Operation) => string;

/** Those colours of values that are furthest from the red of the guilty operation come first. */
const tones = ["value-1", "value-3", "value-4", "value-5"];
const mark = "✗";
/** A longer key would push the state out of its card. */
const objectLengthMax = 12;

/** The sentence that the whole picture is about. */
function drawBlame(sentence: string, measure: Measure): Panel {
  const padding = 16;
  const look = { font: fonts.loud, fill: "danger", linesMax: 6 };
  const words = blockOf(sentence, look, page.right - page.left - 2 * padding, measure);
  const height = words.height + 24;
  const box = { left: page.left, top: 0, right: page.right, bottom: height };
  return {
    height,
    shapes: [
      { kind: "box", box, radius: 8, fill: "danger-soft" },
      ...placed(words, [page.left + padding, 12]),
    ],
  };
}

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
function stateTones({ steps }: Order): (state: string) => string | null {
  const states = [...new Set(steps.map(({ state }) => state).toReversed())];
  const coloured = states.slice(0, states.length > tones.length ? 1 : undefined);
  return (state) => tones[coloured.indexOf(state)] ?? null;
}

export function tellOrder(
  example: CounterExample,
  order: Order,
  wordsOf: WordsOf,
  measure: Measure,
): Telling {
  const { object, start, steps, blocked, others = [] } = order;
  const operations = [...example.operations, ...others].sort((a, b) => a.invoked - b.invoked);
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  const guilty = byId.get(blocked[0]!.operation)!;
  const { reason, alternatives = [] } = example.blame!;
  const toneOf = stateTones(order);
  const stated = (state: string) =>
    (object.startsWith("the ") || object.length > objectLengthMax ? "" : `${object} `) + clipped(state, 40);
  const first = byId.get(steps[0]?.operation ?? -1);
  const isStartNeeded = start !== undefined && first?.f !== "write" && first?.f !== "put";
  const cards: Card[] = [
    ...(isStartNeeded ? [{ tone: null, title: "at first", note: stated(start) }] : []),
    ...steps.map(({ operation, state }, at) => ({
      badge: String(at + 1),
      tone: alternatives.includes(operation) ? "danger" : toneOf(state),
      title: wordsOf(byId.get(operation)!),
      note: stated(state),
    })),
    { badge: mark, tone: "danger", title: wordsOf(guilty), note: "cannot be next" },
  ];
  const alsoBlocked = blocked.slice(1).map((other) => {
    const text = `${subjectOf(byId.get(other.operation)!)} cannot be next either: it ${other.reason}.`;
    return lineAcross(text, { font: fonts.quiet, fill: "text" }, measure);
  });
  const stepOf = ({ id }: Operation) => steps.findIndex(({ operation }) => operation === id);
  const changes = steps.filter(({ state }, at) => state !== (steps[at - 1]?.state ?? start));
  const since = changes.length === 0 ? steps : steps.slice(steps.indexOf(changes.at(-1)!));
  return {
    operations,
    badgeOf: (operation) =>
      stepOf(operation) >= 0
        ? String(stepOf(operation) + 1)
        : blocked.some((each) => each.operation === operation.id)
          ? mark
          : undefined,
    toneOf: (operation) => (stepOf(operation) < 0 ? null : toneOf(steps[stepOf(operation)]!.state)),
    earlier: since.map(({ operation }) => byId.get(operation)!).find((each) => precedes(each, guilty)),
    panels: [
      drawOrder("The longest order of these operations that works:", cards, measure),
      drawBlame(
        `${subjectOf(guilty)} ${reason === blocked[0]!.reason ? "cannot be next: it " : ""}${reason}.`,
        measure,
      ),
      ...alsoBlocked,
    ],
    notes: doubtsAbout(example, operations),
  };
}

function causeCards(chain: readonly Operation[], against: number | undefined, wordsOf: WordsOf): Card[] {
  return chain.map((operation, at) => {
    const isLast = at === chain.length - 1;
    const link = chain[at - 1]?.process === operation.process ? "then" : "seen by";
    return {
      badge: String(at + 1),
      tone: isLast ? "danger" : operation.id === against ? tones[0]! : null,
      title: at === 0 ? clientName(operation.process) : `${link} ${clientName(operation.process)}`,
      note: wordsOf(operation),
    };
  });
}

/** Without a blame, only the bars are drawn. */
export function tellBlame(example: CounterExample, wordsOf: WordsOf, measure: Measure): Telling {
  const { operations, anomaly, blame } = example;
  const withId = (id: number | undefined) => operations.find((operation) => operation.id === id);
  const [guilty, against] = [withId(blame?.operation), withId(blame?.against)];
  const chain =
    blame?.causes === undefined ? [] : [...blame.causes, blame.operation].map((id) => withId(id)!);
  const name = anomaly?.name === undefined ? "" : `${capitalised(usualName(anomaly.name))}. `;
  const sentenceOf = ({ reason }: Blame) => `${name}${subjectOf(guilty!)} ${reason}.`;
  const cards = causeCards(chain, against?.id, wordsOf);
  return {
    operations,
    badgeOf: (operation) => (chain.includes(operation) ? String(chain.indexOf(operation) + 1) : undefined),
    toneOf: (operation) => (operation === against ? tones[0]! : null),
    earlier: guilty && against && chain.length === 0 && precedes(against, guilty) ? against : undefined,
    panels: [
      ...(cards.length === 0 ? [] : [drawOrder("Each of these leads to the next:", cards, measure)]),
      ...(blame === undefined ? [] : [drawBlame(sentenceOf(blame), measure)]),
    ],
    notes: doubtsAbout(example, []),
  };
}

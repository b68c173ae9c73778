/** The table beside a diagram, on generated runs: its numbers are those that the nodes recorded. */
import { expect, it } from "vitest";
import type { VectorClock } from "../../../../shared/clock/vector-clock.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { vectorOf } from "../../../../shared/kinds/store/scenario/expectations/application.ts";
import type { VectorRow } from "../../../../shared/pictures/slides/diagram/clock-table.ts";
import { Diagram } from "../../../../shared/pictures/slides/diagram/diagram.ts";
import type { TableScript } from "../../../../shared/pictures/slides/diagram/script.ts";
import { sizeFor } from "../../../../shared/pictures/slides/draw-slide.ts";
import { createRandom } from "../../../../shared/random.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { carriesDataIn } from "../../../../shared/trace/order/data-messages.ts";
import { measure, runOf } from "./decks.ts";

const nodes = ["A", "B", "C"];

const slowLink = { do: { rule: { do: "delay", by: 30, message: "TELL", from: "A" } } };

/** Local events and messages, some of which overtake others. */
function generated(seed: number) {
  const random = createRandom(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
  const steps = Array.from({ length: 14 }, (_, index) => {
    const [node, to, text] = [pick(nodes), pick(nodes), `m${index}`];
    return {
      after: pick([1, 2, 20]),
      do: node === to ? { local: { node, text } } : { tell: { node, to, text } },
    };
  });
  const { eventLog } = runOf(
    JSON.stringify({
      name: "Generated",
      cluster: { nodes },
      steps: [slowLink, ...steps, { after: 500, do: { note: "All has arrived." } }],
    }),
    seed,
  );
  const events = eventLog.all.filter((event) => vectorOf(event) !== null);
  const diagram = (kind: TableScript["kind"], ...of: RecordedEvent[]) =>
    new Diagram(eventLog, {
      from: events[0]!,
      clocks: "vector",
      table: { kind, events: of, names: ["x", "y"] },
    });
  return { eventLog, events, diagram };
}

const numbersOf = ({ entries }: VectorRow): number[] => entries.map(({ text }) => Number(text));
const listed = (clock: VectorClock | null): number[] => nodes.map((node) => clock?.[node] ?? 0);

it.each([2, 3, 4])(
  "a clock is computed from the node's last clock and that of the message (seed %i)",
  (seed) => {
    const { eventLog, events, diagram } = generated(seed);
    expect(events.length).toBeGreaterThan(14);
    for (const [index, event] of events.entries()) {
      const previous = events.slice(0, index).findLast(({ node }) => node === event.node);
      const had = listed(previous ? vectorOf(previous) : null);
      const carried = event.type === "receive" ? listed(vectorOf(eventLog.send(event.message!)!)) : null;
      const merged = carried ? [carried, had.map((entry, place) => Math.max(entry, carried[place]!))] : [];
      const { rows } = diagram("clock", event).table!;
      const clock = listed(vectorOf(event));
      expect(rows.map(numbersOf)).toEqual([had, ...merged, clock, ...(event.type === "send" ? [clock] : [])]);
      expect(rows[1 + merged.length]!.entries.map(({ isDecisive }) => isDecisive)).toEqual(
        nodes.map((node) => node === event.node),
      );
    }
  },
);

it.each([2, 3])("a comparison says what the messages say (seed %i)", (seed) => {
  const { eventLog, events, diagram } = generated(seed);
  const causality = new Causality(eventLog, carriesDataIn(eventLog));
  const words = {
    before: "happened before",
    after: "happened after",
    same: "the same event",
    concurrent: "concurrent",
  };
  const b = events[events.length >> 1]!;
  const verdicts = events.map((a) => {
    const { rows, signs, verdict } = diagram("compare", a, b).table!;
    const [first, second] = [listed(vectorOf(a)), listed(vectorOf(b))];
    expect(rows.map(numbersOf)).toEqual([first, second]);
    expect(signs).toEqual(
      first.map((entry, place) => (entry < second[place]! ? "<" : entry > second[place]! ? ">" : "=")),
    );
    expect(verdict).toBe(words[causality.relation(a.id, b.id)]);
    return verdict;
  });
  expect(new Set(verdicts).size).toBe(4);
});

it("a question gives its clock away neither in the table nor at its mark", () => {
  const { events, diagram } = generated(2);
  const event = events.findLast(({ type }) => type === "receive")!;
  const answer = `⟨${listed(vectorOf(event)).join(",")}⟩`;
  const count = (kind: TableScript["kind"]) =>
    diagram(kind, event)
      .draw({ width: 4_000, height: 900, measure }, null)
      .layers.flat()
      .filter((shape) => shape.kind === "text" && shape.text.replaceAll(/\s/g, "") === answer).length;
  expect([count("clock"), count("question")]).toEqual([2, 0]);
});

it("the table stands beside the lanes, and below them on an upright slide", () => {
  const { events, diagram } = generated(2);
  const [wide, upright] = [false, true].map((isUpright) => {
    const size = isUpright ? sizeFor(9, 16) : sizeFor(4, 3);
    const shapes = diagram("clock", events[0]!)
      .draw({ ...size, measure, isUpright }, null)
      .layers.flat();
    const [x, y] = shapes.flatMap((shape) =>
      shape.kind === "text" && shape.text.endsWith(" had") ? [shape.at] : [],
    )[0]!;
    const marks = shapes.flatMap((shape) => (shape.kind === "circle" ? [shape.centre] : []));
    return { isRight: marks.every((mark) => mark[0] < x), isBelow: marks.every((mark) => mark[1] < y) };
  });
  expect([wide, upright]).toEqual([
    { isRight: true, isBelow: false },
    { isRight: false, isBelow: true },
  ]);
});

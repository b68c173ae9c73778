/** The part of the picture for transactions that no order explains: their cycle, or one for each order of the writes. */
import { stacked } from "../drawing/blocks.ts";
import { suspectsOf } from "../../checks/suspects.ts";
import { named } from "../../checks/transactions/transaction.ts";
import type { CounterExample, Dependency } from "../../checks/types.ts";
import { capitalised, plural } from "../../text/phrases.ts";
import type { Measure } from "../drawing/shapes.ts";
import { type Cast, drawCycle, edgesMax, usualName } from "./draw-cycle.ts";
import { fonts, lineAcross } from "./page.ts";
import type { Telling } from "./telling.ts";

const casesMax = 3;

/** The cycle from the dependency on that the blame speaks of. */
function fromBlame(cycle: readonly Dependency[], { blame }: CounterExample): readonly Dependency[] {
  const at = cycle.findIndex(
    ({ from, to, why }) =>
      why !== "time" &&
      why !== "session" &&
      (why === "missed"
        ? from === blame?.operation && to === blame.against
        : to === blame?.operation && from === blame.against),
  );
  return at < 0 ? cycle : [...cycle.slice(at), ...cycle.slice(0, at)];
}

export function tellCycles(example: CounterExample, checker: string, measure: Measure): Telling {
  const { anomaly, cases, blame } = example;
  const cycle = fromBlame(anomaly?.cycle ?? [], example);
  const shown = cases?.first.slice(0, casesMax) ?? [];
  const members = new Set(cycle.slice(0, edgesMax).map(({ from }) => from));
  const operations = example.operations.filter(
    ({ id }) => example.operations.length <= edgesMax || members.has(id),
  );
  // A case may have a transaction that the proof leaves out.
  const ids = [
    ...new Set([
      ...operations.map(({ id }) => id),
      ...shown.flatMap((each) => each.cycle.map(({ from }) => from)),
    ]),
  ];
  const cast: Cast = {
    nameOf: (id) => `T${ids.indexOf(id) + 1}`,
    isOfLists: checker.endsWith("list-append"),
    suspects: new Set(suspectsOf(example).map(({ id }) => id)),
  };
  const heading = (text: string) => lineAcross(text, { font: fonts.loud, fill: "danger" }, measure);
  const renamed = (text: string) =>
    operations.reduce(
      (now, operation) => now.replaceAll(named({ operation }), cast.nameOf(operation.id)),
      text,
    );
  const rings = shown.map(({ condition, name, cycle: own }) => {
    const title = lineAcross(
      `If ${condition}: ${usualName(name, own)}`,
      { font: fonts.strong, fill: "text" },
      measure,
    );
    return stacked([title, drawCycle(own, cast, measure)], 12);
  });
  const more = (cases?.count ?? 0) - shown.length;
  return {
    operations,
    badgeOf: ({ id }) => cast.nameOf(id),
    toneOf: () => null,
    earlier: operations.find(({ id }) =>
      cycle.some(({ from, to, key }) => key === undefined && from === id && to === blame?.operation),
    ),
    panels:
      cases === undefined
        ? [
            heading(`${capitalised(usualName(anomaly!.name!, cycle))}: no order fits`),
            drawCycle(cycle, cast, measure),
          ]
        : [heading("Every order of the writes makes a cycle"), ...rings],
    notes: [
      ...new Set(
        cycle.slice(0, edgesMax).flatMap(({ basis }) => (basis === undefined ? [] : renamed(basis))),
      ),
      ...(more > 0
        ? [`${plural(more, "more case")} like these ${more === 1 ? "is" : "are"} not drawn.`]
        : []),
    ],
  };
}

/** The argument for transactions that no order explains: their cycle, or one for each order of the writes. */
import { keyName } from "../../checks/describe.ts";
import { suspectsOf } from "../../checks/suspects.ts";
import { named } from "../../checks/transactions/transaction.ts";
import type { CounterExample, Dependency } from "../../checks/types.ts";
import { capitalised, plural } from "../../text/phrases.ts";
import { describeValue } from "../steps/words.ts";
import type { Argument, Chain } from "./types.ts";
import { usualName } from "./words.ts";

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

function describeDependency(
  { why, key = "", value = null }: Dependency,
  first: string,
  second: string,
  checker: string,
): string {
  const write = checker.endsWith("list-append")
    ? `append of ${describeValue(value)} to ${keyName(key)}`
    : `write of ${describeValue(value)} to ${keyName(key)}`;
  switch (why) {
    case "read":
      return `${second} saw ${first}'s ${write}`;
    case "missed":
      return `${first} did not see ${second}'s ${write}`;
    case "overwrote":
      return `${second}'s ${write} came after ${first}'s`;
    case "time":
      return `${first} returned before ${second} began`;
    case "session":
      return `one client made ${first}, and then ${second}`;
  }
}

export function argueByCycles(example: CounterExample, checker: string): Argument {
  const { operations, anomaly, cases, blame } = example;
  const cycle = fromBlame(anomaly?.cycle ?? [], example);
  // A case may have a transaction that the proof leaves out.
  const members = [...cycle, ...(cases?.first.flatMap((each) => each.cycle) ?? [])].map(({ from }) => from);
  const ids = new Set([...operations.map(({ id }) => id), ...members]);
  const labels = new Map([...ids].map((id, index) => [id, { badge: `T${index + 1}` }]));
  const name = (id: number) => labels.get(id)!.badge;
  const suspects = new Set(suspectsOf(example).map(({ id }) => id));
  const chain = (heading: string, edges: readonly Dependency[]): Chain => ({
    heading,
    isCycle: true,
    links: edges.map((edge) => ({
      badge: name(edge.from),
      tone: suspects.has(edge.from) ? "danger" : undefined,
      text: `${name(edge.from)} before ${name(edge.to)}:`,
      note: describeDependency(edge, name(edge.from), name(edge.to), checker),
    })),
  });
  const renamed = (text: string) =>
    operations.reduce((now, operation) => now.replaceAll(named({ operation }), name(operation.id)), text);
  const more = cases === undefined ? 0 : cases.count - cases.first.length;
  return {
    labels,
    earlier: cycle.find(({ to, key }) => key === undefined && to === blame?.operation)?.from,
    chains:
      cases === undefined
        ? [chain(`${capitalised(usualName(anomaly!.name!, cycle))}: no order fits`, cycle)]
        : cases.first.map((each) =>
            chain(`If ${each.condition}: ${usualName(each.name, each.cycle)}`, each.cycle),
          ),
    objections: cases === undefined ? [] : ["Every order of the writes makes a cycle."],
    notes: [
      ...new Set(cycle.flatMap(({ basis }) => (basis === undefined ? [] : renamed(basis)))),
      ...(more > 0
        ? [`${plural(more, "more case")} like these ${more === 1 ? "is" : "are"} not drawn.`]
        : []),
    ],
  };
}

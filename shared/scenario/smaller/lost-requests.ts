/**
 * Reductions that lose the answer to one kind of request. A check may cite other operations than the one that went
 * wrong, such as the submission of a job that a repeated pop has dropped. So these follow the lost answers, not the proof.
 */
import { label } from "../../text/settings/terms.ts";
import { type Seen, withNeeded } from "./operations.ts";
import { distance, type Reduction } from "./reduction.ts";
import { type Searched, steadied } from "./steady.ts";

/** Each kind costs up to two runs of the budget. */
const kindsMax = 4;

export interface SingleLosses {
  /** These lose the first answer to any write, so they still hit when a fix sends another request. */
  readonly unnamed: readonly Reduction[];
  /** These name the request with `after`. */
  readonly named: readonly Reduction[];
}

/** A request of an unknown protocol has no name, and `after` has no way to quote a bar. */
const canBeNamed = (request: string | null): request is string =>
  request !== null && !request.includes("|") && label.safeParse(request).success;

/** What the operation may work on: the first earlier write of each other type, unless its key differs. */
function preparationsOf({ operation: { f, key }, from }: Seen, load: readonly Seen[]): Seen[] {
  const earlier = load.filter(
    ({ operation, isWrite, to }) =>
      isWrite && to <= from && operation.f !== f && (key === undefined || (operation.key ?? key) === key),
  );
  return [...Map.groupBy(earlier, ({ operation }) => operation.f).values()].map(([first]) => first!);
}

/** The operations of the commonest type. The others were probably just in flight at the same time. */
const commonest = (all: readonly Seen[]): Seen[] =>
  [...Map.groupBy(all, ({ operation }) => operation.f).values()].toSorted((a, b) => b.length - a.length)[0]!;

/** None once the loss is certain. Each has one fault, one operation that lost an answer, and its preparations. */
export function singleLosses(searched: Searched, best: Reduction, load: readonly Seen[]): SingleLosses {
  const losses = best.faults.filter((index) => searched.faults[index]!.random === "answers");
  const requests = new Set(best.losesFirstTo ? [] : load.flatMap(({ lostRequests = [] }) => lostRequests));
  const tries = [...requests].slice(0, kindsMax).flatMap((request) => {
    const senders = commonest(load.filter(({ lostRequests }) => lostRequests?.includes(request)));
    const sender = senders.find((each) => preparationsOf(each, load).length > 0) ?? senders[0]!;
    const fault = losses.find((index) => distance(searched.faults[index]!, sender) === 0);
    if (fault === undefined) return [];
    const part = withNeeded([...preparationsOf(sender, load), sender], load);
    const single: Reduction = { ...best, faults: [fault], losesFirstTo: "nodes" };
    return { request, reduction: steadied(searched, single, part, "in-turn") };
  });
  return {
    unnamed: tries.map(({ reduction }) => reduction),
    named: tries.flatMap(({ request, reduction }) =>
      canBeNamed(request) ? { ...reduction, losesAfter: request } : [],
    ),
  };
}

/**
 * Narrows the faults of a minimised run: a fault on all links to one link, and faults that lose or repeat messages to
 * rules for just the messages that the failure needs.
 *
 * A rule does only what the run has done already, so the result stays within the algorithm's assumptions.
 *
 * Delays stay faults of links, because a rule for each late message would be a longer story.
 */
import type { MessageRule } from "../../../faults/network.ts";
import type { Trials } from "../../../scenario/dialect.ts";
import type { Plan, Scenario } from "../../../scenario/schema.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";

type FaultOfPlan = Plan["faults"][number];

/** A message that was lost or repeated. */
interface Touched {
  readonly what: "drop" | "duplicate";
  readonly send: RecordedEvent;
}

/** With more messages than this, the fault says more than a list of them would. */
const touchedMax = 200;
const ofMessages = new Set(["link", "partition", "isolate", "cut", "flap"]);

const faultsOf = ({ planned }: Scenario): readonly FaultOfPlan[] => planned?.faults ?? [];

const withFaults = (scenario: Scenario, faults: readonly FaultOfPlan[]): Scenario => ({
  ...scenario,
  planned: { ...scenario.planned!, faults: faults.toSorted((a, b) => a.at - b.at) },
});

/** Returns the first narrower scenario that is accepted, or else the given one. */
export function narrowed(scenario: Scenario, trials: Trials): Scenario {
  const faults = faultsOf(scenario);
  const single = faults.filter((fault) => ofMessages.has(fault.do.name));
  if (single.length === 0) return scenario;
  // Traitors stay, because no message can stand for them.
  const all = faults.filter((fault) => fault.do.name !== "betray");
  for (const group of [...(all.length > 1 ? [all] : []), ...single.map((fault) => [fault])]) {
    const candidate = withRules(scenario, group, trials);
    if (candidate !== null && trials.accepts(candidate)) return candidate;
  }
  const candidates = faults.flatMap((fault, index) =>
    onFewerLinks(fault, scenario).map((narrow) => withFaults(scenario, faults.with(index, narrow))),
  );
  return candidates.find(trials.accepts) ?? scenario;
}

/** The fault on the links from one node or to one node, and then on one link. */
function onFewerLinks({ at, do: action }: FaultOfPlan, { cluster: { nodes } }: Scenario): FaultOfPlan[] {
  if (action.name !== "link") return [];
  const { value } = action;
  const ends = (["from", "to"] as const).filter((end) => value[end] === undefined);
  return ends.flatMap((end) =>
    nodes.map((node) => ({ at, do: { name: "link", value: { ...value, [end]: node } } })),
  );
}

/** The scenario with rules in place of these faults. Null when it does not fail, or is not simpler. */
function withRules(scenario: Scenario, group: readonly FaultOfPlan[], trials: Trials): Scenario | null {
  const note: FaultOfPlan = { at: 0, do: { name: "note", value: "The plan begins." } };
  const events = trials.eventsOf(withFaults(scenario, [note, ...faultsOf(scenario)]));
  const origin = events.find((event) => detailOf(event, "note").text === note.do.value)?.at ?? Infinity;
  const touched = touchedIn(events).filter(({ send }) => send.at >= origin);
  if (touched.length === 0 || touched.length > touchedMax) return null;
  const at = Math.max(0, Math.min(group[0]!.at, Math.floor(touched[0]!.send.at - origin) - 1));
  const sends = events.filter((event) => isOnLink(event) && event.at >= origin + at);
  const others = faultsOf(scenario).filter((fault) => !group.includes(fault));
  const rebuild = (rules: readonly MessageRule[]) =>
    withFaults(scenario, [
      ...others,
      ...rules.map((value): FaultOfPlan => ({ at, do: { name: "rule", value } })),
    ]);
  const fails = (some: readonly Touched[]) =>
    trials.fails(rebuild(some.map((each) => ruleFor([each], sends)!)));
  // A rule draws other random numbers than the fault did. So one of them may fail where all together do not.
  const needed = fails(touched)
    ? trials.fewest(touched, fails)
    : [touched.find((each) => fails([each])) ?? []].flat();
  const rules = fewRules(needed, sends);
  if (needed.length > 0 && (rules.length < group.length || needed.length <= group.length))
    return rebuild(rules);
  return null;
}

const isOnLink = ({ type, node, peer }: RecordedEvent): boolean => type === "send" && peer !== node;

/** In the order of sending. A message to a crashed node counts only where the links lose messages too. */
function touchedIn(events: readonly RecordedEvent[]): Touched[] {
  const isLossy = events.some(
    (event) => event.type === "lost" && detailOf(event, "lost").reason !== "unreachable",
  );
  const ends = Map.groupBy(events, ({ message }) => message);
  return events.filter(isOnLink).flatMap((send): Touched | [] => {
    const count = (type: string) => ends.get(send.message)!.filter((end) => end.type === type).length;
    if (count("receive") > 1) return { what: "duplicate", send };
    return isLossy && count("receive") === 0 && count("lost") > 0 ? { what: "drop", send } : [];
  });
}

/** One rule for each sender where that is possible, or else for each link, or else for each message. */
function fewRules(touched: readonly Touched[], sends: readonly RecordedEvent[]): MessageRule[] {
  const by = (some: readonly Touched[], keyOf: (each: Touched) => unknown) => [
    ...Map.groupBy(some, keyOf).values(),
  ];
  return by(touched, ({ what, send }) => `${what} ${send.node}`).flatMap(
    (ofSender) =>
      ruleFor(ofSender, sends) ??
      by(ofSender, ({ send }) => send.peer).flatMap(
        (ofLink) => ruleFor(ofLink, sends) ?? ofLink.map((each) => ruleFor([each], sends)!),
      ),
  );
}

/** The rule that acts on just these messages of one sender. Null when others that it would match lie between them. */
function ruleFor(touched: readonly Touched[], sends: readonly RecordedEvent[]): MessageRule | null {
  const { what, send: first } = touched[0]!;
  const isCommon = (field: "name" | "peer") => touched.every(({ send }) => send[field] === first[field]);
  // A rule names a message in capitals, and an algorithm need not.
  const message = isCommon("name") && /^[A-Z0-9_]+$/.test(first.name) ? first.name : undefined;
  const to = isCommon("peer") ? first.peer : undefined;
  const matching = sends.filter(
    ({ node, name, peer }) => node === first.node && name === (message ?? name) && peer === (to ?? peer),
  );
  const [start, times] = [matching.indexOf(first), touched.length];
  if (matching[start + times - 1] !== touched.at(-1)!.send) return null;
  return {
    do: what,
    ...(message && { message }),
    from: first.node,
    ...(to && { to }),
    nth: start + 1,
    ...(times > 1 && { times }),
  };
}

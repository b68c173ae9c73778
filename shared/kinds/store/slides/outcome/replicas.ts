/** Facts about the copies of keys that are not strong: who repairs them, and what they are in the end. */
import { siblingsText, valuesText } from "../../../../pictures/slides/what-if/client-facts.ts";
import {
  byPredicate,
  type Fact,
  firstOf,
  localsOf,
  type SettledRun,
  type Statement,
  stating,
  withVerb,
} from "../../../../pictures/slides/what-if/facts.ts";
import { triggerOf } from "../../../../pictures/slides/what-if/coping.ts";
import type { QuorumSize } from "../../../../pictures/slides/what-if/quorums.ts";
import { listed } from "../../../../text/listed.ts";
import { plural } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { detailOf, fieldOf } from "../../../../trace/typed.ts";
import type { Replica } from "../../replica/replica.ts";
import { isStrong } from "../../scenario/strong.ts";

export const quorumSize: QuorumSize = ({ scenario, eventLog }, request) => {
  if (isStrong(request, scenario.cluster)) return null;
  const name = request.op === "get" ? "r" : "w";
  const size =
    request.quorum?.[name] ?? eventLog.lab.find((event) => event.name === "cluster")?.detail?.[name];
  return typeof size === "number" ? size : null;
};

/** Says why a read is empty, if each node that stored its key has since lost what it had not flushed. */
export function withLostCopies(run: SettledRun, fact: Fact): Fact {
  const reply = fact.events?.at(-1);
  if (reply === undefined || !fact.sentence.endsWith(`returns ${valuesText([])}.`)) return fact;
  const copies = localsOf(run, "stored").filter(({ key, id }) => key === reply.key && id < reply.id);
  const isWiped = ({ node, id }: RecordedEvent) =>
    run.eventLog.lab.some(
      (act) => detailOf(act, "disk").node === node && detailOf(act, "disk").tear === true,
    ) &&
    localsOf(run, "start").some(
      (start) =>
        start.node === node && start.id > id && start.id < reply.id && detailOf(start, "start").keys === 0,
    );
  if (copies.length === 0 || !copies.every(isWiped)) return fact;
  const late = localsOf(run, "stored").find(
    ({ request, id }) => request === copies[0]!.request && id > reply.id,
  );
  const wiped =
    late === undefined
      ? "all copies"
      : `the copies at ${listed(copies.map(({ node }) => node).sort())}, and ${late.node} gets its copy only later`;
  return { ...fact, sentence: fact.sentence.replace(/\.$/, `: the power cut wipes ${wiped}.`) };
}

/** True for the end of a comparison that a step has asked for. The periodic ones never stop. */
export const isAskedFor = (event: RecordedEvent): boolean =>
  detailOf(event, "exchange-ended").exchange?.startsWith("compare-") === true;

/** The keys in the repairs that a node has sent before the `end` of its exchange. */
function keysSentBefore({ eventLog }: SettledRun, end: RecordedEvent): Set<string> {
  const repairs = eventLog
    .lane(end.node)
    .filter(({ type, name, id }) => type === "send" && name === "REPAIR" && id < end.id)
    .filter((send) => fieldOf(send, "exchange") === fieldOf(end, "exchange"));
  return new Set(repairs.flatMap((send) => detailOf(send, "REPAIR").keys ?? []));
}

const comparisonFacts = (run: SettledRun): Fact[] =>
  localsOf(run, "exchange-ended")
    .filter(isAskedFor)
    .map((event) => {
      const { exchange, peer, outcome, keys = [] } = detailOf(event, "exchange-ended");
      const pair = `${event.node} and ${peer}`;
      const otherwise = `${pair} never finish an exchange that would find and repair a difference.`;
      const count = outcome === "given up" ? keysSentBefore(run, event).size : keys.length;
      const found = count === 0 ? "no difference" : `that ${plural(count, "key differs", "keys differ")}`;
      const result = `${pair} compare hashes, and find ${found}.`;
      const sentence =
        outcome !== "given up"
          ? result
          : count > 0
            ? `${result} ${event.node} sends a repair, but gives up waiting for an answer.`
            : `${event.node} gives up its exchange with ${peer}, because an answer does not come in time.`;
      return { topic: exchange!, sentence, otherwise, events: [event] };
    });

const hintFacts = (run: SettledRun): Fact[] =>
  [...Map.groupBy(localsOf(run, "hint-kept"), (event) => detailOf(event, "hint-kept").target)].map(
    ([target, events]) => {
      const delivered = localsOf(run, "hints-delivered").filter(
        (event) => detailOf(event, "hints-delivered").target === target,
      );
      const { node } = delivered[0] ?? events[0]!;
      const arrives = run.eventLog.all.some(
        (event) => event.type === "receive" && event.name === "HINTS" && event.node === target,
      );
      const keepers = [...new Set(events.map((event) => event.node))].sort();
      const keeping = withVerb(keepers, "keeps", "each keep");
      const who = keepers.length > 1 ? `${node} ` : "";
      const allDeliver =
        keepers.length > 1 && keepers.every((each) => delivered.some((event) => event.node === each));
      const end = arrives
        ? `and ${allDeliver ? "hand" : `${who}hands`} it over`
        : run.up.includes(node)
          ? `and ${who}still waits to hand it over`
          : `but ${who}crashes before it hands it over`;
      return {
        topic: `hint for ${target}`,
        sentence: `${keeping} a hint for ${target}, ${end}.`,
        otherwise: `Nobody keeps a hint for ${target}.`,
        role: "untold",
        events: [...events, ...delivered],
      };
    },
  );

const readRepairFacts = (run: SettledRun): Fact[] => {
  const repairs = run.eventLog.all.filter(
    ({ type, name, op }) => type === "receive" && name === "REPLICATE" && op === "get",
  );
  return [...Map.groupBy(repairs, ({ node }) => node)].map(([node, [first]]) => ({
    topic: `repair of ${node}`,
    sentence: `${first!.peer} repairs ${node} after a read.`,
    role: "untold",
    otherwise: `No read repairs ${node}.`,
    events: localsOf(run, "stored").filter(
      (event) => event.node === node && event.request === first!.request,
    ),
  }));
};

const handoverFacts = (run: SettledRun): Fact[] =>
  [...Map.groupBy(localsOf(run, "handover"), ({ node }) => node)].map(([node, events]) => {
    const details = events.map((event) => detailOf(event, "handover"));
    const keys = new Set(details.flatMap((detail) => detail.keys ?? []));
    const givers = [...new Set(details.map(({ from }) => from!))].sort();
    return {
      topic: `handover to ${node}`,
      sentence: `${node} gets ${plural(keys.size, "key")} from ${listed(givers)}.`,
      otherwise: `${node} gets no keys from other nodes.`,
      events,
    };
  });

export const repairFacts = (run: SettledRun): Fact[] =>
  [hintFacts, readRepairFacts, comparisonFacts, handoverFacts].flatMap((factsOf) => factsOf(run));

/** When a value loses under last write wins. */
function lossOf(run: SettledRun, key: string): Statement[] {
  const loss = localsOf(run, "discarded").find((event) => event.key === key);
  const { value } = detailOf(loss, "discarded");
  if (loss === undefined || value === undefined) return [];
  const meeting =
    triggerOf(run, loss)?.op === "get" ? "A read brings the two values together" : "The two values meet";
  return stating(
    `${meeting}, and ${loss.node} discards ${valuesText([value])}, whose timestamp is lower.`,
    loss,
  );
}

/** If one of the values that stay comes only from writes without a quorum. */
function keptWithoutQuorum({ record }: SettledRun, key: string, values: readonly string[]): Statement[] {
  const kept = values.find((value) => {
    const writes = record.calls.filter(
      ({ call: { request } }) => request.kind === "data" && request.key === key && request.value === value,
    );
    return (
      writes.length > 0 &&
      writes.every(({ answer }) => answer?.ok === false && answer.code === "quorum_not_met")
    );
  });
  return kept === undefined
    ? []
    : stating(`The write of ${valuesText([kept])} has no quorum, but is not undone.`);
}

/** For the keys that the lesson writes one by one. */
export function copyFacts(run: SettledRun): Fact[] {
  const { steps, cluster } = run.scenario;
  const keys = new Set(
    steps
      .flatMap((step) => step.do)
      .flatMap(({ name, value }) => (name === "put" && !isStrong(value, cluster) ? value.key : [])),
  );
  if (run.up.length === 0) return [];
  return [...keys].map((key) => {
    const valuesAt = (node: string) => {
      const view = run.record.final.find((each) => each.node === node) as Partial<
        ReturnType<Replica["view"]>
      >;
      const versions = view.keys?.find(([name]) => name === key)?.[1].versions ?? [];
      return versions.flatMap(({ value }) => value ?? []);
    };
    const copies = byPredicate(run.up, (node) => `holds ${valuesText(valuesAt(node))}`);
    const events = [...localsOf(run, "stored"), ...localsOf(run, "discarded")].filter(
      (event) => event.key === key,
    );
    return {
      topic: `copies of ${key}`,
      sentence: `In the end, ${copies}${keys.size > 1 ? ` for ${key}` : ""}.`,
      subjects: events,
      events: run.up.flatMap(
        (node) => events.findLast((event) => event.node === node && event.id > run.start.id) ?? [],
      ),
      reasons: () =>
        run.up.some((node) => valuesAt(node).length === 2)
          ? stating(siblingsText)
          : firstOf(lossOf(run, key), keptWithoutQuorum(run, key, run.up.flatMap(valuesAt))),
      isOfEnd: true,
    };
  });
}

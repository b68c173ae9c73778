/** Reads copies, hints, repairs, handovers and comparisons from the nodes' own state and from their messages. */
import type { Hint } from "../../../../shared/kinds/store/replication/types.ts";
import { dotsIn, lastProcessOf, type NodeStep, receivedIn, sentIn, stepsIn } from "../node-steps.ts";
import { copiesAt, field } from "../results.ts";
import { checkedBy, type Compared, inBothRuns, isUp, nodesUpInBoth, type Run, sorted } from "./reader.ts";

function strongCopiesAt({ record }: Run, node: string): Map<string, string[]> {
  const groups = lastProcessOf(record, node)?.strong.groups ?? [];
  const rows = groups.flatMap(({ machine }) => [...machine.tables.rows("strong", "keys")]);
  return new Map(rows.map(({ key, row }) => [key, [(row as { value: string }).value]]));
}

/** Followers lag in a lesson that has stopped its timers, so its strong keys have no rows. */
const hasTimers = ({ runs }: Compared): boolean =>
  runs.scenario.cluster.replication?.raft?.electionTimeout === undefined;

export const copies = checkedBy({
  subjects: (compared) =>
    nodesUpInBoth(compared).flatMap(({ node }) =>
      inBothRuns(compared, (run) => [
        ...copiesAt(run.record, node!).keys(),
        ...(hasTimers(compared) ? strongCopiesAt(run, node!).keys() : []),
      ]).map((key) => ({ node, key })),
    ),
  read: (run, { node, key }) => ({
    value: copiesAt(run.record, node!).get(key!) ?? strongCopiesAt(run, node!).get(key!) ?? [],
  }),
});

/** The hints of a key for one owner, each from the step that stores it to the one that drops it. */
function hintsFor({ record }: Run, target: string, key: string) {
  const all: { holder: string; state: Hint["state"]; isHandedOff: boolean }[] = [];
  const kept = new Map<string, (typeof all)[number]>();
  for (const step of stepsIn(record)) {
    const arrival = step.node === target ? receivedIn(step, "HINTS") : undefined;
    const sent = arrival && kept.get(arrival.from);
    const item = arrival?.body.items.find(([name]) => name === key);
    if (sent && dotsIn(item?.[1]) === dotsIn(sent.state) && step.changedKeys.includes(key))
      sent.isHandedOff = true;
    const before = kept.get(step.node);
    const state = step.hints.find((hint) => hint.target === target && hint.key === key)?.state;
    if (state === undefined) {
      if (before && receivedIn(step, "HINTS_ACK")?.from === target) before.isHandedOff = true;
      kept.delete(step.node);
    } else if (before === undefined) {
      all.push({ holder: step.node, state, isHandedOff: false });
      kept.set(step.node, all.at(-1)!);
    } else if (dotsIn(before.state) !== dotsIn(state)) Object.assign(before, { state, isHandedOff: false });
  }
  return all
    .sort((a, b) => a.holder.localeCompare(b.holder, "en", { numeric: true }))
    .map(({ state, ...hint }) => ({
      ...hint,
      values: state.versions.flatMap(({ value }) => value ?? []).sort(),
    }));
}

export const hints = checkedBy({
  subjects: (compared) =>
    inBothRuns(compared, ({ record }) => stepsIn(record).flatMap((step) => step.hints)).map(
      ({ target, key }) => ({
        node: target,
        key,
      }),
    ),
  read: (run, { node, key }) => ({ value: hintsFor(run, node!, key!) }),
});

/** The keys that a step has changed, and for which the node's log names this operation. */
const changedBy = ({ output, changedKeys }: NodeStep, op: string): string[] =>
  output.mutations.flatMap(({ key, from }) => (from?.op === op && changedKeys.includes(key) ? key : []));

/** A node also logs a repair when it renames a write, or takes its old data back. Only read repair serves a client. */
const repairedIn = (step: NodeStep): string[] =>
  step.output.events.some(({ request }) => request !== undefined) ? changedBy(step, "repair") : [];

export const readRepairs = checkedBy({
  subjects: (compared) =>
    inBothRuns(compared, ({ record }) => stepsIn(record).flatMap(repairedIn)).map((key) => ({ key })),
  read: ({ record }, { key }) => ({
    value: sorted(stepsIn(record).flatMap((step) => (repairedIn(step).includes(key!) ? step.node : []))),
  }),
});

const takeovers = ({ record }: Run): NodeStep[] =>
  stepsIn(record).filter((step) => receivedIn(step, "HANDOVER") && step.changedKeys.length > 0);

export const handovers = checkedBy({
  subjects: (compared) => inBothRuns(compared, takeovers).map(({ node }) => ({ node })),
  read(run, { node }) {
    const steps = takeovers(run).filter((step) => step.node === node);
    return {
      value: sorted(steps.flatMap(({ changedKeys }) => changedKeys)),
      quorum: sorted(steps.map((step) => receivedIn(step, "HANDOVER")!.from)),
    };
  },
});

const comparisonsIn = ({ record }: Run): string[] =>
  stepsIn(record).flatMap(({ input }) =>
    input.kind === "command" && input.command.kind === "compare" ? input.command.exchange : [],
  );

/** The keys of a comparison are those that its messages REPAIR carry. No message tells that it has ended. */
export const exchanges = checkedBy({
  subjects: (compared) => inBothRuns(compared, comparisonsIn).map((key) => ({ key })),
  read({ record }, { key }) {
    const end = record.events.find(
      (event) => event.name === "exchange-ended" && field(event, "exchange") === key,
    );
    if (end === undefined || field(end, "outcome") === "given up") return { value: null };
    const repairs = stepsIn(record).flatMap((step) => sentIn(step, "REPAIR"));
    return {
      value: sorted(
        repairs.flatMap(({ exchange, items }) => (exchange === key ? items.map(([name]) => name) : [])),
      ),
    };
  },
});

/** Without eventual keys, a bootstrap holds nothing up, and needs no row. */
export const bootstraps = checkedBy({
  subjects: (compared) =>
    stepsIn(compared.runs.left.record).some(({ changedKeys }) => changedKeys.length > 0)
      ? nodesUpInBoth(compared)
      : [],
  read(run, { node }) {
    const own = lastProcessOf(run.record, node!)?.topology.moves.find(({ about }) => about === node);
    return { value: (own?.waitingFor ?? []).filter((other) => !isUp(run, other)) };
  },
});

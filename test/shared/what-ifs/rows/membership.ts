/**
 * Reads who is down, and what the nodes believe, from their own lists of members.
 * Gossip never settles, so beliefs are read where the slides end.
 */
import { membershipWith } from "../../../../shared/kinds/store/membership/settings.ts";
import { type NodeStep, stepsIn } from "../node-steps.ts";
import { changesIn, crashedIn, field, startOf } from "../results.ts";
import { checkedBy, type Compared, isUp, type Run, sides, type Subject } from "./reader.ts";

export const down = checkedBy({
  subjects: () => [{}],
  read: (run, _, { runs }) => ({
    value: run.record.nodes.filter((node) => !isUp(run, node) && !crashedIn(runs).includes(node)),
  }),
});

interface Turn {
  readonly step: NodeStep;
  readonly status: string;
  readonly isShown: boolean;
}

/** Each change of any node's belief about one member. */
function turnsAbout({ record, eventLog }: Run, about: string, { runs }: Compared): Turn[] {
  const start = startOf(runs.scenario, record);
  return stepsIn(record)
    .filter(({ at }) => at <= eventLog.last)
    .flatMap((step) =>
      step.changedMembers
        .filter(([member]) => member === about)
        .map(([, status]) => ({ step, status, isShown: step.at >= start.at })),
    );
}

/** A node that restarts and hears the same again has not changed its mind. */
const turnsAt = (run: Run, { node, key }: Subject, compared: Compared): Turn[] =>
  turnsAbout(run, key!, compared)
    .filter(({ step }) => step.node === node)
    .filter(({ status }, index, all) => status !== all[index - 1]?.status);

const watchedPairs = ({ runs }: Compared): Subject[] =>
  runs.scenario.expect.flatMap((each) =>
    "same-view" in each ? { node: each["same-view"].node, key: each["same-view"].about } : [],
  );

const pairOf = ({ nodes }: { readonly nodes?: readonly string[] }): Subject[] => [
  { node: nodes![0], key: nodes![1] },
];

export const verdicts = checkedBy({
  subjects: watchedPairs,
  subjectsOfRow: pairOf,
  read: (run, pair, compared) => ({
    value: turnsAt(run, pair, compared).filter(({ status, isShown }) => isShown && status === "dead").length,
  }),
});

export const beliefs = checkedBy({
  subjects: (compared) =>
    watchedPairs(compared).filter(({ node }) => sides.every((side) => isUp(compared.runs[side], node!))),
  subjectsOfRow: pairOf,
  read: (run, pair, compared) => ({ value: turnsAt(run, pair, compared).at(-1)?.status }),
});

/** How each of the first members has heard of a new one. Rounds count from the first node that knows of it. */
function hearingsOf(run: Run, about: string, compared: Compared) {
  const { nodes, preset, membership } = compared.runs.scenario.cluster;
  const { gossipInterval } = membershipWith(preset, membership);
  const turns = turnsAbout(run, about, compared).filter(
    ({ status, isShown }) => isShown && status === "alive",
  );
  return nodes
    .filter((node) => node !== about)
    .flatMap((node) => turns.find(({ step }) => step.node === node)?.step ?? [])
    .map(({ node, at, input }) => ({
      node,
      round: Math.max(1, Math.floor((at - turns[0]!.step.at) / gossipInterval)),
      teller: input.kind === "message" ? [input.envelope.from] : [],
    }));
}

const rumoursIn = ({ runs }: Compared): string[] =>
  runs.scenario.expect.flatMap((each) => ("spread" in each ? each.spread.about : []));

export const spreads = checkedBy({
  subjects: (compared) => rumoursIn(compared).map((key) => ({ key })),
  read(run, { key }, compared) {
    const rounds = hearingsOf(run, key!, compared).map(({ round }) => round);
    const listeners = compared.runs.scenario.cluster.nodes.filter((node) => node !== key).length;
    return { value: { heard: rounds.length, listeners, rounds: Math.max(0, ...rounds) } };
  },
});

/** Only for the nodes that a what-if has crashed, or whose message it has changed. */
export const hearings = checkedBy({
  subjects: (compared) =>
    rumoursIn(compared).flatMap((key) =>
      changesIn(compared.runs).map((change) => ({
        key,
        node: change.peer ?? (field(change, "node") as string),
      })),
    ),
  read(run, { node, key }, compared) {
    const own = hearingsOf(run, key!, compared).find((each) => each.node === node);
    return { value: own?.round ?? null, quorum: own?.teller };
  },
});

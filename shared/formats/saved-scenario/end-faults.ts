/**
 * The steps of "End all faults". The lab ends the faults of the network and of all nodes at once. Steps wait for each
 * other, and on real processes one can take seconds: a node starts, or one with a slow disk confirms its new links. The
 * other faults would last that much longer. So the network and each node get one step, and these run side by side.
 */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import type { Action } from "../../scenario/schema.ts";
import { togetherMs } from "../../trace/impact/phases.ts";
import type { TimedStep } from "./types.ts";

const network = Symbol("network");

/** What the action puts right. Undefined if it ends no fault. */
function targetOf({ name, value }: Action): string | typeof network | undefined {
  if (name === "heal") return network;
  if (name === "resume") return value;
  const isEnding =
    name === "restart" ||
    (name === "disk" && (value.slow === 0 || value.full === false)) ||
    (name === "clock" && value.offset === 0 && value.drift === 0);
  return isEnding ? value.node : undefined;
}

const restarts = ({ actions }: TimedStep): number => Number(actions.some(({ name }) => name === "restart"));

function withEnding(timed: readonly TimedStep[], ending: RecordedEvent): readonly TimedStep[] {
  const targets = new Set([network, ...(detailOf(ending, "end-faults").nodes ?? [])]);
  const acts = timed.filter(
    ({ at, request }) => request === undefined && ending.at <= at && at < ending.at + togetherMs,
  );
  const other = acts.findIndex(({ actions }) => !targets.has(targetOf(actions[0]!) ?? ""));
  const own = other === -1 ? acts : acts.slice(0, other);
  const chains = Array.from(
    Map.groupBy(own, ({ actions }) => targetOf(actions[0]!)).values(),
    (steps): TimedStep => ({ at: own[0]!.at, actions: steps.flatMap(({ actions }) => actions) }),
  );
  if (chains.length < 2) return timed;
  // Later steps wait for the last one, so that is a slow one.
  const together = chains
    .sort((a, b) => restarts(a) - restarts(b))
    .map((step, index): TimedStep => (index === chains.length - 1 ? step : { ...step, isBackground: true }));
  return timed.flatMap((step) => (step === own[0] ? together : own.includes(step) ? [] : step));
}

/** `timed` and `events` are in the order of time, and so is the result. */
export const withFaultsEndedTogether = (
  timed: readonly TimedStep[],
  events: readonly RecordedEvent[],
): readonly TimedStep[] => events.filter((event) => isLab(event, "end-faults")).reduce(withEnding, timed);

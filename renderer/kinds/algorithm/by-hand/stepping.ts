/** Takes steps and goes back. Each change has the lab play the steps again from the beginning. */
import { type HandRun, handSeed, handStepsMax, type NamedStep } from "../../../../shared/contract/by-hand.ts";
import { withJudged } from "../../../../shared/scenario/verdict-events.ts";
import { labLane } from "../../../../shared/events/event.ts";
import { groupedCount, plural } from "../../../base/format.ts";
import { pointAtNext } from "../../../base/offers.ts";
import { labStore } from "../../../base/store.ts";
import { showToast } from "../../../base/toasts.ts";
import { algorithmPlace } from "../door.ts";
import { runJob } from "../place/jobs.ts";
import { showRun } from "../place/shown-run.ts";
import { useAlgorithm } from "../place/store.ts";
import { type HandStore, useHand, withoutSteps } from "./store.ts";

let plays = 0;

/** The events that have broken a property, or else those of the last step. */
function loudEvents({ events, played, properties }: HandRun): readonly number[] {
  const proof = properties.flatMap((property) => property.proof);
  if (proof.length > 0) return proof;
  const last = events.slice(played.at(-1)?.event ?? Infinity).filter(({ node }) => node !== labLane);
  const first = last.find(({ name }) => name !== "request");
  return first === undefined ? [] : [first.id];
}

export async function play(): Promise<void> {
  const { checked, variant, opened } = useAlgorithm.getState();
  if (checked === null) return;
  const own = ++plays;
  const { code, info } = checked;
  const { steps, position, holdsAll, exact } = useHand.getState();
  useHand.setState({ isPending: true });
  const params = { code, variant, holdsAll, exact, steps: steps.slice(0, position).map(({ step }) => step) };
  const run = await runJob("algorithm.step", params);
  if (own !== plays) return;
  useHand.setState({ isPending: false });
  if (run === undefined || opened?.count !== useAlgorithm.getState().opened?.count) return;
  pointAtNext(null);
  useHand.setState({ run });
  useAlgorithm.setState({ mistake: run.codeMistake ?? null });
  const kept = { code, seed: handSeed, scenario: run.scenario };
  const record = () => labStore.getState().connection!.call("algorithm.keep", kept);
  const broken = run.properties.filter(({ state }) => state === "broken");
  const events = withJudged(
    run.events,
    broken.map((property) => ({ ...property, isBroken: true })),
  );
  void showRun({ name: `${info.name}, by hand`, events, record });
  if (labStore.getState().place === algorithmPlace) labStore.getState().mark(loudEvents(run));
}

export function playWith(changes: Partial<HandStore>): void {
  useHand.setState(changes);
  void play();
}

/** How many steps the picture has, or will have when the lab has answered. */
export const shownPosition = ({ run, position, isPending }: HandStore): number =>
  isPending || run === null ? position : run.played.length;

export function goTo(position: number): void {
  if (position >= 0 && position <= useHand.getState().steps.length) playWith({ position });
}

export const goBy = (count: number): void => goTo(shownPosition(useHand.getState()) + count);

/** Takes a step after those that are played. The later steps stay if they begin with it, or if they are stuck. */
export function choose({ step, words }: NamedStep): void {
  const { steps, position, run, isPending } = useHand.getState();
  // The choice would be one of the run before.
  if (run === null || isPending) return;
  const at = run.played.length;
  if (at >= handStepsMax)
    return showToast({
      level: "warning",
      text: `A run by hand can have ${groupedCount(handStepsMax)} steps. Go back, or save it as a scenario.`,
    });
  if (at < position)
    return playWith({ steps: steps.toSpliced(at, 0, { step, words }), position: position + 1 });
  if (JSON.stringify(steps[at]?.step) === JSON.stringify(step)) return goTo(at + 1);
  replaceSteps({ steps: [...steps.slice(0, at), { step, words }], position: at + 1 }, steps.length - at);
}

/** One step is quickly taken again. For more, a message offers to bring them back. */
export function replaceSteps(changes: Partial<HandStore>, lostCount: number): void {
  const { steps, position, holdsAll, exact } = useHand.getState();
  playWith(changes);
  if (lostCount > 1)
    showToast({
      level: "info",
      text: `${plural(lostCount, "step")} were removed.`,
      action: { label: "Restore them", run: () => playWith({ steps, position, holdsAll, exact }) },
    });
}

/** Removes the step that is not possible, and plays the later ones. */
export function skipStuck(): void {
  const { steps, position, run } = useHand.getState();
  playWith({ steps: steps.toSpliced(run!.played.length, 1), position: position - 1 });
}

useAlgorithm.subscribe(({ opened }, before) => {
  if (opened?.count !== before.opened?.count) useHand.setState(withoutSteps);
});

/**
 * The step of a demonstration that the window shows, and the cluster as it was then.
 *
 * Only Back, Forward and a click on a row make the next choice continue from the past. Any other move of the time
 * cursor ends that: a choice then acts on the present.
 */
import type { CommandName, LabState } from "../../shared/contract/contract.ts";
import { type LinkSettings, type PartitionState, restingLink } from "../../shared/contract/state.ts";
import { fieldOf, isLab } from "../../shared/events/typed.ts";
import { faultOfCommand } from "../../shared/faults/table.ts";
import type { TimeMs } from "../../shared/ids.ts";
import {
  beginningOf,
  type DemonstrationStep,
  momentOf,
  stepsOf,
} from "../../shared/trace/demonstration/steps.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { handPeriod, momentAfter } from "../../shared/trace/hand.ts";
import type { OutlineRow } from "../../shared/trace/outline/types.ts";
import { justBefore } from "../../shared/trace/search/subject.ts";
import { modelAt } from "../../shared/trace/state/model.ts";
import { pairName, shownNodes } from "./nodes.ts";
import { currentOutline, useOutline } from "./session/use-outline.ts";
import { labStore, type LabStore, useLab } from "./store.ts";
import { subjectOf } from "./subject.ts";

type Steps = readonly DemonstrationStep[];

export const currentSteps = (): Steps => stepsOf(currentOutline());
export const useSteps = (): Steps => stepsOf(useOutline());

/** Recordings of 0.8.0 do not tell what waited. */
const recordsWaiting = (eventLog: EventLog): boolean =>
  handPeriod(eventLog, { at: -Infinity, id: 0 }, momentAfter(null)) !== undefined &&
  eventLog.lab.some((event) => isLab(event, "waiting"));

/** True for the live cluster by hand, and for the recording of one. A lesson that unfolds has steps of its own. */
export function showsDemonstration({ mode, lab, eventLog, unfolding }: LabStore): boolean {
  if (mode.kind === "live") return lab?.byHand != null;
  return !unfolding && !mode.session.recording && recordsWaiting(eventLog);
}

/** A recording goes on after its last step: the waiting messages are let go, and the nodes stop. */
function endOf(eventLog: EventLog, last: TimeMs): TimeMs {
  const closing = eventLog.lab.find(
    (event) => event.at > last && isLab(event, "closing", "hand-mode") && fieldOf(event, "on") !== true,
  );
  return closing === undefined ? eventLog.last : justBefore(closing.at);
}

/** The moment after a step; 0 stands for the beginning. Null is the present. */
export function momentOfStep({ mode, eventLog }: LabStore, steps: Steps, number: number): TimeMs | null {
  const next = steps[number];
  if (next !== undefined) return steps[number - 1]?.until ?? justBefore(beginningOf(next.row));
  return mode.kind === "live" ? null : endOf(eventLog, steps.at(-1)?.row.at ?? eventLog.first);
}

/** The number of the step after which the next choice is made. In a recording, that is always the one at the cursor. */
export function stepShown({ step, mode, cursor }: LabStore, steps: Steps): number {
  if (step !== null) return step.number;
  if (mode.kind === "live" || cursor === null) return steps.length;
  return steps.findLastIndex((each) => beginningOf(each.row) <= cursor) + 1;
}

export function useStepShown(): number {
  const steps = useSteps();
  return useLab((state) => stepShown(state, steps));
}

/** Shows the state after a step. */
export function goToStep(number: number): void {
  const [state, steps] = [labStore.getState(), currentSteps()];
  const [row, at] = [steps[number - 1]?.row, momentOfStep(state, steps, number)];
  const followed = state.subject?.row === null ? { ...state.subject, span: null } : null;
  labStore.setState({
    subject: followed,
    selection: null,
    anchor: null,
    marked: new Set(),
    isAsking: false,
  });
  state.setCursor(at);
  labStore.setState({
    step: at === null ? null : { number, at },
    // The story looks as it did then. The finer levels have an axis of time.
    frame: { span: at === null || state.detail === "story" ? null : { from: row?.at ?? at, to: at } },
  });
}

/** Shows the step of a row, or the one in which it came about. Only a restart, and a row that is not a step, are explained. */
export function goToRow(row: OutlineRow): void {
  const steps = currentSteps();
  const own = steps.find((step) => step.row.id === row.id);
  goToStep((own ?? steps.findLast((step) => beginningOf(step.row) <= momentOf(row)))?.number ?? 0);
  const state = labStore.getState();
  const isRestart = state.eventLog.withIds(row.events).some((event) => isLab(event, "restart"));
  if (own !== undefined && !isRestart) return;
  const { key, isStrong, request } = row.subject.key === null ? subjectOf(state) : row.subject;
  labStore.setState({ subject: { key, isStrong, request, span: null, row: row.id } });
}

/** The moment of which forms and menus speak, because the next choice is made in it. Null is the present. */
export const choiceMoment = ({ step }: Pick<LabStore, "step"> = labStore.getState()): TimeMs | null =>
  step?.at ?? null;

const choices = /^(data\.|raft\.|faults\.end$|merkle\.compare$|hand\.(deliver|drop|duplicate|passTime))/;

/** Whether a command would be a step of a demonstration. */
export const isChoice = (command: CommandName): boolean =>
  choices.test(command) || faultOfCommand(command) !== undefined;

/** Why no choice can be made at the shown step; null if one can, or if the present is shown. */
export const choiceProblem = ({
  step,
  mode,
  whyUnrepeatable,
}: Pick<LabStore, "step" | "mode" | "whyUnrepeatable">): string | null =>
  step === null && mode.kind === "live" ? null : whyUnrepeatable;

/** The lab's state, with the nodes and links of the moment of the next choice. */
export function labAtChoice(state: Pick<LabStore, "lab" | "eventLog" | "step">): LabState | null {
  const { lab, eventLog, step } = state;
  const [anyNode] = lab?.nodes ?? [];
  if (lab === null || step === null || anyNode === undefined) return lab;
  const model = modelAt(eventLog, step.at);
  const nodes = shownNodes(model).map(({ node, status, pid }) => ({
    ...(lab.nodes.find(({ id }) => id === node) ?? anyNode),
    id: node,
    status: status === "leave failed" ? ("failed" as const) : status,
    pid,
  }));
  const counts = { sent: 0, blocked: 0, lost: 0, duplicated: 0, delayed: 0, reordered: 0 };
  const links = nodes.flatMap(({ id: from }) =>
    nodes
      .filter(({ id }) => id !== from)
      .map(({ id: to }) => {
        const isCut = model.partition?.cut.includes(pairName(from, to)) === true;
        const own = model.links.get(pairName(from, to)) as Partial<LinkSettings> | undefined;
        return { from, to, counts, settings: { ...restingLink, ...own, ...(isCut && { blocked: true }) } };
      }),
  );
  return { ...lab, nodes, links, partition: model.partition as PartitionState | null };
}

labStore.subscribe((state, before) => {
  const { step, cursor, session, place } = state;
  if (step === null || step !== before.step) return;
  if (cursor !== step.at || session !== before.session) labStore.setState({ step: null });
  else if (place !== "lab" || !showsDemonstration(state)) {
    labStore.setState({ step: null });
    if (state.mode.kind === "live") state.showPresent();
  }
});

// The recording of a demonstration ends with its last step, and not with the stop of its nodes.
labStore.subscribe((state) => {
  const { mode, cursor, session, loading, eventLog } = state;
  if (mode.kind === "live" || cursor !== null || loading !== null || session !== mode.session.id) return;
  if (eventLog.isPart || !showsDemonstration(state)) return;
  // The run of a scenario shows its verdict at its very end.
  if (eventLog.lab.some((event) => isLab(event, "step"))) return;
  const steps = currentSteps();
  const end = momentOfStep(state, steps, steps.length)!;
  if (steps.length > 0 && end < eventLog.last) labStore.setState({ cursor: end, following: false });
});

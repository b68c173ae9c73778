/** The commands of the live cluster's mode By hand. */
import { passMsMax, passMsUsual } from "../../shared/contract/hand.ts";
import { formatDuration } from "../../shared/text/settings/phrases.ts";
import { waitingAt } from "../../shared/trace/demonstration/waiting.ts";
import { act } from "../actions/act.ts";
import { cancelContinuing, useContinuation } from "../actions/continuing.ts";
import { handOf, isByHand } from "../actions/waiting.ts";
import type { WindowCommand } from "../base/commands.ts";
import { choiceProblem } from "../base/demonstration.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { focusMessage, listKeys } from "./keys.ts";

/** The other limits of Let time pass, in milliseconds. */
export const passLimits = [100, 1_000, 5_000, 300_000, passMsMax];

const common = { group: "Cluster", live: true, needs: ["host", "keys"] } as const;

const isIdle = (state: LabStore): boolean =>
  handOf(state)?.busy === null && state.lab?.continuing === undefined;
const isAnyWaiting = (state: LabStore): boolean =>
  (state.step === null ? handOf(state)!.waiting : waitingAt(state.eventLog, state.step.at)).length > 0;

export const byHandCommands: readonly WindowCommand[] = [
  {
    ...common,
    id: "pace.hand",
    title: "Deliver messages by hand",
    keys: ["Shift+H"],
    keywords: "pace waiting stop timers freeze choose order",
    enabled: ({ lab }) => lab?.byHand !== undefined,
    checked: isByHand,
    run(state) {
      const on = !isByHand(state);
      // The list stands in place of the usual views, and only the story has the letters.
      if (on)
        labStore.setState({
          detail: "story",
          view: null,
          enlarged: null,
          hidden: { ...state.hidden, views: false },
        });
      return act([{ command: "hand.set", params: { on } }]);
    },
  },
  {
    ...common,
    id: "waiting.all",
    title: "Deliver all waiting messages",
    keys: ["Shift+D"],
    keywords: "by hand",
    enabled: (state) => isIdle(state) && isAnyWaiting(state),
    refusal: choiceProblem,
    run: () => act([{ command: "hand.deliverAll", params: {} }]),
  },
  {
    ...common,
    id: "waiting.pass",
    title: "Let time pass",
    keys: ["Shift+P"],
    keywords: "by hand timers timeout time-out election",
    enabled: isIdle,
    refusal: choiceProblem,
    run: () => act([{ command: "hand.passTime", params: { ms: passMsUsual } }]),
  },
  ...passLimits.map((ms): WindowCommand => ({
    ...common,
    id: `waiting.pass.${ms}`,
    title: `Let up to ${formatDuration(ms)} pass`,
    keywords: "by hand time timers",
    enabled: isIdle,
    refusal: choiceProblem,
    run: () => act([{ command: "hand.passTime", params: { ms } }]),
  })),
  {
    ...common,
    id: "waiting.cancel",
    title: "Cancel “Deliver all”, “Let time pass” or the repeating of steps",
    keys: ["Shift+C"],
    keywords: "by hand stop",
    live: false,
    enabled: (state) => handOf(state)?.busy != null || useContinuation.getState().underWay !== null,
    run: () =>
      useContinuation.getState().underWay === null
        ? act([{ command: "hand.cancel", params: {} }])
        : cancelContinuing(),
  },
];

/** The keys while these letters wait. A letter only points, so that a stray key delivers nothing. */
export function waitingKeys(letters: string): WindowCommand[] {
  const point: Omit<WindowCommand, "group"> = {
    id: "point",
    title: "Point at a message. Enter delivers it",
    keys: letters.toUpperCase().split(""),
    run: (_state, key) => focusMessage(key!.toLowerCase()),
  };
  return [point, ...listKeys()].map((command) => ({
    ...command,
    ...common,
    id: `waiting.${command.id}`,
    live: false,
    place: "lab",
    keyOnly: true,
  }));
}

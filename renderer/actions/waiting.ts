/** The messages that wait at the shown step, and what can be done with each. */
import { useMemo } from "react";
import type { HandState, WaitingMessage } from "../../shared/contract/hand.ts";
import type { TimeMs } from "../../shared/ids.ts";
import { capitalised } from "../../shared/text/phrases.ts";
import { waitingAt } from "../../shared/trace/demonstration/waiting.ts";
import {
  currentSteps,
  choiceProblem,
  showsDemonstration,
  momentOfStep,
  stepShown,
  useSteps,
} from "../base/demonstration.ts";
import { type Offer, type OfferedMessage, useByHand, type Verb, verbs } from "../base/offers.ts";
import { labStore, type LabStore, useLab } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { tellProblem } from "../base/ui/refusal.tsx";
import { act } from "./act.ts";
import { continueHere } from "./continuing.ts";
import { shownMessageWord } from "../../shared/text/shown-words.ts";

/** Null unless the live cluster is shown, and its messages are delivered by hand. */
export const handOf = ({ mode, lab }: LabStore): HandState | null =>
  mode.kind === "live" ? (lab?.byHand ?? null) : null;

export const isByHand = (state: LabStore): boolean => handOf(state) !== null;

/** The messages about which the lab has not answered yet. A key that is held down must not choose one twice. */
const pending = new Set<number>();

async function choose(verb: Verb, { id }: WaitingMessage): Promise<void> {
  if (pending.has(id) && verb !== "duplicate") return;
  if (verb !== "duplicate") pending.add(id);
  await act([{ command: `hand.${verb}`, params: { id } }]).finally(() => pending.delete(id));
}

/** In the new cluster, the message has the same letter and another id. */
async function chooseInPast(verb: Verb, { label, message, from, to }: WaitingMessage): Promise<void> {
  const continued = await continueHere();
  if (continued === null) return;
  const same = continued.waiting.find(
    (each) => each.label === label && each.message === message && each.from === from && each.to === to,
  );
  if (same === undefined) tellProblem(`Message ${label} is not pending in the new cluster. Choose again.`);
  else await choose(verb, same);
}

function offered(message: WaitingMessage, problem: string | null): OfferedMessage {
  const { id, label, from, to, obstacle } = message;
  const words = shownMessageWord(message.message, message.words);
  const offer = (verb: Verb): Offer => ({
    words: `${verb} ${label}: ${words} ${from} → ${to}`,
    obstacle: problem ?? (verb === "deliver" ? obstacle : null),
    take() {
      const { mode, step } = labStore.getState();
      void (mode.kind === "live" && step === null ? choose : chooseInPast)(verb, message);
    },
  });
  return {
    ...message,
    id: String(id),
    words,
    deliver: offer("deliver"),
    drop: offer("drop"),
    duplicate: offer("duplicate"),
  };
}

/** The moment of the list of waiting messages. Null is the present, and any session that is not a demonstration. */
export function listMoment(state: LabStore, steps?: ReturnType<typeof currentSteps>): TimeMs | null {
  if (state.step !== null || state.mode.kind === "live") return state.step?.at ?? null;
  if (!showsDemonstration(state)) return null;
  const all = steps ?? currentSteps();
  return momentOfStep(state, all, stepShown(state, all));
}

export function useListMoment(): TimeMs | null {
  const steps = useSteps();
  return useLab((state) => listMoment(state, steps));
}

const inPage = "An exported page has no cluster. Open its recording in the lab to make another choice.";

/** The same array as long as the same messages wait, although each state of the lab has a new one. */
export function useWaiting(): readonly OfferedMessage[] {
  const at = useListMoment();
  const json = useLab((state) =>
    JSON.stringify(at === null ? (handOf(state)?.waiting ?? null) : waitingAt(state.eventLog, at)),
  );
  const problem = useLab((state) => (state.isPage ? inPage : choiceProblem(state)));
  const ofLab = useMemo(
    () => (JSON.parse(json) as WaitingMessage[] | null)?.map((message) => offered(message, problem)),
    [json, problem],
  );
  const ofRun = useByHand(({ messages }) => messages);
  return ofLab ?? ofRun;
}

export const waitingMenu = (message: OfferedMessage): MenuEntry[] => [
  { heading: `${message.words} from ${message.from} to ${message.to}` },
  ...verbs.map((verb) => ({
    label: capitalised(verb),
    problem: message[verb].obstacle,
    run: message[verb].take,
  })),
];

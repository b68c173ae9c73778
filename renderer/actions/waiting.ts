/** The messages that wait in the shown session, and what can be done with each. */
import { useMemo } from "react";
import type { HandState, WaitingMessage } from "../../shared/contract/hand.ts";
import { capitalised } from "../../shared/text/phrases.ts";
import { type Offer, type OfferedMessage, useByHand, type Verb, verbs } from "../base/offers.ts";
import { type LabStore, useLab } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { act } from "./act.ts";

/** Null unless the live cluster is shown, and its messages are delivered by hand. */
export const handOf = ({ mode, lab }: LabStore): HandState | null =>
  mode.kind === "live" ? (lab?.byHand ?? null) : null;

export const isByHand = (state: LabStore): boolean => handOf(state) !== null;

/** The messages about which the lab has not answered yet. A double click must not choose one twice. */
const pending = new Set<number>();

function offered(message: WaitingMessage): OfferedMessage {
  const { id, label, words, from, to, obstacle } = message;
  const offer = (verb: Verb): Offer => ({
    words: `${verb} ${label}: ${words} ${from} → ${to}`,
    obstacle: verb === "deliver" ? obstacle : null,
    take() {
      if (pending.has(id) && verb !== "duplicate") return;
      if (verb !== "duplicate") pending.add(id);
      void act([{ command: `hand.${verb}`, params: { id } }]).finally(() => pending.delete(id));
    },
  });
  return {
    ...message,
    id: String(id),
    deliver: offer("deliver"),
    drop: offer("drop"),
    duplicate: offer("duplicate"),
  };
}

/** The same array as long as the same messages wait, although each state of the lab has a new one. */
export function useWaiting(): readonly OfferedMessage[] {
  const json = useLab((state) => JSON.stringify(handOf(state)?.waiting ?? null));
  const ofLab = useMemo(() => (JSON.parse(json) as WaitingMessage[] | null)?.map(offered), [json]);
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

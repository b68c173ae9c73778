/** The entries of the menu "What if?": for the place of a click, or for the whole slide. */
import type { MessageId, NodeId, TimeMs } from "../../../shared/ids.ts";
import type { Handle } from "../../../shared/pictures/slides/types.ts";
import {
  canHit,
  crashAfter,
  delaysMs,
  describeSend,
  nameOfSend,
  sendsOffered,
} from "../../../shared/pictures/slides/what-if/aims.ts";
import { formatDuration } from "../../../shared/text/settings/phrases.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import type { WhatIf } from "../../../shared/scenario/schema/what-if.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { type EventLog, timeOrder } from "../../../shared/trace/event-log.ts";
import type { MenuEntry, MenuItem } from "../../base/ui/menu.tsx";
import type { Slides } from "../store.ts";
import { tryWhatIfs, whatIfsMax } from "./trying.ts";

/** The run that a further what-if changes, and the what-ifs that it has already. */
interface Basis {
  readonly scenario: Scenario;
  readonly eventLog: EventLog;
  readonly whatIfs: readonly WhatIf[];
}

function basisOf({ recorded, tried }: Slides, isChanged: boolean): Basis {
  if (tried === null) {
    const { deck, readScenario, eventLog } = recorded!;
    const scenario = deck.lesson?.scenario ?? readScenario();
    return { scenario, eventLog: eventLog!, whatIfs: [] };
  }
  const { scenario, left, right, whatIfs } = tried.runs;
  return isChanged
    ? { scenario, eventLog: right.eventLog, whatIfs }
    : { scenario, eventLog: left.eventLog, whatIfs: [] };
}

/** `whatIf`: or the reason why it is not possible. */
function itemOf({ whatIfs }: Basis, label: string, whatIf: WhatIf | string): MenuItem {
  const isFull = whatIfs.length >= whatIfsMax;
  return typeof whatIf === "string" || isFull
    ? {
        label,
        problem: isFull ? `A run takes at most ${whatIfsMax} what-ifs.` : (whatIf as string),
        run() {},
      }
    : { label, run: () => tryWhatIfs([...whatIfs, whatIf]) };
}

/** Messages with the same words and ends are numbered. */
function ofMessages(basis: Basis, sends: readonly RecordedEvent[]) {
  const labels = sends.map((send) => describeSend(basis.scenario, basis.eventLog, send));
  return labels.map((label, index) => {
    const earlier = labels.slice(0, index).filter((other) => other === label).length;
    return {
      label: earlier === 0 ? label : `${label}, number ${earlier + 1}`,
      entries: itemsOfMessage(basis, sends[index]!),
    };
  });
}

function itemsOfMessage(basis: Basis, send: RecordedEvent): MenuItem[] {
  const named = nameOfSend(basis.eventLog, send);
  const refusal =
    send.peer === send.node
      ? "A message of a node to itself does not cross the network."
      : "This message never arrives anyway.";
  const item = (label: string, whatIf: WhatIf) =>
    itemOf(basis, label, canHit(basis.eventLog, send) ? whatIf : refusal);
  return [
    item("Drop it", { drop: named }),
    ...delaysMs.map((by) => item(`Delay it by ${formatDuration(by)}`, { delay: { ...named, by } })),
  ];
}

const crashItem = (basis: Basis, label: string, node: NodeId, moment: TimeMs): MenuItem =>
  itemOf(basis, label, crashAfter(basis.eventLog, node, moment) ?? `${node} is down then.`);

const momentOf = ({ recorded }: Slides, slide: number): TimeMs =>
  recorded!.deck.slides[slide]!.at ?? recorded!.eventLog!.last;

/** At the moment of this slide, or at that of an earlier one. */
function ofNode(state: Slides, basis: Basis, node: NodeId) {
  const now = momentOf(state, state.slide);
  const earlier = Array.from({ length: state.slide }, (_, slide) => ({
    slide,
    at: momentOf(state, slide),
  })).filter(({ at }, slide, all) => at < now && all.findIndex((other) => other.at === at) === slide);
  return {
    label: node,
    entries: [
      ...earlier.map(({ slide, at }) =>
        crashItem(
          basis,
          slide === 0 ? "Crash it at the start" : `Crash it after slide ${slide + 1}`,
          node,
          at,
        ),
      ),
      crashItem(
        basis,
        state.tried === null ? "Crash it now" : `Crash it after slide ${state.slide + 1}`,
        node,
        now,
      ),
    ],
  };
}

const sendsOf = ({ eventLog }: Basis, messages: readonly MessageId[]): RecordedEvent[] =>
  [...new Set(messages)]
    .flatMap((message) => eventLog.send(message) ?? [])
    .filter(({ peer }) => peer !== undefined)
    .sort(timeOrder);

export function entriesAt(state: Slides, { aim, isChanged = false }: Handle): MenuEntry[] {
  const basis = basisOf(state, isChanged);
  if ("node" in aim && aim.after !== null)
    return [{ heading: "What if?" }, crashItem(basis, `Crash ${aim.node} here`, aim.node, aim.after)];
  const subjects =
    "node" in aim ? [ofNode(state, basis, aim.node)] : ofMessages(basis, sendsOf(basis, aim.messages));
  return subjects.length === 1
    ? [{ heading: subjects[0]!.label }, ...subjects[0]!.entries]
    : [{ heading: "What if?" }, ...subjects];
}

/** The nodes, and the messages that the slide draws. Without any, those around its moment. */
export function entriesOfSlide(state: Slides): MenuEntry[] {
  const isTried = state.tried !== null;
  const basis = basisOf(state, isTried);
  const messages = state.handles.flatMap(({ aim, isChanged = false }) =>
    "messages" in aim && isChanged === isTried ? aim.messages : [],
  );
  const [from, moment] = [momentOf(state, 0), momentOf(state, state.slide)];
  const sends = sendsOffered(basis.scenario, basis.eventLog, sendsOf(basis, messages), from, moment);
  return [
    { heading: "Crash a node" },
    ...basis.eventLog.lanes.map((node) => ofNode(state, basis, node)),
    ...(sends.length === 0 ? [] : [{ heading: "Drop or delay a message" }]),
    ...ofMessages(basis, sends),
  ];
}

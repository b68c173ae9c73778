/** Makes a row of each mark of a story. */
import type { Key, NodeId } from "../../../ids.ts";
import { isForeign } from "../../../trace/steps.ts";
import type { Arrow, Bar, Mark, Story } from "../../../pictures/story/types.ts";
import { quorumLabel } from "../../../pictures/story/quorum.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { hiddenEnd } from "../../../trace/gaps.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isWritten } from "../../../trace/imported/imported.ts";
import { isReply, isRequest } from "../../../trace/clients/requests.ts";
import { fieldOf, isLocal } from "../../../events/typed.ts";
import type { PartStory } from "../../../pictures/part/story.ts";
import { hasOwnText, noteText, requestFor, describeInStory } from "../labels.ts";
import { isRestart, quotedLines, quotedMessage } from "./quoted.ts";
import type { Message, StepRow, Work } from "./types.ts";
import { type Holding, Wording } from "./wording.ts";
import { shownClient } from "../../../trace/clients/names.ts";

/** A message that does not arrive in the story. `end` is its loss, or null while it is under way. */
export interface Unarrived {
  readonly message: Message;
  readonly end: RecordedEvent | null;
  /** True when it may have arrived in a gap. */
  readonly isHidden: boolean;
}

const isRefusal = (event: RecordedEvent): boolean => isReply(event) && fieldOf(event, "ok") === false;

export class Steps {
  readonly #eventLog: EventLog;
  readonly #partStory: PartStory;
  readonly #wording: Wording;
  readonly #received = new Map<Mark, Message>();
  /** By their sends. */
  readonly #messages = new Map<RecordedEvent, readonly Message[]>();
  readonly #unarrived = new Map<Mark, Unarrived[]>();
  readonly #asked: ReadonlyMap<Mark, Bar[]>;
  readonly #opened: ReadonlyMap<Mark, readonly Work[]>;
  readonly #closed: ReadonlyMap<Mark | null, readonly Work[]>;
  /** At each mark, the key of the latest request. It goes without saying. */
  readonly #topics = new Map<Mark, Key | undefined>();
  readonly #begun = new Set<NodeId>();

  constructor(eventLog: EventLog, partStory: PartStory) {
    const { arrows, stubs, bars } = partStory.story;
    [this.#eventLog, this.#partStory, this.#wording] = [
      eventLog,
      partStory,
      new Wording(eventLog, partStory.keys),
    ];
    this.#asked = Map.groupBy(bars, ({ asked }) => asked);
    let topic: Key | undefined;
    for (const mark of partStory.story.marks)
      this.#topics.set(mark, (topic = mark.events.find(isRequest)?.key ?? topic));
    const works = worksOf(partStory.story);
    this.#opened = Map.groupBy(works, (work) => ("asked" in work ? work.asked : work.marks[0]!));
    this.#closed = Map.groupBy(works, lastOf);
    for (const arrow of arrows) {
      const send = eventLog.send(arrow.to.events[0]!.message!)!;
      // A duplicate is the same message. In a log, several hosts may receive one send.
      const copies = this.#messages.get(send) ?? [];
      const message =
        copies.find(({ to }) => to === arrow.to.node) ?? this.#messageOf(send, arrow.from, arrow);
      this.#messages.set(send, [...new Set([...copies, message])]);
      this.#received.set(arrow.to, message);
    }
    for (const { from, events, fate } of stubs)
      for (const event of events) {
        const send = eventLog.send(event.message!)!;
        const unarrived = {
          message: this.#messageOf(send, from),
          end: event === send ? null : event,
          isHidden: fate === "unknown",
        };
        this.#unarrived.set(from, [...this.unarrivedOf(from), unarrived]);
      }
  }

  unarrivedOf(mark: Mark): readonly Unarrived[] {
    return this.#unarrived.get(mark) ?? [];
  }

  /** Takes the marks in their order. */
  rowOf(mark: Mark): StepRow {
    const { node, events } = mark;
    const wording = this.#wording;
    const earlier = this.#begun.size < this.#begun.add(node).size ? wording.holdingsBefore(events[0]!) : [];
    const received = this.#received.get(mark) ?? null;
    const sent = [
      ...events.flatMap((event) => this.#messages.get(event) ?? []),
      ...this.unarrivedOf(mark).map(({ message }) => message),
    ];
    return {
      kind: "step",
      node,
      received,
      lines: hasOwnText(this.#eventLog, mark.lead)
        ? [
            ...(isRestart(this.#eventLog, events[0]!) ? ["(after a restart)"] : []),
            ...quotedLines(this.#eventLog, mark, received !== null || sent.length > 0),
          ]
        : [
            ...this.#stateOf(mark, earlier),
            ...withoutRepeats(events.flatMap((event) => this.#linesOf(event, mark) ?? [])),
          ],
      sent,
      opens: this.#opened.get(mark) ?? [],
      closes: this.#closed.get(mark) ?? [],
      isFailure: mark.kind === "discard" || mark.kind === "failure" || events.some(isRefusal),
      events: events.length,
    };
  }

  /** What a lane brings with it from the time before the diagram. */
  #stateOf(mark: Mark, earlier: readonly Holding[]): string[] {
    const roles = this.#partStory.story.roles.filter(
      ({ node, from, to }) => node === mark.node && from === -Infinity && (to ?? Infinity) > mark.x,
    );
    return [
      ...(mark.clock[mark.node] === 1 ? roles.map(({ text }) => `is ${text}`) : []),
      ...earlier.map((holding) => `held ${this.#wording.describeHolding(holding)} before`),
    ];
  }

  #linesOf(event: RecordedEvent, mark: Mark): readonly string[] | string | null {
    const stored = this.#wording
      .holdingsFrom(event)
      .map((holding) => this.#wording.describeStoring(holding, this.#topics.get(mark)));
    if (stored.length > 0) return stored;
    const isTold = this.#partStory.story.look.isStepwise && isLocal(event, "label", "timer");
    if (!isTold && !this.#partStory.drawn.has(event.id)) return null;
    if (event.type === "receive" && !this.#received.has(mark)) return this.#withoutArrow(event);
    if (event.type !== "local") return null;
    if (mark.kind === "join" && event === mark.lead) return mark.label;
    if (isRequest(event)) return [...this.#clientLines(event), ...this.#requestLines(event, mark)];
    if (isReply(event)) return this.#replyLines(event);
    const phrase = describeInStory(this.#eventLog, event);
    if (phrase === "") return "event";
    const needsText = this.#partStory.isLiteral || isForeign(this.#eventLog);
    return phrase ?? (needsText ? noteText(this.#eventLog, event) : null);
  }

  #clientLines(request: RecordedEvent): string[] {
    const client = shownClient(this.#eventLog, request);
    return client === undefined || this.#partStory.story.look.bands !== "copies" ? [] : [`${client}:`];
  }

  #requestLines(request: RecordedEvent, mark: Mark): string[] {
    const open = this.#asked.get(mark)?.find(({ answered }) => answered === null);
    const phrase = describeInStory(this.#eventLog, request)!;
    if (open === undefined) return [phrase];
    if (open.outcome === "failed") return [`${phrase}: no response`];
    return [`${phrase}: ${open.to === null ? (open.awaited ?? "pending") : "response not recorded"}`];
  }

  #replyLines(reply: RecordedEvent): string[] {
    const quorum = quorumLabel(requestFor(this.#eventLog, reply), reply);
    return [describeInStory(this.#eventLog, reply)!, ...(quorum === null ? [] : [`(${quorum})`])];
  }

  #messageOf(send: RecordedEvent, from: Mark, arrow?: Arrow): Message {
    if (isWritten(send)) return quotedMessage(this.#eventLog, send, arrow);
    const [atSend, atEnd] = [this.#topics.get(from), this.#topics.get(arrow?.to ?? from)];
    return this.#wording.message(send, arrow?.to.node ?? send.peer!, atSend === atEnd ? atSend : undefined);
  }

  #withoutArrow(receive: RecordedEvent): string {
    const send = this.#eventLog.send(receive.message!);
    const phrase = send === undefined ? receive.name : this.#wording.message(send, receive.node).phrase;
    const from = receive.peer === undefined ? "" : ` from ${this.#partStory.story.nameOf(receive.peer)}`;
    return `${this.#partStory.story.look.ordersByBytes ? "is delivered" : "receives"} “${phrase}”${from}, sent ${hiddenEnd(this.#eventLog, receive) ?? "before this part"}`;
  }
}

/** A request that is answered at once is shown once, with its outcome. */
const withoutRepeats = (lines: readonly string[]): string[] =>
  lines.filter((line, index) => lines[index + 1]?.startsWith(`${line}: `) !== true);

/** No lane is busy with a request that another node answers. */
const worksOf = ({ bars, spans }: Story): Work[] => [
  ...bars.filter(({ asked, answered }) => (answered ?? asked).node === asked.node),
  ...spans,
];

/** Null when it has no end in the story. */
function lastOf(work: Work): Mark | null {
  if ("asked" in work) return work.answered;
  return work.outcome === "open" ? null : work.marks.at(-1)!;
}

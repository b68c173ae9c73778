/**
 * Excerpts: the parts of one run's diagram that a slide may show. An excerpt has the rounds that begin in its columns,
 * with their last answers. So the step that ends one round and begins the next may be on two slides.
 */
import type { NodeId } from "../../../ids.ts";
import { messageStyleOf } from "../../../kinds/messages.ts";
import { styleOf } from "../../../kinds/stories.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { isRequest } from "../../../trace/requests.ts";
import { sendOf } from "../../story/marks.ts";
import type { Mark, Story } from "../../story/types.ts";
import type { Script } from "../diagram/script.ts";
import { chosenBy, tell } from "../diagram/story.ts";
import { Moments } from "../shot.ts";
import { questionOf } from "./rounds.ts";
import { RunDiagram } from "./run-diagram.ts";

/** The indexes of the columns in which a message's round begins, in which it is sent, and in which it arrives. */
interface Message {
  readonly send: RecordedEvent;
  readonly round: number;
  readonly from: number;
  /** Null when it is lost. */
  readonly to: number | null;
}

const wordsOf = (send: RecordedEvent): string => messageStyleOf(send).words?.(send) ?? send.name;

const isVote = (event: RecordedEvent): boolean =>
  event.message !== undefined && messageStyleOf(event).isVote === true;

export class Excerpts {
  readonly #script: Script;
  readonly #story: Story;
  readonly #moments: Moments;
  /** The event of each column. */
  readonly #columns: readonly RecordedEvent[];
  readonly #messages: readonly Message[];
  readonly #locals: readonly RecordedEvent[];

  constructor(eventLog: EventLog, script: Script) {
    this.#script = script;
    this.#story = tell(eventLog, script);
    this.#moments = new Moments(eventLog);
    this.#locals = chosenBy(eventLog, script).events.filter(({ type }) => type === "local");
    const { columns, arrows, stubs, markOf } = this.#story;
    this.#columns = columns
      .flatMap(({ id }) => markOf.get(id)?.events[0] ?? eventLog.event(id) ?? [])
      .filter((event) => timeOrder(event, script.from!) >= 0)
      .sort(timeOrder);
    const messageOf = (send: RecordedEvent, arrival?: RecordedEvent): Message => ({
      send,
      round: this.indexOf(questionOf(eventLog, send) ?? send),
      from: this.indexOf(send),
      to: arrival === undefined ? null : this.indexOf(arrival),
    });
    this.#messages = [
      ...arrows.map(({ to }) => messageOf(sendOf(eventLog, to.events[0]!)!, to.events[0])),
      ...stubs.flatMap(({ events }) => events.map(({ message }) => messageOf(eventLog.send(message!)!))),
    ];
  }

  get count(): number {
    return this.#columns.length;
  }

  /** The number of columns before the step of this event. */
  indexOf(event: RecordedEvent): number {
    const first = this.#story.markOf.get(event.id)?.events[0] ?? event;
    return this.#columns.filter((each) => timeOrder(each, first) < 0).length;
  }

  hasMark({ id }: RecordedEvent): boolean {
    return this.#story.markOf.has(id);
  }

  /** The columns in which the rounds begin that lead to this one, the nearest first. */
  originsOf(index: number): number[] {
    // A request that times out ends without a message.
    const bar = this.#story.bars.find(
      ({ answered }) => answered != null && this.indexOf(answered.lead) === index,
    );
    const round =
      this.#messages.find(({ to }) => to === index)?.round ??
      (bar === undefined ? index : this.indexOf(bar.asked.lead));
    return round < index ? [round, ...this.originsOf(round)] : [];
  }

  /** Whether it is one of several like messages of its step. Their round is understood without the one before. */
  isInFan(event: RecordedEvent): boolean {
    const index = this.indexOf(event);
    return (
      event.type === "send" &&
      this.#messages.filter(({ send, from }) => from === index && send.name === event.name).length > 1
    );
  }

  /** The least `end` of an excerpt that draws this event. */
  endFor(event: RecordedEvent): number {
    const index = this.indexOf(event);
    const own = this.#messages.find(({ send, to }) =>
      event.type === "send" ? send === event : to === index,
    );
    return own !== undefined && own.round < index ? index : Math.min(index + 1, this.count);
  }

  /** The messages and requests that would go from one slide to the next, if it ended before this column. A late one may, with its answer. */
  openAt(end: number): number {
    const last = this.lastOf(end);
    const messages = this.#messages
      .filter(({ round, from, to }) => round < end && (to ?? from) > last)
      .filter(({ send, from }) => {
        const question = from > last ? questionOf(this.#moments.eventLog, send) : undefined;
        return !this.#script.accented!.some((late) => late === send || late === question);
      });
    const requests = this.#story.bars.filter(
      ({ asked, answered }) =>
        answered != null && this.indexOf(asked.lead) < end && this.indexOf(answered.lead) > last,
    );
    // Faults of one moment share a place.
    const places = [end - 1, end].map(
      (index) => this.#story.columns.find(({ id }) => id === this.#columns[index]?.id)?.x ?? NaN,
    );
    return messages.length + requests.length + Number(places[0] === places[1]);
  }

  /** The last column of an excerpt. Beyond `end`, it follows its rounds for as long as nothing else changes. */
  lastOf(end: number): number {
    let last = end - 1;
    for (let index = end; index < this.count; index++) {
      const isOwn = this.#messages.some(({ round, to }) => round < end && to === index);
      if (!this.#isQuiet(index) && !(isOwn && index === end)) break;
      if (isOwn) last = index;
    }
    return last;
  }

  /** `isOpening`: no slide before has drawn a question that needs its answer here. Of `bystanders`, no step is drawn. */
  figureOf(first: number, end: number, isOpening = false, bystanders: readonly NodeId[] = []): RunDiagram {
    // One answer alone must not seem to make a majority.
    const opening =
      first === 0 || this.#isPlain(first) ? undefined : this.#messages.find(({ to }) => to === first);
    const begin = Math.min(first, ...(opening === undefined ? [] : this.#arrivalsLike(opening)));
    const last = this.lastOf(end);
    const eventLog = this.#runUntil(last);
    const ends = this.#messages
      .filter(({ round, from }) => round < end && from <= last)
      .filter((message) => message.round >= begin || this.#reachesInto(message, begin, first))
      .filter((message) => !(isOpening && message.from < begin && this.#isSurplusVote(message)))
      .filter(({ send, from }) => !(isOpening && from < begin && this.#isUnrelatedVote(send)))
      .filter(
        ({ send, to }) =>
          !bystanders.includes(send.node) && (to === null || !bystanders.includes(send.peer!)),
      )
      // A message that only passes over this slide has no end to be drawn at.
      .filter(({ from, to }) => from >= begin || to! <= last)
      .flatMap(({ send }) => [send, ...eventLog.receives(send.message!)]);
    const marks = new Set<Mark | undefined>(
      [
        ...ends.filter((event) => this.indexOf(event) >= begin),
        ...this.#columns.slice(begin, end).filter((_, step) => !this.#isPlain(begin + step)),
      ]
        .filter(({ node }) => !bystanders.includes(node))
        .map(({ id }) => this.#story.markOf.get(id)),
    );
    // Without its request, a reply has no bar.
    const requests = this.#story.bars
      .filter(({ answered }) => this.#script.clients !== undefined && answered != null && marks.has(answered))
      .flatMap(({ asked }) => asked.events.filter(isRequest));
    const locals = this.#locals.filter(
      (event) => this.hasMark(event) && marks.has(this.#story.markOf.get(event.id)),
    );
    return new RunDiagram(eventLog, {
      ...this.#script,
      from: begin === 0 ? this.#script.from! : this.#columns[begin]!,
      // A whole run may stand below the lesson's, and must look like it.
      ...(first === 0 && end === this.count && { cited: [] }),
      exactly: [...ends, ...this.#countedFor(ends, begin), ...locals, ...requests].filter(
        ({ id }) => eventLog.event(id) !== undefined,
      ),
    });
  }

  /** Both ends of the answers that a labelled step among these has counted, also if they came before the excerpt. */
  #countedFor(events: readonly RecordedEvent[], begin: number): RecordedEvent[] {
    const { eventLog } = this.#moments;
    return events
      .filter(
        (event) =>
          event.type === "receive" &&
          this.indexOf(event) >= begin &&
          this.#story.markOf.get(event.id)?.label != null,
      )
      .flatMap((arrival) => styleOf(eventLog).countedAnswers?.(eventLog, arrival) ?? [])
      .flatMap((answer) => [sendOf(eventLog, answer)!, answer]);
  }

  /** The columns in which the like answers of a message's round arrive. */
  #arrivalsLike({ send, round }: Message): number[] {
    return this.#messages
      .filter(
        (other) =>
          other.round === round && other.send.peer === send.peer && wordsOf(other.send) === wordsOf(send),
      )
      .flatMap(({ to }) => to ?? []);
  }

  /** Whether a message of an earlier round is drawn in the excerpt that begins at `begin`, and is about `first`. */
  #reachesInto(message: Message, begin: number, first: number): boolean {
    const { send, round, from, to } = message;
    if (to === null || to < begin) return from >= begin;
    if (this.#script.accented!.includes(send)) return true;
    if (from < begin && round < from && this.#onlyGoesOn(message)) return false;
    if (this.#arrivalsLike(message).some((index) => index >= to && !this.#isPlain(index))) return true;
    const answer = this.#messages.find((other) => other.from === to);
    return answer === undefined
      ? round < from && to > this.lastOf(first)
      : this.#reachesInto(answer, begin, first);
  }

  /** Whether a vote arrives when others have decided the election, and not because of the change. */
  #isSurplusVote(message: Message): boolean {
    const { send, to } = message;
    if (messageStyleOf(send).isVote !== true || to === null || this.#script.accented!.includes(send))
      return false;
    return (
      this.#isPlain(to) && this.#arrivalsLike(message).some((index) => index < to && !this.#isPlain(index))
    );
  }

  /** Whether it is a vote among many lanes, while the change and its sentences are about other messages. */
  #isUnrelatedVote(send: RecordedEvent): boolean {
    const { accented = [], cited = [] } = this.#script;
    return (
      this.#story.order.length > 3 &&
      isVote(send) &&
      accented.length > 0 &&
      ![...accented, ...cited].some(isVote)
    );
  }

  /** Whether an answer confirms nothing, and only makes its receiver try again with the same node. */
  #onlyGoesOn({ send, to }: Message): boolean {
    const next = this.#messages.filter(({ from }) => from === to);
    return (
      messageStyleOf(send).errand !== "ack" &&
      this.#isQuiet(to!) &&
      next.length === 1 &&
      next[0]!.send.peer === send.node &&
      messageStyleOf(next[0]!.send).beginsRound === true
    );
  }

  /** Whether a message arrives in this column, and nothing comes of it but an answer. */
  #isPlain(index: number): boolean {
    return this.#isQuiet(index) && this.#messages.every(({ round }) => round !== index);
  }

  /** Whether a message arrives in this column, and its lane stays as it is. */
  #isQuiet(index: number): boolean {
    const { markOf, bands, roles } = this.#story;
    const mark = markOf.get(this.#columns[index]!.id);
    return (
      mark?.kind === "step" &&
      mark.label === null &&
      this.#messages.some(({ to }) => to === index) &&
      [...bands, ...roles].every(
        ({ node, from, to }) => node !== mark.node || (from !== mark.x && to !== mark.x),
      )
    );
  }

  /** With the losses that come before the next column, so that a message to a dead node does not stay under way. */
  #runUntil(index: number): EventLog {
    const { eventLog } = this.#moments;
    const last = this.#columns[index]!;
    const next = this.#columns[index + 1];
    if (next === undefined) return eventLog;
    return this.#moments.until(
      eventLog.all.findLast(({ type, at }) => type === "lost" && last.at < at && at < next.at) ?? last,
    );
  }
}

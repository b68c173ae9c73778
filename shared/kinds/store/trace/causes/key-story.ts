/** The story of one key: its writes, when each was acknowledged, and what each replica contributed to a read. */
import type { Key, NodeId } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import type { Inquiry } from "../../../../explain/explanation.ts";
import type { Write } from "../../../../trace/keys/versions.ts";
import type { Holding } from "../replicas/contexts.ts";
import { keyPast, type KeyPast } from "../replicas/key-history.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { firstOfLab } from "../../../../trace/cluster.ts";
import { flowOf, type RequestFlow } from "../flow.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { eventsOfKey, eventsOfRequest, holdingsOf } from "../../../../trace/search/subjects.ts";
import { OutlineFold } from "../../../../trace/outline/fold.ts";
import { isReply } from "../../../../trace/clients/requests.ts";
import { KeyAttempts } from "./late-attempt.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import { keyAsked } from "../../../../trace/keys/requests.ts";

export interface Acknowledged {
  readonly write: Write;
  readonly reply: RecordedEvent;
}

/** What one replica contributed to a read. */
export interface Answer extends Holding {
  readonly node: NodeId;
  /** The event at which it read its copy. */
  readonly event: RecordedEvent;
}

export interface Read {
  readonly flow: RequestFlow;
  readonly reply: RecordedEvent;
  readonly answers: readonly Answer[];
}

class KeyStory {
  readonly past: KeyPast;
  readonly events: readonly RecordedEvent[];
  readonly #key: Key;
  #attempts: KeyAttempts | undefined;
  readonly #eventLog: EventLog;
  /** By the id of the reply to a stale read, that of the request which it has missed. */
  #missed: ReadonlyMap<number, number> | undefined;

  constructor(eventLog: EventLog, key: Key) {
    this.#eventLog = eventLog;
    this.past = keyPast(eventLog, key);
    this.events = eventsOfKey(eventLog, key);
    this.#key = key;
  }

  get attempts(): KeyAttempts {
    return (this.#attempts ??= new KeyAttempts(this.#eventLog, this.#key, this.past));
  }

  /** Null unless this is the reply to a successful read, and the trace has every answer that counted. */
  readOf(reply: RecordedEvent): Read | null {
    if (reply.op !== "get" || detailOf(reply, "reply").ok !== true || reply.request === undefined)
      return null;
    const flow = flowOf(this.#eventLog, reply.request);
    if (flow === null) return null;
    const decided = flow.decided ?? reply;
    const events = eventsOfRequest(this.#eventLog, reply.request).filter(
      (event) => timeOrder(event, decided) <= 0,
    );
    const answers: Answer[] = [];
    for (const node of (detailOf(reply, "reply").answered ?? []) as readonly NodeId[]) {
      const event = node === flow.coordinator ? ownReading(events, node) : this.#answerOf(events, node, flow);
      if (event === undefined) return null;
      answers.push({ node, event, ...this.past.holdingAt(event) });
    }
    return answers.length === 0 ? null : { flow, reply, answers };
  }

  #answerOf(events: readonly RecordedEvent[], replica: NodeId, flow: RequestFlow): RecordedEvent | undefined {
    const message = events.findLast(
      ({ name, type, node, peer }) =>
        name === "READ_REPLY" && type === "receive" && node === flow.coordinator && peer === replica,
    )?.message;
    return message === undefined ? undefined : this.#eventLog.send(message);
  }

  /** The write that a stale read has missed. The outline decides which reads are stale. */
  missedBy({ reply }: Read): Acknowledged | undefined {
    const missed = (this.#missed ??= this.#staleReads()).get(reply.id);
    return missed === undefined ? undefined : this.acknowledged(missed);
  }

  /** `asked` is the id of the write's request. */
  acknowledged(asked: number): Acknowledged | undefined {
    const request = this.#eventLog.event(asked)?.request;
    const events = request === undefined ? [] : eventsOfRequest(this.#eventLog, request);
    const [repeated, reply] = [repeatedDotIn(events), events.find(isReply)];
    const write = this.past.writes.values().find((each) => each.request === asked || each.dot === repeated);
    return write && reply ? { write, reply } : undefined;
  }

  /** The outline of this key alone is quick to make, however long the session is. */
  #staleReads(): Map<number, number> {
    const eventLog = this.#eventLog;
    const fold = new OutlineFold(firstOfLab(eventLog) ?? eventLog.all[0]!);
    const lab = eventLog.lab.filter(
      (event) => !isLab(event, "client-request") || keyAsked(event) === this.#key,
    );
    fold.take([...new Set([...lab, ...holdingsOf(eventLog), ...this.events])]);
    const rows = fold.read().outline.rows.filter(({ kind }) => kind === "stale read");
    return new Map(rows.flatMap((row) => row.rows ?? row).map(({ events }) => [events[0]!, events[2]!]));
  }
}

/** The version of an earlier attempt, if the request of these events was recognised as its retry. */
export const repeatedDotIn = (events: readonly RecordedEvent[]): string | undefined =>
  detailOf(
    events.find(({ name }) => name === "repeated"),
    "repeated",
  ).dot;

const stories = memoise((_inquiry: Inquiry) => new Map<Key, KeyStory>());

export function keyStoryOf(inquiry: Inquiry, key: Key): KeyStory {
  const known = stories(inquiry);
  if (!known.has(key)) known.set(key, new KeyStory(inquiry.eventLog, key));
  return known.get(key)!;
}

/** A coordinator reads its own copy whenever it begins to ask the others. */
const ownReading = (events: readonly RecordedEvent[], coordinator: NodeId) =>
  events.findLast(
    ({ node, name, type }) =>
      node === coordinator &&
      (name === "request" ||
        (name === "FORWARD" && type === "receive") ||
        (name === "READ" && type === "send")),
  );

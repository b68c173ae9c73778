/** The story of one key: its writes, when each was acknowledged, and what each replica contributed to a read. */
import type { Key, NodeId } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import type { Inquiry } from "../../../../explain/explanation.ts";
import type { Write } from "../../../../trace/versions.ts";
import { type Holding, isSeen, keyPast, type KeyPast, partsOf } from "../copies.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { blindSpot } from "../../../../trace/gaps.ts";
import { flowOf, type RequestFlow } from "../flow.ts";
import { type EventLog, lowerBound, timeOrder } from "../../../../trace/event-log.ts";
import { eventsOfKey, eventsOfRequest, holdingsOf, inTime } from "../../../../trace/subjects.ts";
import { holderOf, isEmptying, listsAllKeys } from "../../../../trace/holdings.ts";
import { detailOf, fieldOf } from "../../../../trace/typed.ts";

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

const withState = new Set(["REPLICATE", "REPAIR", "REPAIRED", "CATCH_UP"]);

class KeyStory {
  readonly past: KeyPast;
  readonly events: readonly RecordedEvent[];
  readonly #eventLog: EventLog;
  /** By writer, in the order of time. A write is left out when a later one of its writer was acknowledged before it. */
  readonly #acknowledged = new Map<string, Acknowledged[]>();
  /** Events at which replicas forgot what they had seen of the key, as they may. */
  readonly #forgettings: readonly RecordedEvent[];

  constructor(eventLog: EventLog, key: Key) {
    this.#eventLog = eventLog;
    this.past = keyPast(eventLog, key);
    this.events = eventsOfKey(eventLog, key);
    this.#forgettings = this.events.filter(({ name }) => name === "reaped" || name === "pruned");
    const byRequest = new Map(
      this.past.writes.values().map((write) => [eventLog.event(write.request ?? 0)?.request, write]),
    );
    for (const reply of this.events) {
      if (detailOf(reply, "reply").ok !== true || reply.request === undefined) continue;
      const write = byRequest.get(reply.request);
      if (write !== undefined) this.#acknowledge({ write, reply });
    }
  }

  #acknowledge(acknowledged: Acknowledged): void {
    const [writer, counter] = partsOf(acknowledged.write.dot);
    const earlier = this.#acknowledged.get(writer);
    if (earlier === undefined) this.#acknowledged.set(writer, [acknowledged]);
    else if (partsOf(earlier.at(-1)!.write.dot)[1] < counter) earlier.push(acknowledged);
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

  /** The latest write that was acknowledged before the read began, and that none of its answers had seen. */
  missedBy({ flow, reply, answers }: Read): Acknowledged | undefined {
    // Without the write of a version, it is not known which others it has replaced.
    if (answers.some(({ dots }) => dots.some((dot) => (this.past.writes.get(dot)?.request ?? null) === null)))
      return undefined;
    const forgotten = this.#forgettings.findLast(({ at }) => at <= reply.at)?.at ?? Number.NEGATIVE_INFINITY;
    return [...this.#acknowledged.values()]
      .flatMap((all) => all[lowerBound(all, (each) => timeOrder(each.reply, flow.began) < 0) - 1] ?? [])
      .filter(
        ({ write }) => write.at > forgotten && !answers.some(({ context }) => isSeen(write.dot, context)),
      )
      .filter(({ write }) => !this.#isLostAndOutdated(write, answers, flow.began))
      .sort((a, b) => timeOrder(a.reply, b.reply))
      .findLast(({ write }) => !answers.some((answer) => this.#mayHaveReceived(answer, write)));
  }

  /** The event that took a version from the node that had stored it, if one did before `end`. */
  lossOf(dot: string, stored: RecordedEvent, end: RecordedEvent): RecordedEvent | undefined {
    // What a node reports at its start leaves out its hints.
    const startsWithout = (event: RecordedEvent) =>
      stored.name === "stored" &&
      listsAllKeys(event) &&
      fieldOf(event, "more") === undefined &&
      !(detailOf(event, "recovered", "present").held ?? []).some(
        ([key, ...dots]) => key === stored.key && dots.includes(dot),
      );
    return holdingsOf(this.#eventLog).find(
      (event) =>
        holderOf(event) === stored.node &&
        timeOrder(stored, event) < 0 &&
        timeOrder(event, end) < 0 &&
        (isEmptying(event) || startsWithout(event)),
    );
  }

  /** A read that finds a newer value is not stale for lacking a write of which no copy is left. */
  #isLostAndOutdated({ dot, at }: Write, answers: readonly Answer[], began: RecordedEvent): boolean {
    if (!answers.some(({ dots }) => dots.some((each) => this.past.writes.get(each)!.at > at))) return false;
    const copies = this.events.filter((event) => detailOf(event, "stored", "hint-kept").dots?.includes(dot));
    return copies.length > 0 && copies.every((stored) => this.lossOf(dot, stored, began) !== undefined);
  }

  /**
   * A replica can hear of a write that is already replaced. Then it stores nothing, and no event tells. So a read counts
   * as stale only if no state of the key has travelled from the write to a replica that answered.
   */
  #mayHaveReceived(answer: Answer, write: Write): boolean {
    const { lanes } = this.#eventLog;
    if (lanes.some((node) => blindSpot(this.#eventLog, node, write.at, answer.event.at) !== null))
      return true;
    const during = (events: readonly RecordedEvent[]) =>
      events.slice(
        lowerBound(events, ({ at }) => at < write.at),
        lowerBound(events, (event) => timeOrder(event, answer.event) < 0),
      );
    const informed = new Set<string | null>([write.node]);
    const carriers = new Set<string | undefined>();
    for (const event of inTime(during(this.events), during(holdingsOf(this.#eventLog)))) {
      const { node, type, name, message } = event;
      if (isEmptying(event) || listsAllKeys(event)) informed.delete(holderOf(event));
      else if (type === "receive" && carriers.has(message)) informed.add(node);
      else if (informed.has(node) && type === "send" && withState.has(name)) carriers.add(message);
      else if (informed.has(node) && name === "hints-delivered")
        informed.add(fieldOf(event, "target") ?? null);
    }
    return informed.has(answer.node);
  }
}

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

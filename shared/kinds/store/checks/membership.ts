/**
 * Two promises of a failure detector, checked in the trace: no node calls a member dead that runs and can be reached
 * (accuracy), and every node soon calls a member dead that does not run (completeness). No detector can always keep
 * both in an asynchronous network (Chandra and Toueg 1996), so each is checked only where the lab's own actions leave
 * no excuse.
 *
 * Excuses, from the lab's events:
 *
 * - A member may be called dead while it is killed, stopped, exited or paused, while its disk is slow or full, while a
 *   link to or from it is cut, clogged, lossy or slow, and while a rule concerns its membership messages. The excuse
 *   lasts until `settleMs` after the end of the fault, because rumours and suspicions that began before need that long
 *   to end.
 * - A member that is down (killed, exited, paused) for less than `noticeMs` does not have to be noticed, and an
 *   observer that was down or paused during that time does not have to notice. But a pause of the observer does not
 *   excuse its own verdicts: a node that wakes up and calls everybody dead has a bug.
 */
import { plural } from "../../../text/phrases.ts";
import { isRecord, number } from "../../../events/detail.ts";
import { type Detail, labLane, type RecordedEvent } from "../../../events/event.ts";
import { EventLog } from "../../../trace/event-log.ts";
import { changesFaults, faultIntervals, type Interval } from "../../../trace/faults/intervals.ts";
import { refOf } from "../../../checks/recorded/event-refs.ts";
import type { Verdict } from "../../../checks/types.ts";
import { verdictsOf } from "../../../checks/describe.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";

export interface MembershipBounds {
  /** How long after a fault its effects may still appear. */
  readonly settleMs: number;
  /** How long the other nodes have to notice that a member is down. */
  readonly noticeMs: number;
  /**
   * A link that may delay a message by more than this counts as a fault: a member cannot be reached over it in time.
   */
  readonly slowMs: number;
}

/**
 * A time span from `from` up to, but not including, `to`. `to` is Infinity when the span lasted to the end of the
 * trace.
 */
interface Span {
  readonly from: number;
  to: number;
  readonly event: RecordedEvent;
}

interface Belief {
  readonly at: number;
  readonly about: string;
  readonly status: string;
  readonly event: RecordedEvent;
}

const at = (event: RecordedEvent) => `at ${(event.at / 1000).toFixed(3)} s`;

const membershipMessages = new Set(["PING", "ACK", "PING_REQ", "NACK", "GOSSIP", "JOIN", "JOIN_REPLY"]);

/** Duplicated and reordered messages do not disturb a failure detector. A delay does when it is long. */
function isDisturbing({ clogged, loss, latency }: Detail, slowMs: number): boolean {
  if (clogged === true || (number(loss) ?? 0) > 0) return true;
  if (!isRecord(latency)) return false;
  const longest = number(latency["ms"]) ?? number(latency["maxMs"]) ?? 5 * (number(latency["meanMs"]) ?? 0);
  return longest > slowMs;
}

/** Whether a fault can keep a running node from answering a probe in time. */
function disturbs(fault: Interval, node: string, slowMs: number): boolean {
  const isOwn = (link: string) => link.split(">").includes(node);
  if (fault.kind === "partition") return fault.cut.some(isOwn);
  if (fault.kind === "link")
    return isOwn(fault.link) && (fault.isBlocked || isDisturbing(fault.settings, slowMs));
  // A node sends nothing before it is on disk, so a node with a slow or full disk answers late.
  if (fault.kind === "disk") return fault.node === node && !("fail" in fault.setting);
  if (fault.kind !== "rule") return false;
  const { message = "PING", from, to } = fault.rule;
  return membershipMessages.has(message) && ((from ?? to) === undefined || from === node || to === node);
}

const overlaps = (span: Pick<Interval, "from" | "to">, from: number, to: number): boolean =>
  span.from <= to && (span.to ?? Infinity) >= from;

/** The trace's fault intervals, as a failure detector meets them. */
class Faults {
  /** When each node was stopping, paused or without a process. Spans that touch are joined. */
  readonly downs = new Map<string, Span[]>();
  /** The time of each node's first start. */
  readonly started = new Map<string, number>();
  readonly #intervals: readonly Interval[];

  constructor(events: readonly RecordedEvent[]) {
    const changes = events.filter((event) => event.name === "stop" || changesFaults(event));
    this.#intervals = faultIntervals(EventLog.of(changes));
    const outages = this.#intervals.filter((each) => each.kind === "down" || each.kind === "paused");
    for (const event of inTime(changes)) {
      if (event.name === "start" && !this.started.has(event.node)) this.started.set(event.node, event.at);
      const stopping = event.node === labLane && event.name === "stop" ? fieldOf(event, "node") : undefined;
      const outage = outages.find((each) =>
        stopping === undefined
          ? each.event === event.id
          : each.kind === "down" && each.node === stopping && overlaps(each, event.at, Infinity),
      );
      const node = stopping ?? outage?.node;
      if (node !== undefined) this.#addDown(node, { from: event.at, to: outage?.to ?? Infinity, event });
    }
  }

  #addDown(node: string, span: Span): void {
    const spans = this.downs.get(node) ?? [];
    const last = spans.at(-1);
    if (last !== undefined && last.to >= span.from) last.to = Math.max(last.to, span.to);
    else this.downs.set(node, [...spans, span]);
  }

  #isDown(node: string, from: number, to: number): boolean {
    return (this.downs.get(node) ?? []).some((span) => overlaps(span, from, to));
  }

  /** True when no fault affected the node from `from` to `to`, and it had started before `to`. */
  isWell(node: string, from: number, to: number, slowMs: number): boolean {
    const isDisturbed = this.#intervals.some(
      (each) => overlaps(each, from, to) && disturbs(each, node, slowMs),
    );
    return !isDisturbed && !this.#isDown(node, from, to) && (this.started.get(node) ?? Infinity) <= to;
  }

  /** True when the process ran without a pause from `from` to `to`. */
  isUp(node: string, from: number, to: number): boolean {
    return !this.#isDown(node, from, to) && (this.started.get(node) ?? Infinity) <= from;
  }
}

const rank = ({ node }: RecordedEvent) => (node === labLane ? 0 : 1);

/** Sorts by time. At equal times the lab's actions come first, because they cause the rest. */
function inTime(events: readonly RecordedEvent[]): RecordedEvent[] {
  return [...events].sort((a, b) => a.at - b.at || rank(a) - rank(b));
}

function beliefsOf(events: readonly RecordedEvent[]): Map<string, Belief[]> {
  const beliefs = new Map<string, Belief[]>();
  for (const event of events) {
    if (event.node === labLane || event.name !== "member" || event.type !== "local") continue;
    const { about, status } = detailOf(event, "member");
    if (about === undefined || status === undefined || about === event.node) continue;
    const list = beliefs.get(event.node) ?? [];
    beliefs.set(event.node, list);
    list.push({ at: event.at, about, status, event });
  }
  return beliefs;
}

/** Accuracy: no node calls a member dead that runs and can be reached. `operations` counts the "dead" verdicts. */
export function checkAccuracy(
  events: readonly RecordedEvent[],
  { settleMs, slowMs }: MembershipBounds,
): Verdict {
  const ordered = inTime(events);
  const faults = new Faults(events);
  const convictions = [...beliefsOf(ordered).values()].flat().filter(({ status }) => status === "dead");
  const verdicts = verdictsOf("membership accuracy", convictions.length);
  for (const { about, at: time, event } of convictions.sort((a, b) => a.at - b.at)) {
    if (!faults.isWell(about, time - settleMs, time, slowMs)) continue;
    return verdicts.invalid(
      `${event.node} declared ${about} dead, although ${about} was running and reachable.`,
      [],
      [
        `${event.node} called ${about} dead ${at(event)}.`,
        `For ${settleMs} ms before, ${about} was neither stopped nor paused, and none of its links was blocked, lost messages or had a latency above ${slowMs} ms.`,
      ],
      [refOf(event)],
    );
  }
  return verdicts.valid(`No verdict without cause (${plural(convictions.length, "conviction")}).`);
}

/**
 * Completeness: every node notices a member that is down for `noticeMs`. `operations` counts how often a member was
 * down that long.
 */
export function checkCompleteness(events: readonly RecordedEvent[], { noticeMs }: MembershipBounds): Verdict {
  const ordered = inTime(events);
  const faults = new Faults(events);
  const beliefs = beliefsOf(ordered);
  const end = ordered.at(-1)?.at ?? 0;
  let judged = 0;
  for (const [node, spans] of faults.downs) {
    for (const { from, to, event } of spans) {
      const until = from + noticeMs;
      if (to < until || end < until) continue;
      judged += 1;
      for (const observer of faults.started.keys()) {
        if (observer === node || !faults.isUp(observer, from, until)) continue;
        const belief = beliefs
          .get(observer)
          ?.findLast((belief) => belief.about === node && belief.at <= until);
        if (belief === undefined || belief.status === "dead" || belief.status === "left") continue;
        return verdictsOf("membership completeness", judged).invalid(
          `${observer} did not notice that ${node} was down.`,
          [],
          [
            `${node} was down from ${(from / 1000).toFixed(3)} s (${event.name}).`,
            `${observer} ran all the time, yet ${noticeMs} ms later it still saw ${node} as ${belief.status} (since ${(belief.at / 1000).toFixed(3)} s).`,
          ],
          [refOf(event), refOf(belief.event)],
        );
      }
    }
  }
  return verdictsOf("membership completeness", judged).valid(
    `Everybody noticed in time (${plural(judged, "member")} down).`,
  );
}

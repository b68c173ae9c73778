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
import { isRecord, number } from "../../../trace/detail.ts";
import { type Detail, labLane, type TraceEvent } from "../../../trace/event.ts";
import { refOf } from "../../../checks/event-refs.ts";
import type { Verdict } from "../../../checks/types.ts";
import { verdictsOf } from "../../../checks/describe.ts";
import { detailOf, fieldOf, typed } from "../../../trace/typed.ts";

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
  readonly event: TraceEvent;
}

interface Belief {
  readonly at: number;
  readonly about: string;
  readonly status: string;
  readonly event: TraceEvent;
}

const at = (event: TraceEvent) => `at ${(event.at / 1000).toFixed(3)} s`;

const membershipMessages = new Set(["PING", "ACK", "PING_REQ", "NACK", "GOSSIP", "JOIN", "JOIN_REPLY"]);

/**
 * The lab's faults on each node, as time spans. They are wider than the trace's fault intervals: a node is down from
 * the order to stop, a partition counts until its heal, and a rule until its "end-rule".
 */
class Faults {
  readonly #slowMs: number;
  readonly #down = new Map<string, Span[]>();
  readonly #disturbed = new Map<string, Span[]>();
  readonly #started = new Map<string, number>();
  /** The faults that are active now ("link A>B", "partition" …), with the nodes that they affect. */
  readonly #causes = new Map<string, readonly string[]>();
  readonly #links = new Map<string, Detail>();
  /** The pairs of nodes that the partition cuts. */
  readonly #cut = new Set<string>();

  constructor(events: readonly TraceEvent[], slowMs: number) {
    this.#slowMs = slowMs;
    for (const event of events) {
      if (event.node === labLane) this.#act(event);
      else if (event.name === "start" && event.type === "local") this.#up(event.node, event);
      else if (event.name === "stop" && event.type === "local") this.#goesDown(event.node, event);
    }
  }

  #act(event: TraceEvent): void {
    const { name, detail } = typed(event);
    const node = fieldOf(event, "node") ?? null;
    switch (name) {
      case "kill":
      case "pause":
      case "stop":
      case "exited":
        if (node !== null) this.#goesDown(node, event);
        break;
      case "resume":
        if (node !== null) this.#up(node, event);
        break;
      case "link":
        if (detail.from !== undefined && detail.to !== undefined && detail.settings !== undefined) {
          this.#link(detail.from, detail.to, detail.settings, event);
        }
        break;
      case "partition":
        this.#set("partition", (detail.cut ?? []).flatMap(endsOf), event);
        for (const pair of detail.cut ?? []) this.#cut.add(pair);
        break;
      case "heal":
        this.#heal(event);
        break;
      case "rule":
        if (membershipMessages.has(detail.message ?? "PING")) {
          const ends = [detail.from, detail.to].filter((end) => end !== undefined);
          const rule = detail.name ?? String(event.seq);
          this.#set(`rule ${rule}`, ends.length > 0 ? ends : [...this.#started.keys()], event);
        }
        break;
      case "end-rule":
        this.#set(`rule ${detail.name}`, [], event);
        break;
      case "disk":
        if (node !== null) this.#disk(node, event);
        break;
      default:
    }
  }

  #link(from: string, to: string, settings: Detail, event: TraceEvent): void {
    this.#links.set(`${from}>${to}`, settings);
    this.#set(`link ${from}>${to}`, this.#isDisturbing(settings) ? [from, to] : [], event);
  }

  /** Duplicated and reordered messages do not disturb a failure detector. A delay does when it is long. */
  #isDisturbing({ blocked, clogged, loss, latency }: Detail): boolean {
    if (blocked === true || clogged === true || (number(loss) ?? 0) > 0) return true;
    if (!isRecord(latency)) return false;
    const longest = number(latency["ms"]) ?? number(latency["maxMs"]) ?? 5 * (number(latency["meanMs"]) ?? 0);
    return longest > this.#slowMs;
  }

  /**
   * Ends the partition. The links that it cut are not blocked any more. Other changes of links have events of their
   * own.
   */
  #heal(event: TraceEvent): void {
    this.#set("partition", [], event);
    for (const pair of this.#cut) {
      const [from = "", to = ""] = endsOf(pair);
      this.#link(from, to, { ...this.#links.get(pair), blocked: false }, event);
    }
    this.#cut.clear();
  }

  /** A node sends nothing before it is on disk, so a node with a slow or full disk answers late. */
  #disk(node: string, event: TraceEvent): void {
    const { slow, full } = detailOf(event, "disk");
    if (slow !== undefined) this.#set(`slow ${node}`, slow > 0 ? [node] : [], event);
    if (full !== undefined) this.#set(`full ${node}`, full ? [node] : [], event);
  }

  /** Sets the nodes that a fault affects from now on. An empty list ends the fault. */
  #set(cause: string, nodes: readonly string[], event: TraceEvent): void {
    const before = this.#causes.get(cause) ?? [];
    if (nodes.length > 0) this.#causes.set(cause, nodes);
    else this.#causes.delete(cause);
    const touched = new Set([...this.#causes.values()].flat());
    for (const node of new Set([...before, ...nodes])) {
      const spans = this.#disturbed.get(node) ?? [];
      this.#disturbed.set(node, spans);
      const open = spans.at(-1)?.to === Infinity ? spans.at(-1) : undefined;
      if (!touched.has(node)) {
        if (open) open.to = event.at;
      } else if (!open) spans.push({ from: event.at, to: Infinity, event });
    }
  }

  #goesDown(node: string, event: TraceEvent): void {
    const spans = this.#down.get(node) ?? [];
    this.#down.set(node, spans);
    if (spans.at(-1)?.to !== Infinity) spans.push({ from: event.at, to: Infinity, event });
  }

  #up(node: string, event: TraceEvent): void {
    const open = this.#down.get(node)?.at(-1);
    if (open?.to === Infinity) open.to = event.at;
    if (!this.#started.has(node)) this.#started.set(node, event.at);
  }

  /** True when no fault affected the node from `from` to `to`, and it had started before `to`. */
  isWell(node: string, from: number, to: number): boolean {
    const touches = (span: Span) => span.from <= to && span.to >= from;
    const isTouched = [...(this.#down.get(node) ?? []), ...(this.#disturbed.get(node) ?? [])].some(touches);
    return !isTouched && (this.#started.get(node) ?? Infinity) <= to;
  }

  /** True when the process ran without a pause from `from` to `to`. */
  isUp(node: string, from: number, to: number): boolean {
    const isDown = (this.#down.get(node) ?? []).some((span) => span.from <= to && span.to >= from);
    return !isDown && (this.#started.get(node) ?? Infinity) <= from;
  }

  get downs(): ReadonlyMap<string, readonly Span[]> {
    return this.#down;
  }

  get nodes(): Iterable<string> {
    return this.#started.keys();
  }
}

const endsOf = (pair: string) => pair.split(">");

const rank = ({ node }: TraceEvent) => (node === labLane ? 0 : 1);

/** Sorts by time. At equal times the lab's actions come first, because they cause the rest. */
function inTime(events: readonly TraceEvent[]): TraceEvent[] {
  return [...events].sort((a, b) => a.at - b.at || rank(a) - rank(b));
}

function beliefsOf(events: readonly TraceEvent[]): Map<string, Belief[]> {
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
  events: readonly TraceEvent[],
  { settleMs, slowMs }: MembershipBounds,
): Verdict {
  const ordered = inTime(events);
  const faults = new Faults(ordered, slowMs);
  const convictions = [...beliefsOf(ordered).values()].flat().filter(({ status }) => status === "dead");
  const verdicts = verdictsOf("membership accuracy", convictions.length);
  for (const { about, at: time, event } of convictions.sort((a, b) => a.at - b.at)) {
    if (!faults.isWell(about, time - settleMs, time)) continue;
    return verdicts.invalid(
      `${event.node} convicted ${about}, which ran and could be reached.`,
      [],
      [
        `${event.node} called ${about} dead ${at(event)}.`,
        `For ${settleMs} ms before, ${about} was neither stopped nor paused, and none of its links was cut or changed.`,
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
export function checkCompleteness(
  events: readonly TraceEvent[],
  { noticeMs, slowMs }: MembershipBounds,
): Verdict {
  const ordered = inTime(events);
  const faults = new Faults(ordered, slowMs);
  const beliefs = beliefsOf(ordered);
  const end = ordered.at(-1)?.at ?? 0;
  let judged = 0;
  for (const [node, spans] of faults.downs) {
    for (const { from, to, event } of spans) {
      const until = from + noticeMs;
      if (to < until || end < until) continue;
      judged += 1;
      for (const observer of faults.nodes) {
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
            `${observer} ran all the time, yet ${noticeMs} ms later it still held ${node} for ${belief.status} (since ${(belief.at / 1000).toFixed(3)} s).`,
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

/**
 * Tells the outline which versions of eventual keys each node holds, and which writes they have knowingly replaced.
 *
 * A replica drops a version only for one whose writer had seen it. There are two exceptions: last-write-wins, which
 * says so in an event, and the dots of a node that has lost its disk or its clock, which may stand for other writes.
 */
import { nodeOf } from "../../../../clock/dotted.ts";
import type { TimeMs } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import {
  type Copies,
  holding,
  isAmong,
  type KeyState,
  replacing,
  versionsIn,
  type Write,
} from "../../../../trace/outline/copies.ts";
import type { Table } from "../../../../trace/outline/journal.ts";
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { isSeen, partsOf, seenOf } from "../replicas/contexts.ts";
import { inferStored } from "../replicas/old-recordings.ts";
import { type CopyReport, type Report, reportOf } from "../replicas/reports.ts";
import type { RecentExecutions } from "./executions.ts";

const handoverMsMax = 60_000;
/** With more keys than this, a handover counts as what its sender holds when it arrives. */
const handoverKeysMax = 500;

interface Handover {
  readonly at: TimeMs;
  readonly keys: ReadonlyMap<string, KeyState>;
}

export class Versions implements Watcher {
  readonly #parts: Parts;
  readonly #copies: Copies;
  readonly #executions: RecentExecutions;
  /** The nodes that have lost their disk or their clock. */
  readonly #forgetful: Table<string, true>;
  /** For old recordings, what was held when a handover was sent: by its message, and by its last receiver. */
  readonly #handovers: Table<string, Handover>;

  constructor(parts: Parts, copies: Copies, executions: RecentExecutions) {
    this.#parts = parts;
    this.#copies = copies;
    this.#executions = executions;
    this.#forgetful = parts.journal.table();
    this.#handovers = parts.journal.table();
  }

  take(event: RecordedEvent): void {
    if (event.name === "HANDOVER") return this.#carry(event);
    if (event.type !== "local" || event.name === "request" || event.name === "reply") return;
    const [{ name, key }, copies, report] = [event, this.#copies, reportOf(event)];
    if (name === "wipe" || name === "old-disk" || fieldOf(event, "clock") === "lost")
      this.#forgetful.set(holderOf(event), true);
    // `Copies` takes the listings of all kinds of node.
    else if (report !== null && report.reason !== "listing")
      for (const copy of report.copies)
        copies.set(copy.key, this.#after(copies.of(copy.key), event, report, copy), event);
    else if (key !== undefined && name === "repeated")
      copies.set(key, this.#repeated(copies.of(key), event), event);
    else if (key !== undefined && (name === "renamed" || name === "discarded"))
      copies.set(key, this.#rewritten(copies.of(key), event), event);
  }

  pass(now: TimeMs): void {
    this.#handovers.deleteIf(({ at }) => now - at > handoverMsMax);
  }

  #after(
    state: KeyState,
    event: RecordedEvent,
    { node, reason }: Report,
    { key, target, dots }: CopyReport,
  ): KeyState {
    if (event.name === "stored") return this.#stored(state, event);
    if (dots === undefined) {
      const given = versionsIn(
        this.#handovers.get(node)?.keys.get(key) ?? state,
        detailOf(event, "handover").from ?? "",
      );
      // An old recording does not say which of them the node keeps, so all count until it does.
      return holding(state, node, [...new Set([...versionsIn(state, node), ...given])]);
    }
    if (dots.length > 0) return this.#merged(state, node, dots, target);
    if (event.name === "hints-delivered")
      return holding(this.#merged(state, node, versionsIn(state, target!), target), node, none, target);
    const isPurged = (write: Write) => reason === "purge" && isAmong(write, versionsIn(state, node));
    return holding(
      { ...state, writes: state.writes.filter((write) => !isPurged(write)) },
      node,
      none,
      target,
    );
  }

  /** A tombstone that is purged at once counts here, because the delete has done what it should. */
  #stored(state: KeyState, event: RecordedEvent): KeyState {
    const { node, request } = event;
    const before = versionsIn(state, node);
    const { dot = "", dots: after = inferStored(event, before) } = detailOf(event, "stored");
    const hasDot = ({ versions }: Pick<Write, "versions">) => versions.includes(dot);
    if (request === undefined || state.copies.some(hasDot) || nodeOf(partsOf(dot)[0]) !== node)
      return this.#merged(state, node, after);
    const asked = this.#parts.requests.of(event)?.asked;
    const read = asked && seenOf(asked);
    const isReplaced = (version: string) =>
      !after.includes(version) && (before.includes(version) || (read != null && isSeen(version, read)));
    const replaced = replacing(
      state,
      [dot],
      (write) => !write.isListed && !write.isDiscarded && write.versions.some(isReplaced),
    );
    const written = this.#copies.written(replaced, event, dot);
    const twins = asked && asked.op !== "get" ? this.#executions.add(asked, event, state) : none;
    return holding(withTwins(written, dot, twins), node, after);
  }

  /** A recognised retry may be the first attempt that is acknowledged. */
  #repeated(state: KeyState, event: RecordedEvent): KeyState {
    const [{ dot }, asked] = [detailOf(event, "repeated"), this.#parts.requests.of(event)?.asked];
    const isOpen = ({ versions, acknowledged }: Write) => versions[0] === dot && acknowledged === undefined;
    if (asked === undefined) return state;
    return { ...state, writes: state.writes.map((write) => (isOpen(write) ? { ...write, asked } : write)) };
  }

  #rewritten(state: KeyState, event: RecordedEvent): KeyState {
    const renamed = detailOf(event, "renamed");
    if (event.name === "renamed")
      return replacing(state, [renamed.dot ?? ""], (write) => isAmong(write, [renamed.was ?? ""]));
    const { dot = "", by = "" } = detailOf(event, "discarded");
    if (this.#executions.isHarmless(event.key!, dot, by))
      return replacing(state, [by], (write) => isAmong(write, [dot]) && !isAmong(write, [by]));
    const discarded = (write: Write): Write => ({
      ...write,
      isDiscarded: true,
      versions: write.versions.filter((version) => version !== by),
    });
    return {
      ...state,
      writes: state.writes.map((write) => (write.versions[0] === dot ? discarded(write) : write)),
    };
  }

  #merged(state: KeyState, node: string, after: readonly string[], place = ""): KeyState {
    const before = versionsIn(state, node, place);
    const isReplaced = (write: Write) =>
      !isAmong(write, after) &&
      isAmong(write, before) &&
      !write.isDiscarded &&
      !this.#forgetful.get(partsOf(write.versions[0]!)[0]);
    return holding(replacing(state, after, isReplaced), node, after, place);
  }

  #carry({ type, node, message, at }: RecordedEvent): void {
    const { all } = this.#copies;
    if (type === "send" && all.size <= handoverKeysMax)
      this.#handovers.set(message!, { at, keys: new Map(all) });
    if (type === "receive")
      this.#handovers.set(node, this.#handovers.get(message) ?? { at, keys: new Map() });
  }
}

/** The versions that the attempts of one write have made stand for each other. */
function withTwins(state: KeyState, dot: string, twins: readonly string[]): KeyState {
  if (twins.length === 0) return state;
  const earlier = replacing(state, [dot], (write) => isAmong(write, twins) && !isAmong(write, [dot]));
  return replacing(earlier, twins, ({ versions }) => versions[0] === dot);
}

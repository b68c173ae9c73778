/**
 * The incremental fold behind an outline. Its memory grows only with the number of faults.
 *
 * Its watchers need the events in the order of time, but the lanes of real nodes arrive in batches, one after the other.
 * Waiting for the order to be certain would delay each row. So the fold goes ahead, and for a late event it undoes the
 * newer ones and takes them again. The result depends neither on the order of arrival nor on when it is read.
 */
import { outlinerFor } from "../../kinds/outliners.ts";
import { clusterOf, defaultCluster, startsCluster } from "../cluster.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { lowerBound, timeOrder } from "../event-log.ts";
import type { TimeMs } from "../../ids.ts";
import { conditionsOf, setsConditions } from "../conditions.ts";
import type { SessionChart } from "../impact/sums.ts";
import { endsSpan, failureOf } from "../imported/imported.ts";
import { isMisbehaviour } from "../misbehaviour.ts";
import { detailOf } from "../../events/typed.ts";
import { writtenText } from "../imported/written.ts";
import { Changes } from "./changes.ts";
import { Phases } from "./phases.ts";
import type { Phase } from "../impact/phases.ts";
import { Checks } from "./checks.ts";
import { Faults } from "./faults.ts";
import { Findings } from "./findings.ts";
import { Journal } from "./journal.ts";
import type { Parts, Watcher } from "./kind.ts";
import { Loads } from "./loads.ts";
import { Margins } from "./margins.ts";
import { Requests } from "./requests.ts";
import { RetriedRequests } from "./retried-requests.ts";
import { Throughput } from "./throughput.ts";
import { Revisions } from "./revisions.ts";
import { rowOf, Rows } from "./rows.ts";
import { HandMode } from "./hand-mode.ts";
import { HandRows, isOfConsensus } from "./hand-rows.ts";
import { Facts } from "./facts.ts";
import { FaultPeriods } from "./fault-periods.ts";
import { withImpacts } from "./impacts.ts";
import { FaultStream } from "./fault-stream.ts";
import { changesModel } from "../faults/intervals.ts";

/** At least so many of the newest events can be undone. */
const undoableMin = 5_000;
/** While nobody reads the outline, events are taken in batches of this size, so that few are undone. */
const batchSize = 2_000;

const secondOf = ({ at }: RecordedEvent): number => Math.floor(at / 1_000);

/** The rows for failures that an event reports by itself: in an imported log, or of a process that misbehaves. */
function reportWatcher({ journal, rows, requests, faults }: Parts): Watcher {
  const reported = journal.table<string, true>();
  return {
    take(event) {
      if (event.op !== "internal") return;
      const failure = failureOf(event);
      if (failure !== null) {
        const name = endsSpan(event) ? writtenText(event).replace(/^end of /, "") : writtenText(event);
        const row = rowOf("request", event, `${name}, at ${event.node}`);
        rows.add({ ...row, status: "failed", outcome: failure || "failed" });
        for (const what of ["requests", "failed"] as const) requests.buckets.count(what, event.at, 1);
      } else if (isMisbehaviour(event)) {
        const { kind, text = `${event.node} misbehaved` } = detailOf(event, "misbehaved");
        const name = `${event.node} ${kind}`;
        if (!reported.get(name)) faults.add(event, { kind: "violation", title: text });
        reported.set(name, true);
      }
    },
  };
}

export class OutlineFold {
  /** False after an event came too late to be put into its place. It was taken as the newest one instead. */
  isExact = true;
  readonly #journal = new Journal();
  readonly facts: Facts;
  readonly #span: { readonly from: TimeMs; to: TimeMs };
  readonly #conditionEvents: RecordedEvent[] = [];
  readonly #periods: FaultPeriods;
  readonly #phases: Phases;
  readonly #second = this.#journal.cell(Number.NEGATIVE_INFINITY);
  readonly #parts: Parts;
  readonly #watchers: readonly Watcher[];
  readonly #checks: Checks;
  readonly #handRows: HandRows;
  readonly #retried: RetriedRequests;
  readonly #throughput: Throughput;
  readonly #names: ReadonlySet<string>;
  readonly #revisions: Revisions;
  #waiting: RecordedEvent[] = [];
  /** The events that can be undone, and the position of the journal before each. */
  readonly #taken: RecordedEvent[] = [];
  readonly #positions: number[] = [];
  #settled: RecordedEvent | undefined;
  #arrivedIn = Number.NaN;
  #readAt: number | null = null;

  /** `first` is the session's first event, which names the kind of node. Whoever does not hold all events sets `factsMax`. */
  constructor(first: RecordedEvent, revisions = new Revisions(), factsMax = Infinity) {
    const journal = this.#journal;
    this.facts = new Facts(journal, factsMax, first.at);
    this.#span = { from: first.at, to: first.at };
    const cluster = startsCluster(first) ? first : undefined;
    const kind = outlinerFor(cluster === undefined ? defaultCluster : clusterOf(cluster));
    const rows = new Rows(journal);
    const hand = new HandMode(journal);
    const loads = new Loads(journal, rows, kind, hand);
    const stream = new FaultStream(journal);
    const requests = new Requests(journal, rows, loads, kind, hand, this.facts, stream);
    const throughput = (this.#throughput = new Throughput(journal, stream, this.facts, first.at));
    const changes = new Changes(journal, stream, first);
    const margins = new Margins(journal, changes);
    this.#phases = new Phases(
      { journal, changes, margins, facts: this.facts },
      throughput,
      kind.findsStaleReads === true,
    );
    this.#periods = new FaultPeriods(journal, rows);
    const faults = new Faults(journal, rows, loads, this.#periods, changes, stream, first);
    this.#parts = {
      cluster,
      journal,
      hand,
      rows,
      stream,
      requests,
      faults,
      changes,
      margins,
      facts: this.facts,
      findings: new Findings(journal, rows, this.facts),
    };
    this.#checks = new Checks(journal, rows);
    this.#handRows = new HandRows(this.#parts);
    this.#retried = new RetriedRequests(this.#parts, loads, this.facts, kind);
    this.#watchers = [
      hand,
      requests,
      this.#retried,
      throughput,
      this.#phases,
      faults,
      this.#handRows,
      reportWatcher(this.#parts),
      ...kind.watchers(this.#parts),
    ];
    this.#names = new Set([...kind.names, "stop", "misbehaved", "queue"]);
    this.#revisions = revisions;
  }

  /** Takes each event once, in any order. */
  take(events: readonly RecordedEvent[]): void {
    for (const event of events) {
      // One event of each second tells that time has passed.
      if (
        secondOf(event) !== this.#arrivedIn ||
        this.#matters(event) ||
        isOfConsensus(event) ||
        changesModel(event)
      )
        this.#waiting.push(event);
      this.#arrivedIn = secondOf(event);
      if (event.at > this.#span.to) this.#span.to = event.at;
      if (event.node === labLane && setsConditions(event)) this.#conditionEvents.push(event);
    }
    if (this.#waiting.length >= batchSize) this.#catchUp();
  }

  read(): Revisions {
    this.#catchUp();
    if (this.#readAt === this.#journal.position) return this.#revisions;
    this.#readAt = this.#journal.position;
    const { rows, requests, faults, findings } = this.#parts;
    const buckets = requests.buckets.read();
    const total = (what: "requests" | "failed") => buckets.reduce((sum, bucket) => sum + bucket[what], 0);
    const counts = {
      requests: total("requests"),
      failed: total("failed"),
      losses: findings.losses,
      faults: faults.count,
      ...(findings.limited.length > 0 && { limited: findings.limited }),
    };
    const listed = rows.read();
    this.#revisions.take({
      ...listed,
      rows: withImpacts(listed.rows, this.#phases.judged, this.#periods),
      counts,
      ...(buckets.length > 0 && { buckets }),
    });
    return this.#revisions;
  }

  /** From the first one with a request on. */
  phases(): Phase[] {
    this.#catchUp();
    return this.#phases.all;
  }

  /** The chart of requests. It is summed anew with each call. */
  chart(): SessionChart {
    this.#catchUp();
    const summed = this.facts.summed(this.#span.to);
    const throughput = this.#throughput.summed(summed.sums, this.#span.to);
    return {
      ...summed,
      ...(throughput && { throughput }),
      span: { ...this.#span },
      faults: this.#periods.charted,
      phases: this.#phases.all,
      conditions: conditionsOf(this.#conditionEvents.sort(timeOrder)),
    };
  }

  #matters(event: RecordedEvent): boolean {
    const { request, node, name } = event;
    return request !== undefined || node === labLane || this.#names.has(name) || failureOf(event) !== null;
  }

  #catchUp(): void {
    const fresh = this.#waiting.sort(timeOrder);
    const [oldest] = fresh;
    if (oldest === undefined) return;
    this.#waiting = [];
    if (this.#settled !== undefined && timeOrder(oldest, this.#settled) < 0) this.isExact = false;
    const kept = lowerBound(this.#taken, (event) => timeOrder(event, oldest) < 0);
    const undone = this.#taken.splice(kept);
    if (undone.length > 0) {
      this.#journal.undoTo(this.#positions.splice(kept)[0]!);
      this.#readAt = null;
    }
    for (const event of undone.length === 0 ? fresh : undone.concat(fresh).sort(timeOrder)) this.#step(event);
  }

  #step(event: RecordedEvent): void {
    this.#positions.push(this.#journal.position);
    if (this.#taken.push(event) > 2 * undoableMin) {
      this.#settled = this.#taken.splice(0, undoableMin).at(-1);
      this.#positions.splice(0, undoableMin);
      this.#journal.forgetBefore(this.#positions[0]!);
    }
    const second = secondOf(event);
    if (second > this.#second.value) {
      this.#second.value = second;
      for (const watcher of this.#watchers) watcher.pass?.(1_000 * second);
    }
    const isChange = this.#parts.stream.take(event);
    if (this.#matters(event)) this.#show(event);
    else if (isOfConsensus(event)) this.#handRows.take(event);
    if (isChange) this.#parts.faults.followModel(event);
  }

  #show(event: RecordedEvent): void {
    if (this.#checks.takes(event) || this.#retried.holdsBack(event)) return;
    const released = this.#retried.release(event);
    if (released !== undefined) for (const watcher of this.#watchers) watcher.take(released);
    for (const watcher of this.#watchers) watcher.take(event);
  }
}

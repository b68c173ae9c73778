/** The whole session in one strip: its requests, its faults and failures, and the part that the timeline shows. */
import { useMemo } from "react";
import type { TimeMs } from "../../shared/ids.ts";
import { isForeign } from "../../shared/trace/steps.ts";
import { bands, faultEndOf } from "../../shared/trace/faults/bands.ts";
import { clusterIn } from "../../shared/trace/cluster.ts";
import { countBetween, type Density } from "../../shared/trace/state/density.ts";
import { failuresIn } from "../../shared/trace/imported/highlights.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { Outline } from "../../shared/trace/outline/types.ts";
import type { TimeSpan } from "../../shared/trace/search/subject.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { useOutline } from "../base/session/use-outline.ts";
import { useLab } from "../base/store.ts";
import { FailedSign } from "../base/ui/failed-sign.tsx";
import { useDensity } from "../base/use-density.ts";
import styles from "./transport.module.css";

const columns = 120;
/** The strip of a live session grows in steps of this length. */
const strideMs = 500;

interface Column {
  all: number;
  failed: number;
}

function countRequests({ buckets = [] }: Outline, first: TimeMs, stepMs: number): Column[] {
  const counts = Array.from({ length: columns }, () => ({ all: 0, failed: 0 }));
  for (const { from, to, requests, failed } of buckets) {
    const at = (from + to) / 2;
    const column = counts[Math.max(0, Math.min(columns - 1, Math.floor((at - first) / stepMs)))]!;
    column.all += requests;
    column.failed += failed;
  }
  return counts;
}

/** For sessions whose nodes take no requests. `density` is given while the page holds only a part of the events. */
function countEvents(eventLog: EventLog, density: Density | null, stepMs: number): Column[] {
  return Array.from({ length: columns }, (_, index) => {
    const from = eventLog.first + index * stepMs;
    const ofLanes =
      density === null
        ? eventLog.lanes.map((node) =>
            eventLog.span(node, from, from + stepMs).reduce((start, end) => end - start),
          )
        : countBetween(density, eventLog.lanes, from, from + stepMs).map(([, count]) => count);
    return { all: ofLanes.reduce((sum, count) => sum + count, 0), failed: 0 };
  });
}

/** A single request can be seen beside thousands. */
function ticksOf(counts: readonly Column[], part: keyof Column): string {
  const most = Math.max(3, ...counts.map(({ all }) => all));
  const tick = (amount: number, index: number) =>
    `M${(100 * (index + 0.5)) / columns} 8v${-2 - 4.5 * Math.sqrt(amount / most)}`;
  return counts.map((column, index) => (column[part] === 0 ? "" : tick(column[part], index))).join("");
}

export function Overview({ inSight }: { readonly inSight: TimeSpan | null }) {
  const eventLog = useLab((state) => state.eventLog);
  const end = useLab((state) =>
    state.mode.kind === "live" ? Math.ceil(state.eventLog.last / strideMs) * strideMs : state.eventLog.last,
  );
  const isReading = useLab((state) => state.loading !== null);
  const isFollowing = useLab((state) => state.following);
  const notes = useAnnotations((state) => state.notes);
  const density = useDensity();
  const length = Math.max(end - eventLog.first, 1e-3);
  const outline = useOutline();
  const counts = useMemo(() => {
    const hasRequests =
      !isForeign(eventLog) && (outline.counts.requests > 0 || clusterIn(eventLog).features.includes("keys"));
    return hasRequests
      ? countRequests(outline, eventLog.first, length / columns)
      : countEvents(eventLog, density, length / columns);
    // oxlint-disable-next-line react/exhaustive-deps
  }, [eventLog, outline, density, length, isReading]);
  const xOf = (at: TimeMs) => Math.min(100, Math.max(0, (100 * (at - eventLog.first)) / length));
  const pathOf = (kinds: readonly string[], top: number) =>
    bands(eventLog)
      .filter(({ kind }) => kinds.includes(kind))
      .map((band) => ({ from: band.from, to: faultEndOf(band) }))
      .map(
        ({ from, to }) =>
          `M${xOf(from)} ${top}H${Math.max(xOf(from) + 0.2, xOf(to ?? end))}V10H${xOf(from)}Z`,
      )
      .join("");
  const failed = new Set(
    failuresIn(eventLog).map(({ at }) => Math.min(99, Math.max(1, Math.round(xOf(at))))),
  );
  const left = inSight === null ? 0 : Math.min(99, xOf(inSight.from));
  return (
    <>
      <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden>
        <path className={styles["cuts"]} d={pathOf(["partition"], 0)} />
        <path className={styles["faults"]} d={pathOf(["down", "paused", "link"], 8.8)} />
        <path className={styles["gaps"]} d={pathOf(["gap"], 0.5)} />
        <path className={styles["ticks"]} d={ticksOf(counts, "all")} />
        <path className={styles["failed"]} d={ticksOf(counts, "failed")} data-failed />
        <path className={styles["notes"]} d={notes.map(({ at }) => `M${xOf(at)} 0v4`).join("")} />
      </svg>
      {[...failed].map((x) => (
        <span key={x} className={styles["failure"]} style={{ left: `${x}%` }} aria-hidden>
          <FailedSign />
        </span>
      ))}
      {inSight !== null && (
        <div
          className={styles["sight"]}
          style={{
            left: `${left}%`,
            width: `${Math.max(1, (isFollowing && !isForeign(eventLog) ? 100 : xOf(inSight.to)) - left)}%`,
          }}
        />
      )}
    </>
  );
}

/** Bands: the fault intervals of processes and links, which the timeline draws, and the questions about them. */
import type { TimeMs } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import type { EventLog } from "../event-log.ts";
import { faultIntervals, type Interval, isSetting, type Setting } from "./intervals.ts";

export type Band = Exclude<Interval, Setting>;

const bandsAmong = oncePer((all: readonly Interval[]) =>
  all.filter((each): each is Band => !isSetting(each)),
);

/** In the order in which they began. The same array as long as the list of intervals is the same. */
export const bands = (eventLog: EventLog): readonly Band[] => bandsAmong(faultIntervals(eventLog));

/** The bands that have begun at this moment, and have not ended. */
export const bandsAt = (eventLog: EventLog, at: TimeMs): Band[] =>
  bands(eventLog).filter(({ from, to }) => from <= at && at < (to ?? Infinity));

/** Whether the band cuts the link "a>b". With `at`, the link must not have been opened by then. */
export const stopsLink = (band: Band, link: string, at: TimeMs = -Infinity): boolean =>
  band.kind === "partition"
    ? band.cut.includes(link) && at < (band.opened[link] ?? Infinity)
    : band.kind === "link" && band.isBlocked && band.link === link;

/** When a band stops being a fault; null while it is one. A removed node stays down, but nobody misses it. */
export const faultEndOf = (band: Interval): TimeMs | null =>
  (band.kind === "down" ? band.signs.find(({ how }) => how === "removed")?.at : undefined) ?? band.to;

/** The bands as they were at a moment: nothing in them tells of what happened later. */
export const bandsUntil = (all: readonly Band[], at: TimeMs): readonly Band[] =>
  all.filter((band) => band.from <= at).map((band) => asOf(band, at));

function asOf(band: Band, at: TimeMs): Band {
  if (band.kind === "restart") return band;
  const { to, endEvent } = (band.to ?? Infinity) > at ? { to: null, endEvent: null } : band;
  if (band.kind === "down") {
    const signs = band.signs.filter((sign) => sign.at <= at);
    const { spawn, ...rest } = band;
    return {
      ...rest,
      to,
      endEvent,
      how: signs.at(-1)!.how,
      signs,
      ...(spawn && spawn.at <= at && { spawn }),
    };
  }
  if (band.kind === "gap") return { ...band, to, endEvent, events: to === null ? null : band.events };
  if (band.kind !== "partition") return { ...band, to, endEvent };
  const opened = Object.fromEntries(Object.entries(band.opened).filter(([, since]) => since <= at));
  return { ...band, to, endEvent, opened, stages: band.stages.filter((stage) => stage.at <= at) };
}

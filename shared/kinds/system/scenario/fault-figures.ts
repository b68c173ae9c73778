/** The faults of a run of real servers, with the bytes and connections that they met. */
import type { TimeMs } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { bytesText } from "../../../text/size.ts";
import { type RecordedEvent } from "../../../trace/event.ts";
import { isHeld } from "../../../trace/outside.ts";
import { bytesOf } from "../trace/held.ts";
import { roughDuration } from "../../../scenario/phrases.ts";
import type { RunRecord } from "../../../scenario/run.types.ts";
import { type FaultCase, faultsIn } from "../../../trace/fault-cases.ts";
import { detailOf } from "../../../trace/typed.ts";

/** All cases of one fault. */
export interface FaultEffect {
  /** "partition A | B C", "kill B". */
  readonly fault: string;
  readonly times: number;
  /** How long they lasted together. */
  readonly ms: TimeMs;
  /** The bytes between nodes that a cut or a pause has held, or that have passed a slow or lossy link. */
  readonly heldBytes?: number;
  readonly passedBytes?: number;
  readonly droppedDatagrams?: number;
  readonly resetConnections?: number;
  readonly lostAnswers?: number;
  /** The recording was limited, so the amounts are lower bounds. */
  readonly isPartial?: true;
}

const sum = (numbers: readonly number[]) => numbers.reduce((all, one) => all + one, 0);
const amounts = ["heldBytes", "passedBytes", "droppedDatagrams", "resetConnections", "lostAnswers"] as const;

/** In the order of their first cases. A fault that was not undone lasts until `end`, a time of the events. */
export function faultEffectsOf(
  record: Pick<RunRecord, "events" | "calls" | "span">,
  end: TimeMs,
): FaultEffect[] {
  const byName = Map.groupBy(faultsIn(record), ({ name }) => name);
  return [...byName].map(([fault, cases]) => {
    const met = cases.map((each) => amountsOf(each, record.events, lengthOf(each, end)));
    const had = amounts.filter((name) => name in met[0]!);
    return {
      fault,
      times: cases.length,
      ms: Math.round(sum(cases.map((each) => lengthOf(each, end)))),
      ...Object.fromEntries(had.map((name) => [name, sum(met.map((one) => one[name] ?? 0))])),
      ...(cases.some(({ isPartial, kind }) => isPartial && kind !== "other" && kind !== "answers") && {
        isPartial: true,
      }),
    };
  });
}

const lengthOf = ({ from, to, event }: FaultCase, end: TimeMs): TimeMs => Math.min(to - from, end - event.at);

function amountsOf(
  { kind, event, links, stopped }: FaultCase,
  events: readonly RecordedEvent[],
  ms: TimeMs,
): Pick<FaultEffect, (typeof amounts)[number]> {
  if (event.name === "reset") return { resetConnections: detailOf(event, "reset").connections ?? 0 };
  if (kind === "answers") return { lostAnswers: stopped.length };
  if (links.size === 0 && kind !== "pause") return {};
  const met = events.filter(
    ({ at, node, peer }) => at >= event.at && at <= event.at + ms && links.has(`${node}>${peer}`),
  );
  // Bytes of TCP are lost too, when their connection ends while they are held. Only a datagram is dropped at once.
  const unheld = met.filter((each) => each.type === "send" && !isHeld(each));
  const messages = new Set(unheld.map(({ message }) => message));
  const droppedDatagrams = met.filter(
    (each) =>
      each.type === "lost" && messages.has(each.message) && detailOf(each, "lost").reason !== "unreachable",
  ).length;
  return kind === "link"
    ? { droppedDatagrams, passedBytes: sum(met.filter(({ type }) => type === "send").map(bytesOf)) }
    : { droppedDatagrams, heldBytes: sum(stopped.filter(isHeld).map(bytesOf)) };
}

/** "partition A | B C, for 3.1 s: held 12 kB". */
export function describeFaultEffect(effect: FaultEffect): string {
  const {
    fault,
    times,
    ms,
    heldBytes,
    passedBytes,
    droppedDatagrams = 0,
    resetConnections,
    lostAnswers,
    isPartial,
  } = effect;
  const amount = (bytes: number) => `${isPartial ? "at least " : ""}${bytesText(bytes)}`;
  const parts = [
    heldBytes ? `held ${amount(heldBytes)}` : [],
    passedBytes ? `${amount(passedBytes)} passed` : [],
    droppedDatagrams > 0 ? `dropped ${plural(droppedDatagrams, "datagram")}` : [],
    resetConnections === undefined ? [] : `ended ${plural(resetConnections, "connection")}`,
    lostAnswers === undefined ? [] : `lost ${plural(lostAnswers, "answer")}`,
  ].flat();
  if (parts.length === 0 && (heldBytes ?? passedBytes) !== undefined)
    parts.push(isPartial ? "its traffic was not recorded" : "met no traffic between nodes");
  const length = ms === 0 ? "" : ` for ${roughDuration(ms)}`;
  const when = times === 1 ? length : `, ${times} times${length === "" ? "" : `,${length} in all`}`;
  return `${fault}${when}${parts.length === 0 ? "" : `: ${listed(parts)}`}`;
}

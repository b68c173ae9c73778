/** What a request still waits for while messages are delivered by hand. */
import type { TimeMs } from "../../ids.ts";
import { readerOf } from "../../kinds/readers.ts";
import { bandsAt, stopsLink } from "../faults/bands.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import { handPeriod, isOutstanding, momentAfter } from "../hand.ts";
import { isReply, requestOf } from "./requests.ts";
import { eventsOfRequest } from "../search/subjects.ts";
import { lifetimesOf } from "../faults/intervals.ts";

interface Awaited {
  /** "waits, 1 of 2 acks (W = 2)" */
  readonly label: string;
  readonly sentences: string;
  /** The sends of the waiting messages that may help it. */
  readonly waiting: readonly RecordedEvent[];
}

/** Null unless the request was open at the time `until`, in delivery by hand. Null as a time is the end of the log. */
export function awaitedBy(eventLog: EventLog, began: RecordedEvent, until: TimeMs | null): Awaited | null {
  const [now, request] = [momentAfter(until), requestOf(began)];
  if (request === undefined || handPeriod(eventLog, now) === undefined) return null;
  const events = eventsOfRequest(eventLog, request).filter(({ at }) => at <= now.at);
  const exits = lifetimesOf(eventLog).exitsOf(began.node);
  if (events.some(isReply) || exits.some(({ at }) => began.at <= at && at <= now.at)) return null;
  const need = readerOf(eventLog).needOf?.(eventLog, { began, events, until });
  if (need === undefined) return null;
  const at = until ?? eventLog.last;
  const faults = bandsAt(eventLog, at);
  const isBlocked = ({ node, peer }: RecordedEvent) =>
    faults.some((band) =>
      band.kind === "down" || band.kind === "paused"
        ? band.node === peer
        : stopsLink(band, `${node}>${peer}`, at),
    );
  const waiting = need.helpful.filter((send) => isOutstanding(eventLog, send, now));
  if (need.needsCommand === true || !waiting.every(isBlocked))
    return { label: need.label, sentences: need.sentence, waiting };
  return waiting.length === 0
    ? {
        label: `${need.label}; time must pass`,
        sentences: `${need.sentence} No waiting message advances the request, so time must pass.`,
        waiting,
      }
    : {
        label: `${need.label}; blocked`,
        sentences: `${need.sentence} A fault blocks its messages, so the fault must end or time must pass.`,
        waiting,
      };
}

/** The way of a request as the inspector shows it: a sentence, and one line for each of its parts. */
import type { TimeMs } from "../../shared/ids.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { Flow, FlowStep } from "../../shared/trace/clients/requests.ts";
import { detailOf } from "../../shared/events/typed.ts";
import { duration } from "./format.ts";

export interface Fate {
  readonly fate: "counted" | "late" | "lost" | "refused" | "waiting";
  readonly said: string;
}

export interface WayLine extends Fate {
  readonly label: string;
  readonly from: TimeMs;
  /** Null when it lasts to the end of the way. */
  readonly to: TimeMs | null;
  /** The ids of its events. A click selects the first. */
  readonly events: readonly number[];
}

export interface Way {
  readonly label: string;
  readonly summary: string;
  /** The first line is that of the client. */
  readonly lines: readonly WayLine[];
  /** The end of the time scale. */
  readonly end: TimeMs;
}

export function describeOutcome({ began, reply }: Flow): string {
  if (reply === undefined) return "There is no response yet.";
  const [after, error] = [duration(reply.at - began.at), detailOf(reply, "reply").error];
  return error === undefined
    ? `Done after ${after}.`
    : `Failed after ${after}: ${error.replaceAll("_", " ")}.`;
}

export function wayOfSteps(eventLog: EventLog, flow: Flow, label: string, summary: string): Way {
  const client: FlowStep = { label: `client to ${flow.began.node}`, first: flow.began, last: flow.reply };
  const lines = [client, ...flow.steps].map((step) => {
    const { label, first, last = first } = step;
    const fate = { ...fateOf(eventLog, step), ...(step === client && { said: "" }) };
    return { label, ...fate, from: first.at, to: last.at, events: [first.id, last.id] };
  });
  return { label, summary, lines, end: Math.max(...lines.map(({ to }) => to)) };
}

function fateOf(eventLog: EventLog, { first, last, isLate }: FlowStep): Fate {
  if (last !== undefined) {
    const said = last === first ? "✓" : `✓ ${duration(last.at - first.at)}`;
    return isLate === true ? { fate: "late", said: `${said}, not needed` } : { fate: "counted", said };
  }
  const lost = first.message === undefined ? undefined : eventLog.lost(first.message);
  if (lost === undefined) return { fate: "waiting", said: "… no response" };
  return { fate: "lost", said: `✕ lost: ${detailOf(lost, "lost").reason ?? "no reason given"}` };
}

/** The account of an episode: why it happened, and the steps that led to it. Its words are those of the window. */
import type { TimeMs } from "../../ids.ts";
import { listed } from "../../text/listed.ts";
import { withCommas, counted } from "../../text/phrases.ts";
import { elapsed } from "../../text/time.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { reportsFailure } from "../../trace/proof.ts";
import { hasTimes } from "../../trace/imported/times.ts";
import { explainRow } from "../causes/rows.ts";
import type { Comparison, Inquiry, ShownSentence, Stage } from "../explanation.ts";
import { explainReported } from "../failure.ts";
import type { Step } from "../steps/types.ts";
import { laneText, stepText } from "../steps/words.ts";
import type { Episode } from "./episodes.ts";
import { byOutcome, describeRow } from "./groups.ts";

export interface Account {
  readonly paragraphs: readonly string[];
  readonly stages?: readonly Stage[] | undefined;
  readonly comparison?: Comparison | undefined;
  readonly steps: readonly ShownSentence[];
}

const shortSessionMs = 10_000;
const keysNamedMax = 8;

/** The time since the session began. Empty if it has only an order. */
export function describeMoment(eventLog: EventLog, at: TimeMs): string {
  if (!hasTimes(eventLog)) return "";
  return elapsed(at - eventLog.first, eventLog.last - eventLog.first < shortSessionMs ? 1 : 100);
}

export function describeKeys(rows: Episode["rows"]): string {
  const keys = [...new Set(rows.flatMap(({ subject }) => subject.key ?? []))];
  if (keys.length === 0) return "";
  return ` on ${keys.length > keysNamedMax ? counted(keys.length, "key") : listed(keys)}`;
}

function describeGroup(eventLog: EventLog, { rows, example, kind }: Episode): string[] {
  if (rows.length === 1) return [];
  const shown = `The example below is “${describeRow(example)}”.`;
  if (kind === "load" || kind === "demonstration" || kind === "task") return [shown];
  const times = [...new Set([rows[0]!, rows.at(-1)!].map(({ at }) => describeMoment(eventLog, at)))];
  const when = times.length === 1 ? ` at ${times[0] || "unknown times"}` : ` between ${times.join(" and ")}`;
  const outcomes = byOutcome(rows).map((same) => `${withCommas(same.length)} with “${same[0]!.outcome}”`);
  const facts = `${when}${describeKeys(rows)}${kind === "request" && outcomes.length > 1 ? `: ${listed(outcomes)}` : ""}`;
  return [
    `${kind === "request" && example.subject.request !== null ? "They were sent" : "This happened"}${facts}. ${shown}`,
  ];
}

function describeStep(step: Step): ShownSentence {
  const { effects = [], verdict, events } = step;
  const words = [[laneText(step), stepText(step)].filter(Boolean).join(": "), ...effects].join("; ");
  return { words: verdict === "wrong" ? `${words} [the contradiction]` : words, events };
}

export function accountOf(inquiry: Inquiry, episode: Episode): Account {
  const { eventLog } = inquiry;
  const event = eventLog.event(episode.example.events[0] ?? 0);
  const explanation =
    event && reportsFailure(event) ? explainReported(eventLog, event) : explainRow(inquiry, episode.example);
  const group = describeGroup(eventLog, episode);
  if (explanation === null) return { paragraphs: group, steps: [] };
  const { answer, stages, comparison, sentences, list } = explanation;
  const timeOf = ({ events }: ShownSentence) => eventLog.event(events.at(-1) ?? 0)?.at ?? eventLog.last;
  if (list === undefined)
    return {
      paragraphs: stages ? group : [...group, answer],
      stages,
      comparison,
      steps: sentences.toSorted((a, b) => timeOf(a) - timeOf(b)),
    };
  const headline = answer === `${episode.title}.` ? [] : [answer];
  return {
    paragraphs: [...group, [...headline, ...sentences.map(({ words }) => words)].join(" ")],
    steps: list.steps.filter(({ fold }) => fold === undefined).map(describeStep),
  };
}

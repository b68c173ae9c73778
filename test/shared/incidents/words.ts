/** The words that the outline and Why have for an incident, without what differs between two runs of it by chance. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { explainRow } from "../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../shared/explain/explanation.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import type { OutlineRow } from "../../../shared/trace/outline/types.ts";
import { recorded } from "../trace/events.ts";
import { rowsDuring } from "./blame.ts";
import type { PlayedIncident } from "./play.ts";

const nodes = String.raw`node-\d+(?:(?:, | and )node-\d+)*`;

/** Times, terms, and the nodes that have won a race between healthy ones. */
const byChance: readonly RegExp[] = [
  /\b\d[\d.,]* (µs|ms|s)\b/g,
  /\d\d:\d\d:\d\d\.\d+/g,
  /(?<=term )\d+/g,
  new RegExp(`${nodes}(?= responded to the read| voted for it| had stored it in the Raft log)`, "g"),
  new RegExp(
    `(?<=read was served by |write was acknowledged by |The leader )${nodes}(?=[,.]| committed)`,
    "g",
  ),
  new RegExp(
    `${nodes} stored the write( before the response to the client, and ${nodes} afterwards)?(?=\\.$)`,
    "g",
  ),
];

/** Who probes a killed node first is a race, and the counters of a restarted one count all gossip. */
export const tellsOfRace = (inquiry: Inquiry, row: OutlineRow): boolean =>
  row.kind === "fault" &&
  /^(Who noticed|How (did|does) \S+ recover)/.test(explainRow(inquiry, row)?.question ?? "");

function lineOf(inquiry: Inquiry, row: OutlineRow): string {
  const event = inquiry.eventLog.event(row.events[0]!)!;
  // What a wiped disk held depends on the keys of earlier incidents.
  const isWipe = event.name === "wipe" && row.kind === "fault";
  const answer = isWipe || tellsOfRace(inquiry, row) ? undefined : explainRow(inquiry, row)?.answer;
  const line = [row.title, row.outcome, answer].filter(Boolean).join(" | ");
  // The timer that runs out first decides who wins an election.
  const named = row.kind === "leader" ? line.replaceAll(event.node, "the winner") : line;
  return byChance.reduce((words, pattern) => words.replace(pattern, "…"), named);
}

/** One line for each row: its title, outcome and answer. Rows about the keys of other incidents are left out. */
export function wordsOf(events: readonly RecordedEvent[], played: PlayedIncident): string[] {
  const { eventLog, causality } = recorded(events);
  const inquiry = new Inquiry(eventLog, causality);
  return rowsDuring(outlineOf(eventLog).rows, played)
    .filter(({ subject }) => subject.key?.startsWith(played.incident.key) ?? true)
    .map((row) => lineOf(inquiry, row))
    .sort();
}

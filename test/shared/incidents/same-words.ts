/** Compares the words of the outline and of Why for one incident: live, reopened, and replayed from its saved scenario. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { explainRow } from "../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../shared/explain/explanation.ts";
import { fromColumns, toColumns } from "../../../shared/formats/html-page/columns.ts";
import { HandEvents } from "../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import type { Incident } from "./incidents.ts";
import { tellsOfRace } from "./words.ts";
import { play } from "./play.ts";

/** By key: the incidents with a fault that only scenarios have. A lab cannot make it, so a saved scenario lacks it. */
const unsavable: ReadonlySet<string> = new Set(["draft", "parcel"]);

interface Line {
  /** The row's title and outcome, and the answer of Why. */
  readonly words: string;
  /** The steps of Why. They name single messages, whose order differs from run to run. So does the account of a kill or a restart. */
  readonly steps: string;
}

const whole = ({ words, steps }: Line) => `${words} | ${steps}`;

const withoutTimes = (words: string): string =>
  words.replace(/\b\d[\d.,]* (µs|ms|s)\b/g, "a while").replace(/\d\d:\d\d:\d\d\.\d+/g, "a time");

/** `outline` is the stored one, if it is not to be made of the events. */
export function linesOf(
  eventLog: EventLog,
  causality = new Causality(eventLog),
  outline = outlineOf(eventLog),
): Line[] {
  const inquiry = new Inquiry(eventLog, causality);
  return outline.rows
    .flatMap((row) => [row, ...(row.rows ?? [])])
    .map((row) => {
      const { answer, sentences = [] } = explainRow(inquiry, row) ?? {};
      // How long a fault has lasted is a time.
      const outcome = row.outcome?.replace(/^for \d.*/, "");
      const isRace = tellsOfRace(inquiry, row);
      return {
        words: [row.title, outcome, !isRace && answer].filter(Boolean).join(" | "),
        steps: [...(isRace ? [answer] : []), ...sentences.map(({ words }) => words)].join(" "),
      };
    });
}

/** The lines that one side has more often than the other. */
function differences(name: string, live: readonly string[], other: readonly string[]): string[] {
  const unmatched = [...other];
  const missing = live.filter((line) => {
    const index = unmatched.indexOf(line);
    return index === -1 || unmatched.splice(index, 1).length === 0;
  });
  return [
    ...missing.map((line) => `not ${name}: ${line}`),
    ...unmatched.map((line) => `only ${name}: ${line}`),
  ];
}

/** Ways to plant a mistake. */
export interface Distortions {
  readonly recording?: (events: RecordedEvent[]) => RecordedEvent[];
  readonly scenario?: (text: string) => string;
}

/** Plays the incident. A window follows the events as they come, and asks after each step. */
export async function playLive(
  incident: Incident,
): Promise<{ events: readonly RecordedEvent[]; live: Line[] }> {
  const eventLog = new EventLog();
  const causality = new Causality(eventLog);
  let live: Line[] = [];
  const { events } = await play([incident], {
    afterStep(lab) {
      eventLog.append(lab.recorded().slice(eventLog.size));
      live = linesOf(eventLog, causality);
    },
  });
  return { events, live };
}

export async function otherWords(incident: Incident, distort: Distortions = {}): Promise<string[]> {
  const { events, live } = await playLive(incident);
  const stored = fromColumns(
    JSON.parse(JSON.stringify(toColumns(events))) as ReturnType<typeof toColumns>,
    1,
  );
  const reopened = linesOf(EventLog.of(distort.recording?.(stored) ?? stored));

  const ofReopened = differences("reopened", live.map(whole), reopened.map(whole));
  if (unsavable.has(incident.key)) return ofReopened;

  const { text } = savedScenario(new HandEvents().add(stored), { name: "saved" });
  const scenario = parseScenario(distort.scenario?.(text) ?? text, "saved.yaml");

  return [...ofReopened, ...closestReplay(incident, scenario, live)];
}

/** A session does not record its random choices, such as whose election timer is the shortest. So a few seeds are tried. */
function closestReplay({ needs }: Incident, scenario: Scenario, live: readonly Line[]): string[] {
  const seeds = needs === "raft" ? 200 : 12;
  const timeless = ({ words }: Line) => withoutTimes(words);
  let closest: string[] | null = null;
  for (let seed = 1; seed <= seeds && closest?.length !== 0; seed++) {
    const { record } = simulate({ scenario, seed, version: "", buggify: false, hasher: null });
    const found = differences(
      "replayed",
      live.map(timeless),
      linesOf(EventLog.of(record.events)).map(timeless),
    );
    if (found.length < (closest?.length ?? Infinity)) closest = found;
  }
  return closest!;
}

/** Simulates a lesson with its what-ifs and without them. A window loads this file only when it needs them. */
import type { Source } from "../../../contract/source.ts";
import type { TimeMs } from "../../../ids.ts";
import { codeFilesOf } from "../../../scenario/code-files.ts";
import { parseScenario } from "../../../scenario/parse.ts";
import { playedPart } from "../../../scenario/played-part.ts";
import { takesRarePaths } from "../../../scenario/rare-paths.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { messageIn, type WhatIf } from "../../../scenario/schema/what-if.ts";
import { scenarioToYaml } from "../../../scenario/write.ts";
import { virtualMsMax } from "../../../simulation/simulate.ts";
import { Simulation } from "../../../simulation/simulation.ts";
import type { SimulationResult } from "../../../simulation/types.ts";
import { listed } from "../../../text/listed.ts";
import type { Work } from "../../../work.ts";
import type { Both, Side } from "../../../trace/compare/comparison.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { EventLog } from "../../../trace/event-log.ts";
import { describeWhatIf, hitBy } from "./aims.ts";
import { unstaged, untilSettled, withTimeToSettle } from "./settling.ts";

export interface Played extends Pick<SimulationResult, "record" | "verdict"> {
  /** Ends when the run has settled. The record goes on beyond that. */
  readonly eventLog: EventLog;
}

/** The original run is on the left. */
export interface WhatIfRuns extends Both<Played> {
  /** The scenario of the changed run. */
  readonly scenario: Scenario;
  readonly seed: number;
  readonly whatIfs: readonly WhatIf[];
}

export const onBoth = <Value>(make: (side: Side) => Value): Both<Value> => ({
  left: make("left"),
  right: make("right"),
});

/** A few milliseconds of work. */
const happeningsAtOnce = 20;
/** A window holds all events of both runs. */
const eventsMax = 100_000;

function* playing(scenario: Scenario, seed: number): Work<SimulationResult> {
  const buggify = takesRarePaths(scenario);
  const simulation = new Simulation({ scenario, seed, version: "", buggify, hasher: null });
  const goesOn = () => simulation.virtualMs < virtualMsMax && simulation.events < eventsMax;
  do yield 0;
  while (goesOn() && simulation.advance(virtualMsMax, happeningsAtOnce));
  return simulation.result();
}

function* sharedBy(left: readonly RecordedEvent[], right: readonly RecordedEvent[]): Work<number> {
  const most = Math.min(left.length, right.length);
  for (let index = 0; index < most; index++) {
    if (index % 200 === 0) yield 0;
    if (JSON.stringify(left[index]) !== JSON.stringify(right[index])) return index;
  }
  return most;
}

/** Enough to know a run again. A recording also has verdicts, which are not a part of its run. */
const arrivalsOf = (events: readonly RecordedEvent[]): string =>
  events.map(({ node, type, name }) => (type === "receive" ? `${node} ${name};` : "")).join("");

/** All what-ifs of a recording have the same original run. */
const originals = new WeakMap<EventLog, { source: Source; lesson: Scenario; left: Played }>();

function* playingOriginal(source: Source, recorded: EventLog): Work<{ lesson: Scenario; left: Played }> {
  const known = originals.get(recorded);
  if (known?.source === source) return known;
  const lesson = parseScenario(source.text, source.file);
  if (codeFilesOf(lesson).length > 0)
    throw new Error("This lesson names code in other files, which the slides cannot run.");
  // It may settle too, so that the longer wait alone makes no difference.
  const { record, verdict } = yield* playing(withTimeToSettle(lesson), source.seed);
  if (!arrivalsOf(record.events).startsWith(arrivalsOf(recorded.all)))
    throw new Error(
      "This recording was made by another version or with other options: play its lesson again.",
    );
  const left = { record, verdict, eventLog: EventLog.of(untilSettled(lesson, record, recorded.last)) };
  originals.set(recorded, { source, lesson, left });
  return { lesson, left };
}

function targetOf(whatIf: WhatIf): string {
  if ("crash" in whatIf) return `${whatIf.crash.node} at ${whatIf.crash.at}`;
  const { message, from, to, nth } = messageIn(whatIf)!;
  return [message, from, to, nth].join(" ");
}

/** Of two changes to one message, the simulator makes only the later one. The same crash happens only once. */
const withoutReplaced = (whatIfs: readonly WhatIf[]): WhatIf[] =>
  whatIfs.filter((whatIf, index) => whatIfs.map(targetOf).lastIndexOf(targetOf(whatIf)) === index);

/** `recorded`: the run that the slides show. Throws an error with a sentence when there is no such what-if. */
export function* playingWhatIfs(
  source: Source,
  recorded: EventLog,
  wanted: readonly WhatIf[],
): Work<WhatIfRuns> {
  const { seed } = source;
  const whatIfs = withoutReplaced(wanted);
  const { lesson, left } = yield* playingOriginal(source, recorded);
  const scenario = unstaged(withTimeToSettle(lesson), recorded, whatIfs);
  const { record, verdict } = yield* playing(scenario, seed);
  const events = untilSettled(scenario, record, recorded.last);
  const shared = yield* sharedBy(left.eventLog.all, events);
  const eventLog = EventLog.of([...left.eventLog.all.slice(0, shared), ...events.slice(shared)]);
  // An earlier one may come to nothing because of a later one.
  if (hitBy(eventLog, whatIfs.at(-1)!) === undefined)
    throw new Error(
      `This run has no moment at which ${describeWhatIf(whatIfs.at(-1)!, scenario, eventLog)}.`,
    );
  return { scenario, seed, whatIfs, left, right: { record, verdict, eventLog } };
}

const eventsUntil = ({ events }: Played["record"], end: TimeMs): EventLog =>
  EventLog.of(events.slice(0, events.findLastIndex(({ at }) => at <= end) + 1));

/**
 * The control of an experiment: the changed run with its longer wait and its running timers, but with every message on time.
 * Null if a node crashes, because no crash is harmless.
 */
export function* playingControl({ scenario, seed, whatIfs, right }: WhatIfRuns): Work<Played | null> {
  const messages = whatIfs.flatMap((whatIf) => messageIn(whatIf) ?? []);
  if (messages.length < whatIfs.length) return null;
  const whatIf = [
    ...scenario.whatIf!.slice(0, -whatIfs.length),
    ...messages.map((message) => ({ delay: { ...message, by: 0 } })),
  ];
  const { record, verdict } = yield* playing({ ...scenario, whatIf }, seed);
  return { record, verdict, eventLog: eventsUntil(record, right.eventLog.last) };
}

/** The lesson's run, which goes on until the changed run has settled too. */
export const lessonAsLongAs = ({ left, right }: WhatIfRuns): EventLog =>
  right.eventLog.last > left.eventLog.last ? eventsUntil(left.record, right.eventLog.last) : left.eventLog;

/** The changed run as a file. It has no slides and no expectations, because those speak of the original run. */
export function whatIfFile({ scenario, seed, whatIfs, right }: WhatIfRuns): string {
  return scenarioToYaml({
    ...playedPart(scenario),
    name: scenario.name,
    about: `What if ${listed(whatIfs.map((whatIf) => describeWhatIf(whatIf, scenario, right.eventLog)))}? Simulate it with --seed ${seed}.`,
    rarePaths: takesRarePaths(scenario),
    steps: scenario.steps.map(({ at, after, when, within, do: actions, repeat, background, show }) => ({
      at,
      after,
      when,
      within,
      repeat,
      background,
      show,
      do: actions,
    })),
    label: {},
    expect: [],
  });
}

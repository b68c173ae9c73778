/** The captions that the author of a scenario or sketch has written. They are in its text, and not in its events. */
import { LabError } from "../../contract/errors.ts";
import type { Source } from "../../contract/source.ts";
import { parseScenario, ScenarioError } from "../../scenario/parse.ts";
import { validSketch } from "../sketch/parse.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";

/** By the event before which each stands. */
export function captionsOf(source: Source | null, eventLog: EventLog): ReadonlyMap<RecordedEvent, string> {
  if (source === null) return new Map();
  try {
    return new Map(source.kind === "scenario" ? ofScenario(source, eventLog) : ofSketch(source, eventLog));
  } catch (error) {
    // A text that another version wrote may not be readable. Its events are drawn without captions.
    if (error instanceof ScenarioError || error instanceof LabError) return new Map();
    throw error;
  }
}

function ofScenario({ text, file }: Source, { lab }: EventLog): [RecordedEvent, string][] {
  const { steps } = parseScenario(text, file);
  return lab.flatMap((event) => {
    const step = steps[(detailOf(event, "step").number ?? 0) - 1];
    return step?.caption === undefined ? [] : [[event, step.caption]];
  });
}

function ofSketch({ text, file }: Source, { all }: EventLog): [RecordedEvent, string][] {
  return validSketch(text, file).sketch.captions.flatMap((caption) => {
    const first = all.find((event) => (fieldOf(event, "line") ?? 0) >= caption.line);
    return first === undefined ? [] : [[first, caption.text]];
  });
}

/**
 * The source of a session: the text of the scenario or sketch that it was made from. A session keeps it, so that its
 * slides can be made again wherever it is opened.
 */
import { z } from "zod";
import type { RunRecord, RunVerdict } from "../scenario/run.types.ts";
import { showsFailure } from "../scenario/verdict-events.ts";
import { parseJson } from "../text/json.ts";
import { eventTypes, operations, type RecordedEvent } from "../events/event.ts";
import { upgraded } from "../trace/upgrade.ts";

const eventSchema = z.looseObject({
  id: z.int(),
  node: z.string(),
  at: z.number(),
  type: z.enum(eventTypes),
  op: z.enum(operations),
  name: z.string(),
  detail: z.record(z.string(), z.unknown()).optional(),
});

/** The events of a whole run. */
export const recordedEventsSchema = z.custom<readonly RecordedEvent[]>(
  (events) => z.array(eventSchema).min(1).safeParse(events).success,
);

const findingSchema = z.object({
  verdict: z.enum(["holds", "violated", "unknown"]),
  /** The expectation as text. Null when the run as a whole could not be judged. */
  expected: z.string().nullable(),
  found: z.string(),
  /** Ids of the events that prove it. */
  proof: z.array(z.int()),
});
type Finding = z.infer<typeof findingSchema>;

const changesSchema = z.array(z.object({ holds: z.boolean(), events: recordedEventsSchema }));

export const sourceSchema = z.object({
  format: z.literal(1),
  kind: z.enum(["scenario", "sketch"]),
  /** The name of the file, for sentences about its lines. */
  file: z.string(),
  text: z.string(),
  seed: z.number(),
  /** Whether all expectations held in this run. A sketch has none. */
  holds: z.boolean(),
  /** The result that explains the run's verdict. Absent when nothing was judged, and in sessions of earlier versions. */
  finding: findingSchema.optional(),
  /** The runs of a lesson's changes, if they need a user's algorithm. Slides never run its file. */
  changes: changesSchema.optional(),
  /** Present when the session is a lesson's recording of real servers. Its changes cannot be simulated, so it has their runs. */
  recorded: z
    .object({
      /** The name and version of the server. */
      server: z.string(),
      changes: changesSchema,
    })
    .optional(),
});
export type Source = z.infer<typeof sourceSchema>;

/** The source that the recording of a scenario's run keeps. */
export function sourceOfRun(
  played: Pick<Source, "file" | "text" | "seed" | "changes">,
  verdict: RunVerdict,
): Source {
  const finding = findingOf(verdict);
  const holds = verdict.verdict === "holds";
  return { format: 1, kind: "scenario", ...played, holds, ...(finding && { finding }) };
}

/** The run of a change, as a source keeps it. */
export const keptChange = ({
  verdict,
  record,
}: {
  readonly verdict: RunVerdict;
  readonly record: RunRecord;
}): NonNullable<Source["changes"]>[number] => ({
  holds: verdict.verdict === "holds",
  events: record.events,
});

function findingOf({ verdict, results, broken }: RunVerdict): Finding | undefined {
  if (verdict === "unknown" && broken !== null) return { verdict, expected: null, found: broken, proof: [] };
  // In a run that holds, an expected failure is the point. Otherwise the first expectations tend to check the setup.
  const result =
    verdict === "holds"
      ? (results.find(showsFailure) ?? results.at(-1))
      : results.find((each) => each.verdict === verdict);
  return result && { verdict, expected: result.words, found: result.found, proof: [...result.proof] };
}

/** Two sentences: what was recorded, and how to run it. Null unless it is a lesson's recording of real servers. */
export function describeRecorded({ recorded, file }: Source): string | null {
  if (recorded === undefined) return null;
  const name = /^\d\d-(.+)\.yaml$/.exec(file)?.[1] ?? file;
  return `This is a recording of ${recorded.server}. To run it on your own servers, type: lightcone run ${name}`;
}

/** Reads a source that was stored as JSON. A damaged one, or one of a later format, counts as none. */
export function parseSource(stored: unknown): Source | null {
  const source = typeof stored === "string" ? sourceSchema.safeParse(parseJson(stored)).data : undefined;
  if (source === undefined) return null;
  for (const run of [...(source.changes ?? []), ...(source.recorded?.changes ?? [])])
    run.events = upgraded(run.events);
  return source;
}

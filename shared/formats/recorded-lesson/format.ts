/**
 * The recording of a lesson: real runs of its scenario and of each of its changes, for people who do not have the
 * servers. It is JSON, packed with gzip, in a file beside the scenario.
 *
 * It has what happened, and no verdict and no word of a slide. So a lesson's words and expectations can change without
 * a new recording. Its events are in the columns of an exported page.
 */
import { z } from "zod";
import { badInput, LabError } from "../../contract/errors.ts";
import { recordedEventsSchema } from "../../contract/source.ts";
import type { CallRecord, RunRecord } from "../../scenario/run.types.ts";
import { canonicalText } from "../../text/canonical.ts";
import { flawOf } from "../../text/json-flaw.ts";
import { parseJson } from "../../text/json.ts";
import { parseText } from "../../text/settings/document.ts";
import { isRecord, itemsOf } from "../../events/detail.ts";
import type { Json } from "../../events/event.ts";
import { type Columns, fromColumns } from "../html-page/columns.ts";
import { upgraded } from "../../trace/upgrade.ts";

export const recordingFormat = 1;
/** Unpacked. */
export const recordingBytesMax = 2 ** 26;

export const recordingFileOf = (scenarioFile: string): string =>
  scenarioFile.replace(/(\.ya?ml)?$/i, ".recording.gz");

export interface LessonRecording {
  /** The name and version of the server: "etcd 3.4.23". */
  readonly server: string;
  /** The version of Lightcone. */
  readonly recordedBy: string;
  /** What was played, from `scriptOf`. */
  readonly script: string;
  /** The scenario's own run, and then one for each change. */
  readonly runs: readonly RunRecord[];
}

const fieldsOf = (value: Json | undefined, names: readonly string[]) =>
  Object.fromEntries(names.map((name) => [name, isRecord(value) ? value[name] : undefined]));

/** The parts of a scenario's text that decide what is done in its runs. A recording fits while they stay the same. */
export function scriptOf(text: string, file: string): string {
  const source = parseText(text, file).source as Readonly<Record<string, Json>>;
  const { kind, ...cluster } = isRecord(source["cluster"]) ? source["cluster"] : {};
  return canonicalText({
    ...fieldsOf(source, ["load", "storm", "calm", "end"]),
    // The folder of a user's system file differs from one machine to the next.
    cluster: { ...cluster, kind: typeof kind === "string" ? kind.split(/[/\\]/).at(-1) : kind },
    steps: itemsOf(source["steps"]).map((step) =>
      fieldsOf(step, ["at", "after", "when", "do", "repeat", "background"]),
    ),
    changes: itemsOf(source["changes"]).map((change) => fieldsOf(change, ["set"])),
  });
}

const callSchema = z.looseObject({
  call: z.looseObject({ client: z.string(), node: z.string(), request: z.looseObject({ kind: z.string() }) }),
  invoked: z.number(),
  /** JSON has null for the infinity of a call that is under way. */
  returned: z
    .number()
    .nullable()
    .transform((position) => position ?? Infinity),
  outcome: z.string(),
  answer: z.looseObject({ ok: z.boolean() }).nullable(),
});

const fileSchema = z.object({
  format: z.literal(recordingFormat),
  server: z.string(),
  recordedBy: z.string(),
  script: z.string(),
  runs: z
    .array(
      z.object({
        kind: z.string().optional(),
        settings: z.record(z.string(), z.json()).optional(),
        nodes: z.array(z.string()),
        calls: z.array(callSchema),
        final: z.array(z.object({ node: z.string(), running: z.boolean() })),
        events: z.unknown(),
      }),
    )
    .min(1),
});

/** `text` is the unpacked file. Throws LabError. */
export function readLessonRecording(text: string, file: string): LessonRecording {
  const json = parseJson(text) as Json;
  const format = isRecord(json) ? json["format"] : undefined;
  if (typeof format === "number" && format > recordingFormat)
    throw new LabError(
      "newer_version",
      `${file} was made by a newer Lightcone (format ${format}, this one reads ${recordingFormat}): open it with the newer version.`,
    );
  try {
    const { runs, ...about } = fileSchema.parse(json);
    const records = runs.map(({ events, calls, ...run }) => ({
      ...run,
      calls: calls as unknown as CallRecord[],
      events: upgraded(recordedEventsSchema.parse(fromColumns(events as Columns, 1))),
      snapshots: new Map(),
    }));
    return { ...about, runs: records as unknown as RunRecord[] };
  } catch (error) {
    throw damagedRecording(file, json === undefined ? "it is not JSON" : flawOf(error));
  }
}

export const damagedRecording = (file: string, flaw: string): LabError =>
  badInput(
    `${file} is damaged: ${flaw}. Get it again, or play its scenario on real servers with "lightcone run".`,
  );

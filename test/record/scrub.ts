/** Removes from a real run what tells of the machine that played it, and the log lines that no picture shows. */
import { hostname, userInfo } from "node:os";
import type { RunRecord } from "../../shared/scenario/run.types.ts";
import { isRecord } from "../../shared/events/detail.ts";
import type { Detail, Json, RecordedEvent } from "../../shared/events/event.ts";

/** A path in one of the top folders of a Unix system, or on a drive. The paths of URLs begin otherwise. */
const localPath =
  /(?<![\w/])(?:\/(?:home|Users|root|tmp|private|var|usr|opt|etc|work|mnt|srv|nix|run)\/|[A-Z]:\\)[^\s"',;)]*/g;

/** The host and the user, as whole words. */
function localNames(): RegExp {
  const names = [hostname(), userInfo().username].map((name) => name.replaceAll(/[^\w-]/g, "\\$&"));
  return new RegExp(`(?<![\\w-])(?:${names.join("|")})(?![\\w-])`, "g");
}

export const pathsIn = (text: string): string[] => text.match(localPath) ?? [];

function scrubbed<Value>(value: Value, names: RegExp): Value {
  if (typeof value === "string")
    return value
      .replaceAll(localPath, (path) => `…/${path.split(/[/\\]/).at(-1)!}`)
      .replaceAll(names, "…") as Value;
  if (Array.isArray(value)) return value.map((item: Json) => scrubbed(item, names)) as Value;
  if (!isRecord(value as Json)) return value;
  const fields = Object.entries(value as Detail).map(([name, field]) => [name, scrubbed(field, names)]);
  return Object.fromEntries(fields) as Value;
}

/** Of a log line, only its note stays. */
function withoutLog(event: RecordedEvent): RecordedEvent[] {
  if (event.type !== "local" || event.name !== "log") return [event];
  const { process = null, note } = event.detail ?? {};
  return note === undefined ? [] : [{ ...event, detail: { process, text: note, note } }];
}

/** Ids and positions have no gaps. */
function renumbered(events: readonly RecordedEvent[]): RecordedEvent[] {
  const counts = new Map<string, number>();
  return events.map((event, index) => {
    const life = `${event.life} ${event.node}`;
    counts.set(life, (counts.get(life) ?? 0) + 1);
    return { ...event, id: index + 1, seq: counts.get(life)! };
  });
}

export function scrub(record: RunRecord, names = localNames()): RunRecord {
  const { kind, settings, calls } = record;
  const events = renumbered(record.events.flatMap(withoutLog));
  return {
    ...record,
    ...scrubbed({ kind, settings, calls }, names),
    events: events.map((event) =>
      event.detail ? { ...event, detail: scrubbed(event.detail, names) } : event,
    ),
  };
}

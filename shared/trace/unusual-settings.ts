/** Words for the settings that differ from their defaults: "sync off", "read repair blocking". */
import { duration } from "../text/time.ts";

type Settings = Readonly<Record<string, unknown>>;

function describeValue(value: unknown): string {
  if (typeof value === "boolean") return value ? "on" : "off";
  if (Array.isArray(value)) return value.map(describeValue).join(", ");
  if (typeof value !== "object" || value === null) return String(value);
  const entries = Object.entries(value).map(([name, each]) => `${name} ${describeValue(each)}`.trim());
  return entries.length === 0 ? "" : `(${entries.join(", ")})`;
}

/** A setting without a default counts whenever it is given. */
export const describeUnusual = (given: Settings, defaults: Settings): string[] =>
  Object.entries(given).flatMap(([name, value]) => {
    const words = value === undefined || value === defaults[name] ? "" : describeValue(value);
    return words === ""
      ? []
      : `${name.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)} ${words}`;
  });

/** For the lab's own settings, whose times are milliseconds. */
export const withDurations = (settings: Settings): Settings =>
  Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [
      name,
      typeof value === "number" && /(Timeout|Interval|^latency)$/.test(name) ? duration(value) : value,
    ]),
  );

/** What a recording means when it names nothing else. */
const usualStorage = {
  sync: "commit",
  log: "sqlite",
  snapshots: "sqlite",
  recovery: "rebuild",
  clockStore: "sqlite",
};

/** Folders are left out, because the words go into exports. */
export function unusualStorage({ sync, clockStore, ...others }: Settings): string[] {
  const store = typeof clockStore === "string" ? clockStore.split(/[/\\]/).at(-1) : undefined;
  return describeUnusual({ sync, ...others, logDir: undefined, clockStore: store }, usualStorage);
}

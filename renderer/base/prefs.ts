import { z } from "zod";
import { parseJson } from "../../shared/text/json.ts";

export const themes = ["system", "light", "dark", "projector"] as const;
export type Theme = (typeof themes)[number];

/** How much the timeline draws: what happened to the data, each data message, or each recorded event. */
export const details = ["story", "messages", "everything"] as const;
export type Detail = (typeof details)[number];

/** The numbers on the story: those of each version, the vector clock of each event, or only that of the selection. */
export const clockModes = ["versions", "events", "off"] as const;
export type ClockMode = (typeof clockModes)[number];

/** Earlier versions remembered other panels. */
const isHidden = z.boolean().default(false);

const sizesSchema = z.record(z.string(), z.number().min(0).max(100));

const prefsSchema = z.object({
  theme: z.enum(themes),
  detail: z.enum(details),
  clocks: z.enum(clockModes),
  /** Which messages count as causes: only those that carry data, or all. */
  causes: z.enum(["data", "everything"]),
  axis: z.union([z.literal(1), z.literal(2), z.literal(3)]),
  /** "views" is everything below the timeline. */
  hidden: z.object({ cluster: isHidden, views: isHidden, inspector: isHidden }),
  /** The shares of the parts beside each border, in per cent. */
  sizes: z.record(z.string(), sizesSchema),
});

/** Settings of the window that are remembered over restarts. */
export type Prefs = z.infer<typeof prefsSchema>;

export const firstPrefs: Prefs = {
  theme: "system",
  detail: "story",
  clocks: "versions",
  causes: "data",
  axis: 1,
  hidden: { cluster: false, views: false, inspector: false },
  sizes: {},
};

const prefNames = Object.keys(firstPrefs) as (keyof Prefs)[];

/** The part of a larger state that is remembered. */
export function prefsOf(state: Prefs): Prefs {
  return Object.fromEntries(prefNames.map((name) => [name, state[name]])) as Prefs;
}

export function samePrefs(a: Prefs, b: Prefs): boolean {
  return prefNames.every((name) => a[name] === b[name]);
}

const storageKey = "lightcone.window.1";

/** Reads the remembered settings field by field. If a value does not fit this version, the default is used. */
export function loadPrefs(storage: Pick<Storage, "getItem">): Prefs {
  const kept = parseJson(storage.getItem(storageKey) ?? "null");
  if (typeof kept !== "object" || kept === null) return firstPrefs;
  const fields = Object.entries(prefsSchema.shape).map(([name, schema]) => {
    const parsed = schema.safeParse((kept as Record<string, unknown>)[name]);
    return [name, parsed.success ? parsed.data : firstPrefs[name as keyof Prefs]];
  });
  return Object.fromEntries(fields) as Prefs;
}

export function savePrefs(storage: Pick<Storage, "setItem">, prefs: Prefs): void {
  storage.setItem(storageKey, JSON.stringify(prefs));
}

/** The names of files that are exported from a session. */
import { fileNameOf } from "./escape.ts";

/** The title that the lab gives a session: "Cluster of 26/12/2026, 04:37:00 UTC". */
const usualTitle = /^Cluster of (\d\d)\/(\d\d)\/(\d{4}), (\d\d?):(\d\d):(\d\d)[^,]*(, resumed)?$/;

/** The name without an ending: "cluster-2026-12-26-043700", or the session's own name without its punctuation. */
export function plainFileName(name: string): string {
  const [title, day, month, year, hour, minute, second, resumed] = usualTitle.exec(name) ?? [];
  if (title === undefined)
    return fileNameOf(name.replaceAll(/ *(?:[^\p{L}\p{M}\p{N} ._-] *)+/gu, " "), "session");
  const time = `${hour!.padStart(2, "0")}${minute}${second}`;
  return `cluster-${year}-${month}-${day}-${time}${resumed === undefined ? "" : "-resumed"}`;
}

/** `name` is the session's name, or the name of the file it came from. */
export const sessionFileName = (name: string): string =>
  `${plainFileName(name.replace(/\.lightcone$/, ""))}.lightcone`;

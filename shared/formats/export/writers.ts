/**
 * Writes the events of a session in the formats of other tools. Each format is one function that yields the file piece
 * by piece, so that a long session needs no second copy in memory.
 */
import { chrome } from "./chrome.ts";
import { csv } from "./csv.ts";
import { edn, knossos } from "./edn.ts";
import { jsonLines } from "./json-lines.ts";
import { mermaid } from "./mermaid.ts";
import { otel } from "./otel.ts";
import { perfetto } from "./perfetto.ts";
import { plantuml } from "./plantuml.ts";
import { shiviz } from "./shiviz.ts";

export const writers = {
  jsonl: jsonLines,
  csv,
  shiviz,
  perfetto,
  chrome,
  otel,
  mermaid,
  plantuml,
  edn,
  knossos,
} as const;

/** These formats follow causes and values through events that are not exported, so they need the whole session. */
export const needsOrder = (format: string): boolean =>
  ["shiviz", "mermaid", "plantuml", "tikz"].includes(format);

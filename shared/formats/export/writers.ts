/**
 * Writes the events of a session in the formats of other tools. Each format is one function that yields the file piece
 * by piece, so that a long session needs no second copy in memory.
 */
import { jsonOf } from "../../text/escape.ts";
import { chrome } from "./chrome.ts";
import { csv } from "./csv.ts";
import { edn, knossos } from "./edn.ts";
import { faultsField } from "./labels.ts";
import { mermaid } from "./mermaid.ts";
import { otel } from "./otel.ts";
import { perfetto } from "./perfetto.ts";
import { plantuml } from "./plantuml.ts";
import { shiviz } from "./shiviz.ts";
import type { Source } from "./source.ts";

function* jsonLines({ eventLog, isWanted }: Source): Generator<string> {
  for (const event of eventLog.all)
    if (isWanted(event)) yield `${jsonOf({ ...event, ...faultsField(eventLog, event) })}\n`;
}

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

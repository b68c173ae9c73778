/** The formats of exports, as the command line and the window describe them. */
import type { ExportFormatName } from "../../contract/transfer.ts";

export interface Format {
  readonly title: string;
  readonly extension: string;
  readonly about: string;
}

const format = (title: string, extension: string, about: string): Format => ({ title, extension, about });

/** Only an installed lab writes these. The site has neither the viewer of a page nor SQLite. */
export const isInstalledFormat = (name: ExportFormatName): name is "html" | "session" =>
  name === "html" || name === "session";

export const formats: Readonly<Record<ExportFormatName, Format>> = {
  html: format("Web page", "html", "one file with viewer and session, for any browser, without network"),
  session: format("Session file", "lightcone", "a session file for another lab"),
  jsonl: format("JSON Lines", "jsonl", "every event with all of its fields, one JSON object a line"),
  csv: format("CSV", "csv", "a table for spreadsheets"),
  shiviz: format("ShiViz", "log", "a log that ShiViz opens without any setting"),
  perfetto: format("Perfetto", "pftrace", "a protobuf trace for Perfetto, with a flow for each message"),
  chrome: format("Chrome trace", "trace.json", "a JSON trace for chrome://tracing and Perfetto"),
  otel: format("OpenTelemetry", "otlp.json", "spans in OTLP JSON, with a trace for each request"),
  mermaid: format("Mermaid", "mmd", "a sequence diagram for Markdown, of up to 50,000 characters"),
  plantuml: format("PlantUML", "puml", "a sequence diagram of up to 500 steps"),
  tikz: format("TikZ", "tex", "a space-time diagram for LaTeX, of up to 300 events"),
  edn: format("Jepsen history", "edn", "the operations of the clients as a Jepsen history"),
  knossos: format(
    "Knossos register",
    "knossos.edn",
    "the reads and writes of one key, for Knossos and elle-cli",
  ),
  scenario: format("Scenario", "yaml", "the faults and requests made by hand, to run them again"),
};

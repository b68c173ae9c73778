/** The formats of exports and slides, as the command line and the window describe them. */
import {
  type ExportFormatName,
  type PictureFormatName,
  pictureFormatNames,
} from "../../contract/transfer.ts";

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
  html: format("Web page", "html", "the recording and a viewer in one file, which works offline"),
  session: format("Recording file", "lightcone", "a recording that another lab can open"),
  jsonl: format("JSON Lines", "jsonl", "every event with all of its fields, one JSON object a line"),
  csv: format("CSV", "csv", "a table for spreadsheets"),
  shiviz: format("ShiViz", "log", "a log that ShiViz opens without any setting"),
  perfetto: format("Perfetto", "pftrace", "a protobuf trace for Perfetto, with a flow for each message"),
  chrome: format("Chrome trace", "trace.json", "a JSON trace for chrome://tracing and Perfetto"),
  otel: format("OpenTelemetry", "otlp.json", "spans in OTLP JSON, with a trace for each request"),
  mermaid: format("Mermaid", "mmd", "a sequence diagram for Markdown, of up to 50,000 characters"),
  plantuml: format("PlantUML", "puml", "a sequence diagram of up to 500 steps"),
  tikz: format("TikZ", "tex", "a space-time diagram for LaTeX, of up to 300 steps"),
  edn: format("Jepsen history", "edn", "the operations of the clients as a Jepsen history"),
  knossos: format(
    "Knossos register",
    "knossos.edn",
    "the reads and writes of one key, for Knossos and elle-cli",
  ),
  scenario: format("Scenario", "yaml", "the faults and requests made by hand, to run them again"),
};

export const isPictureFormat = (name: string): name is PictureFormatName =>
  pictureFormatNames.some((each) => each === name);

export const slideFormats: Readonly<Record<PictureFormatName, Format>> = {
  pdf: { title: "Slides as PDF", extension: "pdf", about: "the slides in one file, with a page for each" },
  svg: { title: "Slides as SVG", extension: "svg", about: "a drawing of each slide, which you can edit" },
  png: { title: "Slides as PNG", extension: "png", about: "a picture of each slide, for any program" },
};

const diagramFormats: Readonly<Record<PictureFormatName, Format>> = {
  pdf: {
    title: "Diagram as PDF",
    extension: "pdf",
    about: "a diagram for a paper, on several pages if it is long",
  },
  svg: {
    title: "Diagram as SVG",
    extension: "svg",
    about: "a diagram for a paper or a web page, in any size",
  },
  png: { title: "Diagram as PNG", extension: "png", about: "a diagram for any program, at 600 dpi" },
};

export type FormatName = ExportFormatName | PictureFormatName;
/** The formats that any part of a session can have. */
export const allFormats: Readonly<Record<FormatName, Format>> = { ...formats, ...diagramFormats };

/** The formats that can show episodes. */
export const episodeFormats = [...pictureFormatNames, "tikz", "mermaid", "plantuml", "html"] as const;
export type EpisodeFormat = (typeof episodeFormats)[number];

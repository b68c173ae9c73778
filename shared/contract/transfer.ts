/**
 * Transfers: exports and imports that a window asks for. They may take minutes, so the lab runs each in a process of its
 * own, and the window asks how far it is. Files travel in pieces, because a page cannot name a path.
 */
import { z } from "zod";
import type { SessionInfo } from "./state.ts";

export const exportFormatNames = [
  "html",
  "session",
  "jsonl",
  "csv",
  "shiviz",
  "perfetto",
  "chrome",
  "otel",
  "mermaid",
  "plantuml",
  "tikz",
  "edn",
  "knossos",
  "scenario",
] as const;
export type ExportFormatName = (typeof exportFormatNames)[number];

/** The formats of slides, and of a diagram for paper. */
export const pictureFormatNames = ["pdf", "svg", "png"] as const;
export type PictureFormatName = (typeof pictureFormatNames)[number];
/** The widths of such a diagram. The usual one is that of the text on A4 or Letter. */
export const diagramWidthsCm = { least: 7, usual: 16, most: 40 } as const;

/** The note of a saved scenario, at which a window offers to save it again with the load. */
export const loadLeftOut = "The background load is left out: --load includes it.";

export const pieceBytes = 2 ** 21;
export const uploadBytesMax = 4 * 2 ** 30;
/** The lab checks a smaller session file itself, which saves the start of a process. */
export const longSessionBytes = 20e6;

/** The events to export: those that meet all given conditions. */
const partSchema = z
  .object({
    node: z.string(),
    key: z.string(),
    request: z.string(),
    /** Milliseconds after the first event. */
    from: z.number(),
    to: z.number(),
    /** False leaves out probes and rumours, or the heartbeats of real servers. */
    membership: z.boolean(),
    /** A query, as in the window's search field. */
    filter: z.string(),
    events: z.array(z.number().int()),
    /** Only for a scenario. True: it has the requests of the background load too. */
    load: z.boolean(),
  })
  .partial();
export type SessionPart = z.infer<typeof partSchema>;

/** Exports a session by its outline. */
const episodesSchema = z
  .object({
    /** Ids of rows of the outline, and "summary" for the first page. When absent, the episodes that matter. */
    ids: z.array(z.string()).min(1),
    /** Gives slides of this shape instead of pages. */
    slides: z.enum(["4:3", "16:9"]),
    /** True: consecutive drops of a demonstration share a page. */
    mergeDrops: z.boolean(),
  })
  .partial();
export type EpisodesWish = z.infer<typeof episodesSchema>;

const addedSlidesSchema = z
  .object({
    /** Only this slide, counted from 1. */
    slide: z.number().int().min(1),
    /** True for 16:9, and otherwise 4:3. */
    wide: z.boolean(),
  })
  .partial();
export type AddedSlidesWish = z.infer<typeof addedSlidesSchema>;

const pageEpisodeSchema = z.object({
  title: z.string(),
  notes: z.array(z.string()),
  /** The row of the outline that it shows, with its events and its subject. The span has the times of events. */
  row: z.string(),
  events: z.array(z.number().int()),
  subject: z.object({
    key: z.string().nullable(),
    isStrong: z.boolean(),
    request: z.string().nullable(),
    span: z.object({ from: z.number(), to: z.number() }).nullable(),
  }),
});

/** What an exported page shows when it opens. Times are milliseconds after the first event. */
export const pageViewSchema = z
  .object({
    event: z.number().int(),
    node: z.string(),
    key: z.string(),
    /** The time cursor. */
    at: z.number(),
    from: z.number(),
    to: z.number(),
    marked: z.array(z.number().int()),
    search: z.string(),
    axis: z.literal([1, 2, 3]),
    membership: z.boolean(),
    /** Pages without it have only `membership`. */
    detail: z.enum(["story", "messages", "everything"]),
    /** The numbers on the story. Without it, the reader's own setting applies. */
    clocks: z.enum(["versions", "events", "off"]),
    /** The event clock of the store and the register. Without it, each level of detail shows its usual one. */
    eventClock: z.enum(["diagram", "node"]),
    /** The id of the chosen row of the outline. */
    row: z.string(),
    /** The step of a demonstration. It replaces `at`, `from` and `to`. */
    step: z.number().int().min(0),
    /** The keys that the story draws. */
    keys: z.union([
      z.enum(["recent", "all"]),
      z.array(z.object({ key: z.string(), isStrong: z.boolean().optional() })),
    ]),
    /** The open view, such as "ring", and whether it is enlarged. */
    opened: z.object({ view: z.string(), isEnlarged: z.boolean() }),
    /** They stand above the outline. The export fills them in. */
    episodes: z.array(pageEpisodeSchema),
    /** The explanation that was open. */
    why: z.object({
      question: z.string(),
      answer: z.string(),
      sentences: z.array(z.object({ words: z.string(), events: z.array(z.number().int()) })),
      /** An event of the request whose waterfall it has. */
      request: z.number().int().optional(),
    }),
  })
  .partial();
export type PageView = z.infer<typeof pageViewSchema>;

/** Regular expressions for a log with vector clocks. */
const logSyntaxSchema = z.object({ pattern: z.string(), delimiter: z.string() }).partial();
export type LogSyntax = z.infer<typeof logSyntaxSchema>;

/** How a history is checked. The fields are the options of `lightcone check`. Without `model`, the lab guesses one. */
const historyWishSchema = z
  .object({ model: z.string(), consistency: z.string(), initial: z.string() })
  .partial();
export type HistoryWish = z.infer<typeof historyWishSchema>;

const transfer = z.object({ transfer: z.string() });

export const transferSchemas = {
  /** Begins an import, check or export, and returns the id that the other `transfer` commands take. */
  "transfer.begin": z.object({}),
  /** Appends a piece, in base64, to a file for an import or a check. Files are numbered from 0. */
  "transfer.write": transfer.extend({ file: z.number().int().min(0), name: z.string(), piece: z.string() }),
  /** Starts to import the files that were written. */
  "transfer.import": transfer.extend({ ...logSyntaxSchema.shape, reuse: z.boolean().optional() }),
  /** Starts to check the one history that was written. The file to read is then its report, as a page. */
  "transfer.check": transfer.extend(historyWishSchema.shape),
  /** Starts to open a recorded session. Unlike with `session.open`, the lab goes on while the file is checked. */
  "transfer.open": transfer.extend({ session: z.string() }),
  /** Starts an export. */
  "transfer.export": transfer.extend({
    session: z.string(),
    /** The formats of pictures give the diagram, unless `episodes` is given. */
    format: z.enum([...exportFormatNames, ...pictureFormatNames]),
    widthCm: z.number().min(diagramWidthsCm.least).max(diagramWidthsCm.most).optional(),
    part: partSchema.optional(),
    episodes: episodesSchema.optional(),
    /** Gives the added slides as PDF, SVG, PNG or TikZ, and several pictures as a ZIP file. With `episodes`, the pages of the PDF include them. */
    addedSlides: addedSlidesSchema.optional(),
    /** A web page of added slides has only their keys and time, unless this is true. */
    wholeRecording: z.boolean().optional(),
    view: pageViewSchema.optional(),
  }),
  /** Waits a moment for the end of the work, and says how far it is. Fails if the work has failed. */
  "transfer.wait": transfer,
  /** Returns a piece of the exported file, in base64. */
  "transfer.read": transfer.extend({ offset: z.number().int().min(0) }),
  /** Cancels the work if it is still running, and deletes its files. */
  "transfer.end": transfer,
} as const;

export interface TransferProgress {
  readonly words: string;
  /** From 0 to 1; null when it is not known. */
  readonly share: number | null;
}

export interface TransferOutcome {
  /** The sessions that were imported or opened. */
  readonly sessions: readonly SessionInfo[];
  /** The size of the exported file. */
  readonly bytes: number;
  /** Sentences about what the export left out. */
  readonly notes: readonly string[];
  /** The model that a history was checked against. */
  readonly model?: string | undefined;
}

export interface TransferResults {
  "transfer.begin": { transfer: string };
  "transfer.write": Record<string, never>;
  "transfer.import": Record<string, never>;
  "transfer.check": Record<string, never>;
  "transfer.open": Record<string, never>;
  "transfer.export": Record<string, never>;
  "transfer.wait": { progress: TransferProgress; outcome: TransferOutcome | null };
  "transfer.read": { piece: string };
  "transfer.end": Record<string, never>;
}

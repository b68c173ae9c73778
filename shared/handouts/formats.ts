/** The formats in which slides are handed out, as the command line and the window describe them. */
import type { ExportFormatName } from "../contract/transfer.ts";
import { type Format, formats } from "../export/formats.ts";

export const slideFormatNames = ["pdf", "svg", "png"] as const;
export type SlideFormatName = (typeof slideFormatNames)[number];

export const isSlideFormat = (name: string): name is SlideFormatName => Object.hasOwn(slideFormats, name);

const slideFormats: Readonly<Record<SlideFormatName, Format>> = {
  pdf: { title: "Slides as PDF", extension: "pdf", about: "the slides in one file, with a page for each" },
  svg: { title: "Slides as SVG", extension: "svg", about: "a drawing of each slide, which you can edit" },
  png: { title: "Slides as PNG", extension: "png", about: "a picture of each slide, for any program" },
};

/** Any format of an export: of events or of slides. */
export type FormatName = ExportFormatName | SlideFormatName;
export const allFormats: Readonly<Record<FormatName, Format>> = { ...formats, ...slideFormats };

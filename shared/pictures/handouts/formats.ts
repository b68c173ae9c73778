/** The formats of slides and of diagrams for paper, as the command line and the window describe them. */
import {
  type ExportFormatName,
  type PictureFormatName,
  pictureFormatNames,
} from "../../contract/transfer.ts";
import { type Format, formats } from "../../formats/export/formats.ts";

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

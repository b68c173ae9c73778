/** The commands of the place Sketch, for its buttons, keys and the palette. */
import example from "../../assets/sketches/crossing-messages.sketch?raw";
import lamport from "../../assets/sketches/lamport-figure-1.sketch?raw";
import { pictureFormatNames } from "../../shared/contract/transfer.ts";
import { formats, isInstalledFormat } from "../../shared/formats/export/formats.ts";
import { withClocks, withLane } from "../../shared/pictures/sketch/edit.ts";
import { withNamedEnds } from "../../shared/pictures/sketch/rename.ts";
import { clockKinds } from "../../shared/pictures/sketch/types.ts";
import { oneOfSeveral, type WindowCommand } from "../base/commands.ts";
import { sheetFormats } from "../transfer/sheet-formats.ts";
import { editor } from "./editor/editor.ts";
import { startExercise, useExercise } from "./exercise/store.ts";
import { openSketch, saveSketch } from "./files.ts";
import {
  exportAs,
  keepAsRecording,
  present,
  saveAllSlides,
  saveFigure,
  shownSketch,
  withReady,
} from "./hand-out.ts";
import { clearSelection, useParsed } from "./parsed.ts";
import { clockTitles } from "./picture/clock-choice.tsx";
import { applyEdit } from "./picture/strokes.ts";
import { editSketchText, setSketchText, sketchText } from "./store.ts";
import { figureFormats, sessionFormats } from "./tools.tsx";

type Declared = Omit<WindowCommand, "group" | "place">;

const isEditing = () => !useExercise.getState().isOpen;

function begin(text: string): void {
  setSketchText(text);
  editor.focus();
}

function addLanes(count: number): void {
  for (let added = 0; added < count; added++) applyEdit(withLane(sketchText()));
}

const files: readonly Declared[] = [
  { id: "new", title: "New sketch", keywords: "empty clear", run: () => begin("") },
  { id: "example", title: "Open an example", keywords: "crossing messages", run: () => begin(example) },
  { id: "lamport", title: "Open Lamport's figure 1", keywords: "example", run: () => begin(lamport) },
  {
    id: "open",
    title: "Open a file…",
    keys: ["Ctrl+O"],
    everywhere: true,
    keywords: "mermaid",
    run: openSketch,
  },
  {
    id: "save",
    title: "Save the sketch as a file",
    keys: ["Ctrl+S"],
    everywhere: true,
    run: () => saveSketch(shownSketch()),
  },
];

const editing: readonly Declared[] = [
  ...clockKinds.map((kind) => ({
    id: `clocks.${kind}`,
    ...oneOfSeveral("Clocks", clockTitles[kind]),
    enabled: isEditing,
    checked: () => useParsed.getState().run.sketch.clocks === kind,
    run: () => editSketchText(withClocks(sketchText(), kind)),
  })),
  {
    id: "lane",
    title: "Add a lane",
    keywords: "process node draw",
    enabled: isEditing,
    run: () => addLanes(1),
  },
  {
    id: "names",
    title: "Name all sends and receives",
    keywords: "label events",
    enabled: isEditing,
    run: () => applyEdit(withNamedEnds(sketchText())),
  },
  { id: "lanes", title: "Add three lanes", keyOnly: true, run: () => addLanes(3) },
  // Always enabled, so that the key does not reach the lab and undo a fault there.
  {
    id: "undo",
    title: "Undo in the sketch",
    keys: ["Ctrl+Z"],
    run: () => void (isEditing() && editor.undo()),
  },
  {
    id: "redo",
    title: "Redo in the sketch",
    keys: ["Ctrl+Shift+Z", "Ctrl+Y"],
    run: () => void (isEditing() && editor.redo()),
  },
  {
    id: "deselect",
    title: "Clear the selection in the sketch",
    keys: ["Escape"],
    everywhere: true,
    enabled: ({ overlay }) => overlay === null && useParsed.getState().selected.length > 0,
    run: clearSelection,
  },
  {
    id: "exercise",
    title: "Make an exercise",
    keywords: "random seed quiz clocks student",
    run: startExercise,
  },
];

const handingOut: readonly Declared[] = [
  {
    id: "present",
    title: "Present the sketch",
    keys: ["Ctrl+Enter"],
    everywhere: true,
    keywords: "play slides lecture",
    run: () => withReady(present),
  },
  { id: "lecture", title: "Present the sketch", keys: ["L"], keyOnly: true, run: () => withReady(present) },
  ...pictureFormatNames.map((format): Declared => ({
    id: `slides.${format}`,
    title: `Export the sketch's slides as ${format.toUpperCase()}`,
    slides: "too",
    ...(format === "pdf" && { keys: ["Ctrl+E"], everywhere: true }),
    run: () => withReady((ready) => saveAllSlides(ready, format)),
  })),
  ...(["picture", "exam", "solution"] as const).flatMap((version) =>
    figureFormats.map((format): Declared => ({
      id: `${version}.${format}`,
      title: `Export the sketch's ${version} as ${sheetFormats[format].title}`,
      run: () => withReady((ready) => saveFigure(ready, format, version === "picture" ? undefined : version)),
    })),
  ),
  ...sessionFormats.map((format): Declared => ({
    id: `export.${format}`,
    ...oneOfSeveral("Export the sketch", formats[format].title),
    keywords: formats[format].extension,
    slides: "too",
    needsInstall: isInstalledFormat(format),
    run: () => withReady((ready) => exportAs(ready, format)),
  })),
  {
    id: "record",
    title: "Keep the sketch as a recording",
    keywords: "import session lab timeline",
    run: () => withReady(keepAsRecording),
  },
];

export const sketchCommands: readonly WindowCommand[] = [...files, ...editing, ...handingOut].map(
  (command) => ({
    ...command,
    id: `sketch.${command.id}`,
    group: "Sketch",
    place: "sketch",
  }),
);

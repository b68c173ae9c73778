/** Presents and exports what the place shows: the sketch, or the exercise. */
import type { SessionInfo } from "../../shared/contract/state.ts";
import type { ExportFormatName, PictureFormatName } from "../../shared/contract/transfer.ts";
import { formats } from "../../shared/formats/export/formats.ts";
import type { SheetFormat } from "../../shared/pictures/handouts/files.ts";
import type { FigureChoice } from "../../shared/pictures/handouts/sketch/figure.ts";
import { isError, parseSketch } from "../../shared/pictures/sketch/parse.ts";
import { sketchDeck } from "../../shared/pictures/slides/sketch/deck.ts";
import { runOf, type SketchRun } from "../../shared/pictures/slides/sketch/diagram.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { fetchExport, sendImport } from "../base/host/transfer.ts";
import { openDeck } from "../slides/open.ts";
import { save } from "../transfer/export.ts";
import { sheetFormats } from "../transfer/sheet-formats.ts";
import { saveSlides } from "../transfer/slides.ts";
import { editor } from "./editor/editor.ts";
import { examText, exerciseText, useExercise } from "./exercise/store.ts";
import { baseNameOf } from "./files.ts";
import { useParsed } from "./parsed.ts";
import { type KeptSketch, useSketch } from "./store.ts";

export function shownSketch(): KeptSketch {
  const exercise = useExercise.getState();
  return exercise.isOpen ? { text: exerciseText(exercise), file: null } : useSketch.getState();
}

/** A sketch without errors. */
export interface Ready {
  readonly text: string;
  /** Without an ending. */
  readonly name: string;
  readonly run: SketchRun;
}

/** Runs `work` on what is shown, or says why it cannot be used. */
export async function withReady(work: (ready: Ready) => unknown): Promise<void> {
  const { text, file } = shownSketch();
  const { sketch, problems } = parseSketch(text);
  const line = problems.find(isError)?.line;
  if (line !== undefined) {
    editor.goToLine(line);
    return showToast({ level: "warning", text: `Line ${line} has a mistake. Correct it, and try again.` });
  }
  if (sketch.items.length === 0)
    return showToast({
      level: "warning",
      text: 'The sketch has no events yet. Type a line such as "P -> Q: m".',
    });
  try {
    await work({ text, name: baseNameOf(text, file), run: runOf(sketch) });
  } catch (error) {
    showToast({ level: "error", text: messageOf(error) });
  }
}

const deckOf = ({ text, name }: Ready) => sketchDeck({ text, file: `${name}.sketch` });

export function present(ready: Ready): void {
  openDeck({ deck: deckOf(ready), eventLog: ready.run.eventLog, present: true });
}

export const saveAllSlides = (ready: Ready, format: PictureFormatName): Promise<boolean> =>
  saveSlides(deckOf(ready), format, ready.name);

/** The diagram as it is shown, or an exam or its solution. These two ignore the selection, which could give an answer away. */
export async function saveFigure(
  ready: Ready,
  format: SheetFormat,
  version?: FigureChoice["version"],
): Promise<void> {
  const exercise = useExercise.getState();
  const { run, selected } = useParsed.getState();
  const text = exercise.isOpen && version !== undefined ? examText(exercise) : ready.text;
  const shown = exercise.isOpen || version !== undefined ? [] : selected;
  const { printDiagram } = await import("../transfer/press.ts");
  const { files, notes } = await printDiagram(
    {
      title: ready.run.sketch.title ?? ready.name,
      eventLog: ready.run.eventLog,
      isWanted: () => true,
      origin: { format: 1, kind: "sketch", file: ready.name, text, seed: 0, holds: true },
    },
    {
      format,
      name: version === undefined ? ready.name : `${ready.name}-${version}`,
      figure: { version, selected: shown.map((item) => run.sketch.items.indexOf(item)) },
    },
  );
  for (const note of notes) showToast({ level: "warning", text: note });
  save(new Blob([files[0]!.content as BlobPart], { type: sheetFormats[format].type }), files[0]!.name);
}

/** Undefined after a cancel. */
async function sessionOf({ text, name }: Ready): Promise<SessionInfo | undefined> {
  const sessions = await sendImport([new File([text], `${name}.sketch`)], {});
  return sessions?.[0];
}

export async function keepAsRecording(ready: Ready): Promise<void> {
  const session = await sessionOf(ready);
  if (session === undefined) return;
  showToast({
    level: "info",
    text: `“${session.name}” is now among the recordings.`,
    action: { label: "Open it", run: () => labStore.getState().openRecorded(session) },
  });
}

/** The lab exports sessions. So the sketch is one for a moment. */
export async function exportAs(ready: Ready, format: ExportFormatName): Promise<void> {
  const session = (await sessionOf(ready))?.id;
  if (session === undefined) return;
  const name = `${ready.name}.${formats[format].extension}`;
  try {
    const made = await fetchExport(name, { session, format });
    if (made === null) return;
    for (const text of made.notes) showToast({ level: "warning", text });
    save(made.file, name);
  } finally {
    await labStore.getState().run("session.delete", { session });
  }
}

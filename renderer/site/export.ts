/** Writes a recording of the site in the formats that need nothing but code. */
import type { CommandParams } from "../../shared/contract/contract.ts";
import { formats, isInstalledFormat, isPictureFormat } from "../../shared/formats/export/formats.ts";
import { choosePart } from "../../shared/formats/export/part.ts";
import { tikz } from "../../shared/formats/export/tikz.ts";
import { needsOrder, writers } from "../../shared/formats/export/writers.ts";
import { HandEvents } from "../../shared/scenario/from-session/hand-events.ts";
import { savedScenario } from "../../shared/scenario/from-session/saved-scenario.ts";
import style from "../base/tokens.css?raw";
import { needsInstall } from "./lab.ts";
import type { Recording } from "./recording.ts";

export interface Exported {
  readonly file: Blob;
  /** Sentences about what was left out. */
  readonly notes: readonly string[];
}

const pause = () => new Promise<void>((resolve) => void setTimeout(resolve));

/** Throws LabError. */
export async function exportOf(
  recording: Recording,
  { format, widthCm, part = {} }: CommandParams<"transfer.export">,
): Promise<Exported> {
  const { name } = recording.info;
  if (isPictureFormat(format)) {
    const { printDiagram } = await import("../transfer/press.ts");
    const source = {
      ...(await choosePart(recording, part, true, pause)),
      title: name,
      origin: recording.source,
      notes: recording.annotations.notes,
    };
    const { files, notes } = await printDiagram(source, { format, name, widthCm });
    return { file: new Blob([files[0]!.content as BlobPart]), notes };
  }
  if (isInstalledFormat(format)) throw needsInstall(`The export as a ${formats[format].title.toLowerCase()}`);
  if (format === "scenario") {
    const hand = new HandEvents();
    hand.add(recording.events);
    const { text, notes } = savedScenario(hand, { name, key: part.key, to: part.to });
    return { file: new Blob([text]), notes };
  }
  const notes: string[] = [];
  const chosen = await choosePart(recording, part, needsOrder(format), pause);
  const source = { ...chosen, name, origin: recording.source, warn: (note: string) => notes.push(note) };
  const pieces = format === "tikz" ? [tikz(source, { style }, widthCm)] : writers[format](source);
  return { file: new Blob([...pieces] as BlobPart[]), notes };
}

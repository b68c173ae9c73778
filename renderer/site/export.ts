/** Writes a recording of the site in the formats that need nothing but code. */
import type { AddedDeck } from "../../shared/contract/added-slides.ts";
import type { CommandParams } from "../../shared/contract/contract.ts";
import { episodesIn } from "../../shared/explain/episodes/episodes.ts";
import {
  assertTakesAddedSlides,
  exportFileName,
  exportTitle,
  playedDeckOf,
  readSlideEvents,
} from "../../shared/formats/export/added-slides.ts";
import { assertTakesEpisodes, sourceOfEpisode } from "../../shared/formats/export/episodes.ts";
import {
  type EpisodeFormat,
  formats,
  isInstalledFormat,
  isPictureFormat,
} from "../../shared/formats/export/formats.ts";
import { choosePart, notesIn } from "../../shared/formats/export/part.ts";
import { tikz } from "../../shared/formats/export/tikz.ts";
import { needsOrder, writers } from "../../shared/formats/export/writers.ts";
import { HandEvents } from "../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../shared/formats/saved-scenario/saved-scenario.ts";
import type { EpisodesHandoutWish } from "../../shared/pictures/handouts/handout.ts";
import { addedDeckOf } from "../../shared/pictures/slides/added/deck.ts";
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
  { format, widthCm, episodes, addedSlides, part = {} }: CommandParams<"transfer.export">,
): Promise<Exported> {
  const name = exportTitle(recording.annotations, recording.info.name);
  if (addedSlides !== undefined) {
    assertTakesAddedSlides(format, part, episodes);
    const deck = playedDeckOf(recording);
    if (episodes !== undefined)
      return exportEpisodes(recording, { ...episodes, format, widthCm, name }, deck);
    const { printAddedSlides } = await import("../transfer/press.ts");
    const { slide, wide: isWide } = addedSlides;
    const source = { deck, name, eventsOf: await slideEventsOf(recording), pause };
    return printAddedSlides(source, {
      format,
      widthCm,
      name: exportFileName(recording.annotations, name),
      slide: slide && slide - 1,
      isWide,
    });
  }
  if (episodes !== undefined && format !== "html") {
    assertTakesEpisodes(format, part);
    return exportEpisodes(recording, { ...episodes, format, widthCm, name });
  }
  if (isPictureFormat(format)) {
    const { printDiagram } = await import("../transfer/press.ts");
    const chosen = await choosePart(recording, part, true, pause);
    const source = {
      ...chosen,
      title: name,
      origin: recording.source,
      notes: notesIn(chosen, recording.annotations.notes),
    };
    const { files, notes } = await printDiagram(source, { format, name, widthCm });
    return { file: new Blob([files[0]!.content as BlobPart]), notes };
  }
  if (isInstalledFormat(format)) throw needsInstall(`The export as a ${formats[format].title.toLowerCase()}`);
  if (format === "scenario") {
    const hand = new HandEvents(part.load);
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

/** Throws LabError when the page has forgotten the beginning of the recording. */
const slideEventsOf = (recording: Recording) =>
  readSlideEvents({ last: recording.last, page: (after, limit) => recording.read(after, limit) }, pause);

async function exportEpisodes(
  recording: Recording,
  {
    format,
    ...wish
  }: Omit<EpisodesHandoutWish, "format"> & { readonly format: Exclude<EpisodeFormat, "html"> },
  deck?: AddedDeck,
): Promise<Exported> {
  const episodes = episodesIn(await choosePart(recording, {}, true, pause), recording.annotations.notes);
  if (format === "mermaid" || format === "plantuml") {
    const notes: string[] = [];
    const source = sourceOfEpisode(episodes, (note) => notes.push(note), wish.ids);
    return { file: new Blob([...writers[format](source)]), notes };
  }
  const { printEpisodes } = await import("../transfer/press.ts");
  const slides = deck && addedDeckOf(deck, wish.name, episodes.inquiry.eventLog);
  const { files, notes } = await printEpisodes({ title: wish.name, episodes, slides }, { ...wish, format });
  return { file: new Blob([files[0]!.content as BlobPart]), notes };
}

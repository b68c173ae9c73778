import { type ReactNode, useState } from "react";
import type { AddedSlide } from "../../shared/contract/added-slides.ts";
import {
  diagramWidthsCm,
  type EpisodesWish,
  exportFormatNames,
  type PictureFormatName,
  pictureFormatNames,
} from "../../shared/contract/transfer.ts";
import {
  allFormats,
  episodeFormats,
  type Format,
  type FormatName,
  isInstalledFormat,
  isPictureFormat,
  slideFormats,
} from "../../shared/formats/export/formats.ts";
import { isWholePart } from "../../shared/formats/export/part.ts";
import { asSentence } from "../../shared/text/phrases.ts";
import { runCommand } from "../base/commands.ts";
import { plural } from "../base/format.ts";
import { useKind } from "../base/kind-views.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { labStore, showsMembership } from "../base/store.ts";
import { closeTransferDialog as close, type ExportRequest } from "../base/host/transfer-dialog.ts";
import { Button } from "../base/ui/button.tsx";
import { InputField, SelectField } from "../base/ui/field.tsx";
import { FormDialog } from "../base/ui/form.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { hasWrittenSlides, useSlides } from "../slides/store.ts";
import { AddedSlides, type SlidesRole, useSubmitAfterSlides, useTitleField } from "./added-slides.tsx";
import { EpisodeLoader } from "./episode-loader.tsx";
import { copy, type Delivery, exportSession, save, savesLoad } from "./export.ts";
import { hasEpisodes, type NamedPart, partsOf } from "./parts.ts";
import { openInPerfetto, perfettoAddress } from "./perfetto.ts";
import { screenPictures } from "./screen/pictures.ts";
import { sheetFormats } from "./sheet-formats.ts";
import { hasRecordedSlides, saveRecordedSlides } from "./slides.ts";
import styles from "./transfer.module.css";

const textDiagrams: ReadonlySet<FormatName> = new Set(["mermaid", "plantuml", "tikz"]);
const widths = [
  [diagramWidthsCm.usual, "a page"],
  [12, "a narrow page, such as LaTeX's article"],
  [8.5, "one of two columns"],
  [25, "a slide, or a landscape page"],
] as const;

const closing = (start: () => Promise<unknown>) => () => {
  close();
  void start();
};

/** What the dialog shows and does for a format. */
interface Choices {
  readonly fields: ReactNode;
  /** Buttons beside "Export". */
  readonly actions?: ReactNode;
  /** What stands below the fields. */
  readonly below?: ReactNode;
  /** True if that is a preview, which needs a large dialog. */
  readonly isLarge?: boolean;
  /** True if the title is asked for. */
  readonly takesTitle?: boolean;
  /** Absent if the export has no added slides. */
  readonly slidesRole?: SlidesRole | undefined;
  /** Null while there is nothing to export. */
  readonly run: (() => Promise<unknown>) | null;
}

/** Whether the user has asked for slides in this dialog. */
interface AskedSlides {
  readonly isAwaited: boolean;
  readonly onAsk: () => void;
}

/** An entry of the list of formats. */
type Offer = Format & { readonly id: string; readonly episodes?: EpisodesWish } & (
    | { readonly format: PictureFormatName; readonly isSlides: true }
    | { readonly format: FormatName; readonly isSlides: false }
  );

const episodeOffer = (title: string, about: string, episodes: EpisodesWish): Offer => ({
  id: `episodes.${episodes.slides ?? "pages"}`,
  title,
  about,
  extension: "pdf",
  format: "pdf",
  isSlides: false,
  episodes,
});

const pagesOffer = episodeOffer(
  "Episodes as PDF",
  "a summary, your slides, and a page for each episode or step with its diagram",
  { mergeDrops: true },
);

const screenOffer: Offer = {
  id: "screen",
  title: "Picture of this view",
  about: "what you see now, with its selection, in light colours",
  extension: "png, .svg, .pdf, .tex",
  format: "png",
  isSlides: false,
};

/** For one row of the outline. */
const rowOffers = episodeFormats
  .filter((format) => format !== "html")
  .map((format): Offer => ({
    ...allFormats[format],
    about: "this episode alone, with its cause, its diagram and your notes",
    id: format,
    format,
    isSlides: false,
    episodes: {},
  }))
  .concat(
    (["4:3", "16:9"] as const).map((slides) =>
      episodeOffer(`Episode as a slide, ${slides}`, "one slide with its cause, its diagram and your notes", {
        slides,
      }),
    ),
  );

const ofEvents = (format: FormatName): Offer => ({
  ...allFormats[format],
  id: format,
  format,
  isSlides: false,
});

function offersOf(isSite: boolean): Offer[] {
  const others = exportFormatNames.filter((name) => name !== "html" && !(isSite && isInstalledFormat(name)));
  return [
    ...(isSite ? [] : [ofEvents("html")]),
    ...pictureFormatNames.map((format): Offer => ({
      ...slideFormats[format],
      id: `slides.${format}`,
      format,
      isSlides: true,
    })),
    ...(hasEpisodes() ? [pagesOffer] : []),
    ...pictureFormatNames.map(ofEvents),
    screenOffer,
    ...others.map(ofEvents),
  ];
}

function isAsked(offer: Offer, { format, isSlides = false, isScreen, episodes }: ExportRequest): boolean {
  if (isScreen === true) return offer === screenOffer;
  if (episodes !== undefined) return offer === pagesOffer;
  return offer.episodes === undefined && offer.format === format && offer.isSlides === isSlides;
}

export function ExportDialog(request: ExportRequest) {
  const { rows, episode } = request;
  const [offers] = useState(() => (episode === undefined ? offersOf(labStore.getState().isSite) : rowOffers));
  const [offer, setOffer] = useState(offers.find((each) => isAsked(each, request)) ?? offers[0]!);
  const forEpisodes = useEpisodeChoices(episode);
  const [isAwaited, setAwaited] = useState(false);
  const slides = { isAwaited, onAsk: () => setAwaited(true) };
  const forSlides = useSlideChoices(slides);
  const forEvents = useEventChoices(rows, slides);
  const forScreen = useScreenChoices();
  const title = useTitleField();
  const choicesOf = (): Choices => {
    if (offer === screenOffer) return forScreen;
    if (offer.episodes !== undefined) return forEpisodes(offer.format, offer.episodes);
    return offer.isSlides ? forSlides(offer.format) : forEvents(offer.format);
  };
  const { run, ...choices } = choicesOf();
  const submit = run && closing(async () => (await title.save()) && run());
  const waiting = useSubmitAfterSlides(submit, choices.slidesRole);
  return (
    <FormDialog
      title="Export"
      size={choices.isLarge === true ? "large" : "small"}
      className={styles["form"]}
      onClose={close}
      submitLabel={waiting.isWaiting ? "Waiting for the slides…" : "Export"}
      onSubmit={waiting.submit}
      beforeSubmit={choices.actions}
    >
      <div className={styles["fields"]}>
        <SelectField
          label="Format"
          hint={asSentence(offer.about)}
          data-focus
          value={offer.id}
          onChange={({ target }) => setOffer(offers[target.selectedIndex]!)}
          options={offers.map(({ id, title, extension }) => [id, `${title} (.${extension})`])}
        />
        {choices.takesTitle === true && title.field}
        {choices.fields}
      </div>
      {choices.below}
    </FormDialog>
  );
}

/** A lesson or a sketch keeps its own slides and title. */
const useIsWritten = (): boolean => useSlides(hasWrittenSlides);

function useAddedSlides(): readonly AddedSlide[] {
  const slides = useAnnotations(({ deck }) => deck.slides);
  return useIsWritten() ? [] : slides;
}

/** `row`: the id of the one row that is exported. */
function useEpisodeChoices(row: string | undefined): (format: FormatName, wish: EpisodesWish) => Choices {
  const [ids, setIds] = useState(row === undefined ? undefined : [row]);
  const [wantsSlides, setWantsSlides] = useState(true);
  const [isWritten, { length }] = [useIsWritten(), useAddedSlides()];
  const offersSlides = row === undefined && length > 0;
  const hasSlides = offersSlides && wantsSlides;
  return (format, wish) => {
    const episodes = { ...wish, ids };
    const exportTo = (deliver: Delivery) => () =>
      exportSession(format, {}, deliver, { episodes, ...(hasSlides && { addedSlides: {} }) });
    return {
      run: ids?.length === 0 ? null : exportTo(save),
      fields: offersSlides && (
        <Toggle
          label={`Include your ${plural(length, "slide")}`}
          checked={wantsSlides}
          onChange={setWantsSlides}
        />
      ),
      actions: textDiagrams.has(format) && <Button onClick={closing(exportTo(copy))}>Copy</Button>,
      below: (
        <EpisodeLoader {...episodes} hasSlides={hasSlides} onChange={row === undefined ? setIds : null} />
      ),
      isLarge: true,
      takesTitle: row === undefined && !isWritten,
      slidesRole: row === undefined ? "included" : undefined,
    };
  };
}

function useScreenChoices(): Choices {
  const [pictures] = useState(() => screenPictures(labStore.getState()));
  const [command, setCommand] = useState(pictures[0]!.command);
  const [format, setFormat] = useState("png");
  return {
    run: async () => runCommand(`${command}.${format}`),
    fields: (
      <>
        <SelectField
          label="Picture"
          value={command}
          onValue={setCommand}
          options={pictures.map((picture) => [picture.command, picture.topic])}
        />
        <SelectField
          label="File type"
          value={format}
          onValue={setFormat}
          options={Object.entries(sheetFormats).map(([name, { title }]) => [name, title])}
        />
      </>
    ),
  };
}

function useSlideChoices({ isAwaited, onAsk }: AskedSlides): (format: PictureFormatName) => Choices {
  const [slide, setSlide] = useState<number | undefined>();
  const [isWide, setWide] = useState(false);
  const [added, recorded] = [useAddedSlides(), useSlides((state) => state.recorded?.deck.slides)];
  const isAdded = added.length > 0 || recorded === undefined;
  const slides = isAdded ? added : recorded;
  const addedSlides = { slide: slide === undefined ? undefined : slide + 1, wide: isWide };
  const saveAs = (format: PictureFormatName) =>
    isAdded
      ? exportSession(format, {}, save, { addedSlides })
      : saveRecordedSlides(format, { slide, isWide });
  return (format) => ({
    run: slides.length === 0 ? null : () => saveAs(format),
    below: isAdded && (
      <AddedSlides isWide={isWide} only={slide} onAsk={onAsk}>
        “Add as a slide” keeps what is on screen. You can also begin with suggested slides, and edit them.
      </AddedSlides>
    ),
    isLarge: added.length > 0 || isAwaited,
    takesTitle: isAdded,
    slidesRole: "decide",
    fields: (slides.length > 0 || isAwaited) && (
      <>
        <SelectField
          label="Slides"
          hint={format === "pdf" ? undefined : "Several slides are saved as one ZIP file."}
          value={slide ?? ""}
          onChange={({ target }) => setSlide(target.value === "" ? undefined : Number(target.value))}
          options={[
            ["", "All slides"],
            ...slides.map(({ caption }, index) => [index, `${index + 1}: ${caption}`] as const),
          ]}
        />
        <Toggle label="Wide slides (16:9 instead of 4:3)" checked={isWide} onChange={setWide} />
      </>
    ),
  });
}

/** Until the person chooses, a diagram shows the selection, and every other format the whole session. */
function useEventChoices(
  rows: ExportRequest["rows"],
  { isAwaited, onAsk }: AskedSlides,
): (format: FormatName) => Choices {
  const [parts] = useState(() => partsOf(labStore.getState(), rows));
  const [chosen, choose] = useState(rows === undefined ? null : 0);
  const [withMembership, setMembership] = useState<boolean | null>(null);
  const hasHeartbeats = useKind().timeline?.hasHeartbeats === true;
  const [address, setAddress] = useState(perfettoAddress);
  const [chosenCm, setWidthCm] = useState<number | null>(null);
  const [load, setLoad] = useState(savesLoad);
  const [isWhole, setWhole] = useState(false);
  const [isWritten, hasSlides] = [useIsWritten(), useAddedSlides().length > 0];
  return (format) => {
    if (format === "scenario")
      return {
        run: () => exportSession(format, { load }, save),
        fields: <Toggle label="Include the background load" checked={load} onChange={setLoad} />,
      };
    const isDiagram = textDiagrams.has(format) || isPictureFormat(format);
    const widthCm = chosenCm ?? (format === "tikz" ? 12 : diagramWidthsCm.usual);
    const index = chosen ?? (isDiagram ? 0 : parts.length - 1);
    const membership =
      withMembership ??
      (!isDiagram || "events" in parts[index]!.part || showsMembership(labStore.getState()));
    const part = { ...parts[index]!.part, membership };
    const hasViewer = format === "perfetto" && !labStore.getState().isSite;
    const viewer = /^https?:\/\//.test(address) ? URL.parse(address) : null;
    const holdsSlides = format === "html" || format === "session";
    let hint = "For other parts, select an event, search, or drag over the timeline with Shift.";
    const isPageOfSlides = format === "html" && hasSlides;
    const offersWhole = isPageOfSlides && isWholePart(parts[index]!.part);
    const labelOf = (each: NamedPart): string =>
      isPageOfSlides && !isWhole && isWholePart(each.part) ? "What the slides show" : each.label;
    if (offersWhole)
      hint = isWhole
        ? "The page has all keys and values."
        : "The page has only the keys and the time of the slides.";
    else if (holdsSlides && hasSlides)
      hint = "A part keeps only the slides that it can draw unchanged, and names the others.";
    else if (holdsSlides && hasRecordedSlides())
      hint = `The slides are included only if you export the whole recording with its ${hasHeartbeats ? "heartbeats" : "membership"}.`;
    const fields = (
      <>
        <SelectField
          label="Events"
          hint={hint}
          value={index}
          onChange={({ target }) => choose(Number(target.value))}
          options={parts.map((each, value) => [value, labelOf(each)])}
        />
        {offersWhole && <Toggle label="Include the whole recording" checked={isWhole} onChange={setWhole} />}
        <Toggle
          label={hasHeartbeats ? "Include heartbeats" : "Include membership (probes and rumours)"}
          checked={membership}
          onChange={setMembership}
        />
        {(isPictureFormat(format) || format === "tikz") && <WidthField cm={widthCm} onChange={setWidthCm} />}
        {hasViewer && (
          <InputField
            label="Address of Perfetto"
            hint="The trace goes to the tab with this address, and is not uploaded."
            error={viewer === null ? "An address begins with https:// or http://." : null}
            mono
            value={address}
            onValue={setAddress}
          />
        )}
      </>
    );
    const actions = (
      <>
        {textDiagrams.has(format) && (
          <Button onClick={closing(() => exportSession(format, part, copy, { widthCm }))}>Copy</Button>
        )}
        {hasViewer && (
          <Button disabled={viewer === null} onClick={closing(() => openInPerfetto(viewer!, part))}>
            Open in Perfetto
          </Button>
        )}
      </>
    );
    const run = () =>
      exportSession(format, part, save, { widthCm, ...(offersWhole && { wholeRecording: isWhole }) });
    if (format !== "html" || isWritten)
      return { run, fields, actions, slidesRole: holdsSlides ? "included" : undefined };
    const below = (
      <AddedSlides onAsk={onAsk}>Without slides, the page starts from what is on screen.</AddedSlides>
    );
    return {
      run,
      fields,
      actions,
      below,
      isLarge: hasSlides || isAwaited,
      takesTitle: true,
      slidesRole: "decide",
    };
  };
}

function WidthField({ cm, onChange }: { readonly cm: number; readonly onChange: (cm: number) => void }) {
  return (
    <SelectField
      label="Width"
      hint="At this width, no text is smaller than 7 points."
      value={cm}
      onChange={({ target }) => onChange(Number(target.value))}
      options={widths.map(([value, use]) => [value, `${value} cm: ${use}`])}
    />
  );
}

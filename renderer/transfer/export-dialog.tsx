import { type ReactNode, useState } from "react";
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
import { useKind } from "../base/kind-views.ts";
import { labStore, showsMembership } from "../base/store.ts";
import { closeTransferDialog as close, type ExportRequest } from "../base/host/transfer-dialog.ts";
import { Button } from "../base/ui/button.tsx";
import { InputField, SelectField } from "../base/ui/field.tsx";
import { FormDialog } from "../base/ui/form.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { hasWrittenSlides, useSlides } from "../slides/store.ts";
import { EpisodeLoader } from "./episode-loader.tsx";
import { copy, type Delivery, exportSession, save, savesLoad } from "./export.ts";
import { hasEpisodes, partsOf } from "./parts.ts";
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
  /** True if the episodes are shown and chosen below the fields. */
  readonly takesEpisodes?: boolean;
  run(): Promise<unknown>;
}

/** An entry of the list of formats. */
type Offer = Format & { readonly id: string; readonly episodes?: EpisodesWish } & (
    | { readonly format: PictureFormatName; readonly isSlides: true }
    | { readonly format: FormatName; readonly isSlides: false }
  );

const episodeOffer = (title: string, about: string, slides?: EpisodesWish["slides"]): Offer => ({
  id: `episodes.${slides ?? "pages"}`,
  title,
  about,
  extension: "pdf",
  format: "pdf",
  isSlides: false,
  episodes: { slides },
});

const slideOffers = (["4:3", "16:9"] as const).map((shape) =>
  episodeOffer(
    `Episodes as slides, ${shape}`,
    "a slide for each episode, with its cause, its diagram and your notes",
    shape,
  ),
);
const episodeOffers = [
  episodeOffer("Episodes as PDF", "a summary, and a page for each episode or step with its diagram"),
  ...slideOffers,
];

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
  .concat(slideOffers);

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
    ...(hasRecordedSlides() ? pictureFormatNames : []).map((format): Offer => ({
      ...slideFormats[format],
      id: `slides.${format}`,
      format,
      isSlides: true,
    })),
    ...(hasEpisodes() ? episodeOffers : []),
    ...pictureFormatNames.map(ofEvents),
    screenOffer,
    ...others.map(ofEvents),
  ];
}

function isAsked(offer: Offer, { format, isSlides = false, isScreen, episodes }: ExportRequest): boolean {
  if (isScreen === true) return offer === screenOffer;
  if (episodes !== undefined) return offer === (episodes === "pages" ? episodeOffers : slideOffers)[0];
  return offer.episodes === undefined && offer.format === format && offer.isSlides === isSlides;
}

export function ExportDialog(request: ExportRequest) {
  const { rows, episode } = request;
  const [offers] = useState(() => (episode === undefined ? offersOf(labStore.getState().isSite) : rowOffers));
  const [offer, setOffer] = useState(offers.find((each) => isAsked(each, request)) ?? offers[0]!);
  const [ids, setIds] = useState(episode === undefined ? undefined : [episode]);
  const forSlides = useSlideChoices();
  const forEvents = useEventChoices(rows, ids);
  const forScreen = useScreenChoices();
  const wish = { ...offer.episodes, ids };
  const usual =
    offer === screenOffer ? forScreen : offer.isSlides ? forSlides(offer.format) : forEvents(offer.format);
  const choices = offer.episodes === undefined ? usual : episodeChoices(offer.format, wish);
  const { takesEpisodes = false } = choices;
  return (
    <FormDialog
      title="Export"
      size={takesEpisodes ? "large" : "small"}
      className={styles["form"]}
      onClose={close}
      submitLabel="Export"
      onSubmit={takesEpisodes && ids?.length === 0 ? null : closing(() => choices.run())}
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
        {choices.fields}
      </div>
      {takesEpisodes && offer.format === "html" && (
        <p>
          The exported page contains all events. It lists first the episodes (requests, faults and conflicts)
          that you select.
        </p>
      )}
      {takesEpisodes && (
        <EpisodeLoader {...wish} format={offer.format} onChange={episode === undefined ? setIds : null} />
      )}
    </FormDialog>
  );
}

function episodeChoices(format: FormatName, wish: EpisodesWish): Choices {
  const exportTo = (deliver: Delivery) => () => exportSession(format, {}, deliver, undefined, wish);
  const actions = textDiagrams.has(format) && <Button onClick={closing(exportTo(copy))}>Copy</Button>;
  return { run: exportTo(save), fields: null, actions, takesEpisodes: true };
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

function useSlideChoices(): (format: PictureFormatName) => Choices {
  const [slide, setSlide] = useState<number | undefined>();
  const [isWide, setWide] = useState(false);
  const slides = useSlides(({ recorded }) => recorded?.deck.slides) ?? [];
  return (format) => ({
    run: () => saveRecordedSlides(format, { slide, isWide }),
    fields: (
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
  ids: EpisodesWish["ids"],
): (format: FormatName) => Choices {
  const [parts] = useState(() => partsOf(labStore.getState(), rows));
  const [chosen, choose] = useState(rows === undefined ? null : 0);
  const [withMembership, setMembership] = useState<boolean | null>(null);
  const hasHeartbeats = useKind().timeline?.hasHeartbeats === true;
  const [address, setAddress] = useState(perfettoAddress);
  const [chosenCm, setWidthCm] = useState<number | null>(null);
  const [load, setLoad] = useState(savesLoad);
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
    const hint =
      hasRecordedSlides() && (format === "html" || format === "session")
        ? `The slides are included only if you export the whole recording with its ${hasHeartbeats ? "heartbeats" : "membership"}.`
        : "For other parts, select an event, search, or drag over the timeline with Shift.";
    const fields = (
      <>
        <SelectField
          label="Events"
          hint={hint}
          value={index}
          onChange={({ target }) => choose(Number(target.value))}
          options={parts.map(({ label }, value) => [value, label])}
        />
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
          <Button onClick={closing(() => exportSession(format, part, copy, widthCm))}>Copy</Button>
        )}
        {hasViewer && (
          <Button disabled={viewer === null} onClick={closing(() => openInPerfetto(viewer!, part))}>
            Open in Perfetto
          </Button>
        )}
      </>
    );
    // The page of a lesson opens with its slides instead.
    const takesEpisodes =
      format === "html" && isWholePart(part) && hasEpisodes() && !hasWrittenSlides(useSlides.getState());
    const run = () => exportSession(format, part, save, widthCm, takesEpisodes ? { ids } : undefined);
    return { run, fields, actions, takesEpisodes };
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

/** The bar at the top of every place: the places, the search, and what leaves the window. */
import { Ellipsis, History } from "lucide-react";
import { useStore } from "zustand";
import { useShallow } from "zustand/react/shallow";
import { commandItem as item, findCommand, runCommand } from "../base/commands.ts";
import { type KindPlace, kindPlace } from "../base/kind-views.ts";
import type { Place } from "../base/places.ts";
import { themes } from "../base/prefs.ts";
import { type LabStore, labStore, lacksCluster, recordingInLab, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { useChecking } from "../history/checking.ts";
import { openSession } from "../session/sessions.ts";
import { SketchTools } from "../sketch/tools.tsx";
import { AddSlideButton } from "../slides/added/add-button.tsx";
import { useHasAddedSlides } from "../slides/added/play.ts";
import { backToSlides } from "../slides/moves.ts";
import { hasWrittenSlides, useSlides } from "../slides/store.ts";
import { TransferMenu } from "../transfer/transfer-menu.tsx";
import { type Contents, useContents } from "./contents.ts";
import { CopyLink } from "./copy-link.tsx";
import { Notices } from "./notices.tsx";
import { hasManual } from "./search/manual.ts";
import { SearchField } from "./search/search-field.tsx";
import styles from "./top-bar.module.css";
import { places, themeTitles } from "./view-commands.ts";
import { hasTab, isOffered, views } from "./views.ts";

function PlaceLink({ name, title }: Place) {
  const isOpen = useLab((state) => state.place === name);
  return (
    <button
      type="button"
      aria-current={isOpen ? "page" : undefined}
      onClick={() => labStore.getState().openPlace(name)}
    >
      {title}
    </button>
  );
}

/** A lesson goes on at its slide. */
function backToRecording(): void {
  labStore.getState().openPlace("lab");
  if (hasWrittenSlides(useSlides.getState())) backToSlides();
}

/** Lab leads to the live cluster. A recording that is open, or was left for the cluster, has a tab beside it. */
function LabLinks({ title }: Place) {
  const isOpen = useLab((state) => state.place === "lab");
  const open = useLab((state) => (lacksCluster(state) ? null : recordingInLab(state)));
  const recording = useLab((state) => open ?? (lacksCluster(state) ? null : state.leftRecording));
  const isLesson = useLab(({ lab }) => recording !== null && lab?.studio.run?.session === recording.id);
  const { openLab } = labStore.getState();
  return (
    <>
      <button type="button" aria-current={isOpen && open === null ? "page" : undefined} onClick={openLab}>
        {title}
      </button>
      {recording !== null && (
        <button
          type="button"
          className={styles["recording"]}
          title={recording.name}
          aria-current={isOpen && open !== null ? "page" : undefined}
          onClick={() => (open === null ? void openSession(recording) : !isOpen && backToRecording())}
        >
          <History aria-hidden />
          {isLesson ? "Lesson run" : "Recording"}
        </button>
      )}
    </>
  );
}

/** The place of a kind has no tab until it is used. */
function KindPlaceLink(place: KindPlace) {
  const isOpen = useLab((state) => state.place === place.name);
  return (useStore(place.state, ({ slot }) => slot !== null) || isOpen) && <PlaceLink {...place} />;
}

/** Report has a tab only while a history is open. */
function ReportLink(place: Place) {
  const isOpen = useLab((state) => state.place === place.name);
  return (useChecking(({ check }) => check !== null) || isOpen) && <PlaceLink {...place} />;
}

function PlaceLinks() {
  const isSite = useLab((state) => state.isSite);
  return (
    <nav className={styles["places"]} aria-label="Places">
      {places.map((place) => {
        const own = kindPlace(place.name);
        if (own !== undefined) return <KindPlaceLink key={place.name} {...own} />;
        if (place.name === "lab") return <LabLinks key={place.name} {...place} />;
        if (place.name === "report") return <ReportLink key={place.name} {...place} />;
        return !(isSite && place.needsInstall) && <PlaceLink key={place.name} {...place} />;
      })}
    </nav>
  );
}

/** The one menu of the top bar: the views without a tab, theme and help. */
function windowMenu(state: LabStore, contents: Contents): readonly MenuEntry[] {
  const named = (id: string, label: string) => item(id, state, undefined, label);
  return [
    { heading: "Views" },
    ...views
      .filter((view) => !hasTab(view) && isOffered(view, contents))
      .map(({ id, title }) => ({ label: title, run: () => state.openView(id) })),
    named("show.outline", "What happened"),
    "separator",
    {
      label: "Layout",
      entries: [
        named("panel.views", "Views below the timeline"),
        named("panel.cluster", "Cluster"),
        named("panel.inspector", "Inspector"),
      ],
    },
    {
      label: "Theme",
      entries: themes.map((theme) => named(`theme.${theme}`, themeTitles[theme])),
    },
    ...(findCommand("window.open") === undefined ? [] : [item("window.open", state)]),
    "separator",
    { heading: state.lab === null ? "Help" : `Help for Lightcone ${state.lab.version}` },
    ...(hasManual() ? [item("manual", state)] : []),
    ...(state.isPage ? [] : [item("cards", state)]),
    item("keys", state),
    item("palette", state),
  ];
}

function WindowMenu() {
  const contents = useContents();
  // Only what the menu shows, so that it is not made again with each event that arrives.
  useLab(useShallow(({ theme, hidden, mode, lab }) => [theme, hidden, mode, lab?.version]));
  return (
    <Menu entries={() => windowMenu(labStore.getState(), contents)}>
      <Button variant="quiet" icon={Ellipsis} aria-label="View and help" title="View and help" />
    </Menu>
  );
}

function SessionTools() {
  const about = useHasAddedSlides()
    ? "The slides, on the full screen"
    : "Lecture mode: the picture in large type";
  return (
    <>
      <AddSlideButton />
      <Tooltip text={about} keys="L">
        <Button onClick={() => runCommand("lecture")}>Present</Button>
      </Tooltip>
      <TransferMenu />
    </>
  );
}

export function TopBar() {
  const place = useLab((state) => state.place);
  const isPage = useLab((state) => state.isPage);
  return (
    <header className={styles["bar"]} data-part="top">
      <h1 className={styles["brand"]}>Lightcone</h1>
      {!isPage && <PlaceLinks />}
      <Notices />
      <div className={styles["tools"]}>
        <SearchField />
        <CopyLink />
        {place === "sketch" ? <SketchTools /> : place !== "report" && <SessionTools />}
        <WindowMenu />
      </div>
    </header>
  );
}

import { useEffect } from "react";
import { watchAnnotations } from "../base/session/annotations.ts";
import { registerCommands } from "../base/commands.ts";
import { kinds } from "../base/kind-views.ts";
import { labStore, useLab } from "../base/store.ts";
import { Question } from "../base/ui/question.tsx";
import { Toaster } from "../base/ui/toaster.tsx";
import { TooltipProvider } from "../base/ui/tooltip.tsx";
import { StallSign } from "../base/ui/stall-sign.tsx";
import { WorkSign } from "../base/ui/work-sign.tsx";
import { scenarioCommands } from "../scenarios/commands.ts";
import { watchRuns } from "../scenarios/studio.ts";
import { watchLoad } from "../requests/follow-load.ts";
import { storageOfNode } from "../actions/disk-commands.ts";
import { Banners } from "./banners.tsx";
import { clusterCommands, zoneLatencyCommands } from "../controls/cluster-commands.ts";
import { zonesOfLab } from "../actions/actions.ts";
import { faultCommands, faultsOfNode, faultsOfZone } from "../actions/fault-commands.ts";
import { sessionCommands } from "../session/session-commands.ts";
import { transferCommands } from "../transfer/commands.ts";
import { viewCommands } from "./view-commands.ts";
import { CopyLink } from "./copy-link.tsx";
import { Dialogs } from "./dialogs.tsx";
import { kindViews } from "../kinds/index.ts";
import { Places } from "./places.tsx";
import styles from "./shell.module.css";
import { lessonCommands } from "../cards/commands.ts";
import { Lecture } from "./lecture.tsx";
import { TopBar } from "./top-bar.tsx";
import { causeCommands } from "../causes/asking.ts";
import { useComparing } from "../compare/comparing.ts";
import { ComparisonView } from "../compare/comparison-view.tsx";
import { ExperimentView } from "../compare/experiment-view.tsx";
import { experimentCommands, useExperimenting } from "../compare/experimenting.ts";
import { addedSlideCommands, watchSources } from "../slides/added/commands.ts";
import { watchAdded } from "../slides/added/play.ts";
import { slideCommands } from "../slides/commands.ts";
import { LessonPlayer } from "../base/lesson-link.tsx";
import { playLessons } from "../slides/open.ts";
import { Player } from "../slides/player.tsx";
import { watchPresenting } from "../slides/present.ts";
import { TransferMenu } from "../transfer/transfer-menu.tsx";
import { watchRecordings } from "../slides/recording.ts";
import { useSlides } from "../slides/store.ts";
import { byHandCommands } from "../waiting/commands.ts";
import { watchProofs } from "../base/shown-proof.ts";
import { watchChoices } from "../actions/continuing.ts";
import { showsDemonstration } from "../base/demonstration.ts";
import { OpenByHand, OpenByHandDialog } from "../waiting/open-by-hand.tsx";
import { stepCommands } from "../waiting/step-commands.ts";

// Under `npm run dev`, an edit may run this module again.
kinds.splice(0, kinds.length, ...kindViews);
registerCommands([
  ...addedSlideCommands,
  ...causeCommands,
  ...clusterCommands,
  ...byHandCommands,
  ...stepCommands,
  ...faultCommands,
  ...kinds.flatMap((each) => each.faults ?? []),
  ...lessonCommands,
  ...scenarioCommands,
  ...slideCommands,
  ...sessionCommands,
  ...experimentCommands,
  ...transferCommands,
  ...kinds.flatMap((each) => each.commands ?? []),
  ...viewCommands,
]);

/** Registers the fault commands of each node and zone while it exists. */
function useNodeCommands(): void {
  const nodes = useLab((state) => state.lab?.nodes.map((node) => node.id).join(" ") ?? "");
  // Another algorithm or workload on the same nodes has other actions.
  const cluster = useLab(({ lab }) => JSON.stringify(lab?.cluster));
  useEffect(() => {
    const names = nodes.split(" ").filter(Boolean);
    return registerCommands(
      names.flatMap((node) => [
        ...faultsOfNode(node),
        ...kinds.flatMap((each) => each.faultsOfNode?.(node) ?? []),
        ...storageOfNode(node),
      ]),
    );
    // oxlint-disable-next-line react/exhaustive-effect-dependencies
  }, [nodes, cluster]);
  const zones = useLab(({ lab }) => zonesOfLab(lab).join(" "));
  useEffect(
    () =>
      zones === ""
        ? undefined
        : registerCommands([...zones.split(" ").flatMap(faultsOfZone), ...zoneLatencyCommands]),
    [zones],
  );
}

function watchKinds(): () => void {
  const stops = kinds.flatMap(({ watch }) => watch?.() ?? []);
  return () => stops.forEach((stop) => stop());
}

function SlidesByHand() {
  const session = useLab((state) =>
    state.mode.kind === "recorded" && !state.isPage && showsDemonstration({ ...state, unfolding: false })
      ? state.session
      : null,
  );
  const isOwn = useSlides(({ own }) => own !== null);
  return session !== null && !isOwn && <OpenByHand from={{ session }} />;
}

const slideTools = (
  <>
    <SlidesByHand />
    <CopyLink />
    <TransferMenu />
  </>
);

/** The whole window. */
export function Shell() {
  const isLecture = useLab((state) => state.lecture !== "off");
  const compared = useComparing(({ isOpen, shown }) => (isOpen ? shown : null));
  const isExperimenting = useExperimenting(({ isOpen }) => isOpen);
  const isOnSlides = useLab((state) => state.slides === "shown");
  // A place that plays a deck of its own keeps its state below the slides.
  const isKept = useSlides(({ own }) => own !== null);
  const isCovered = compared !== null || isExperimenting;
  useEffect(() => labStore.setState({ isCovered }), [isCovered]);
  useNodeCommands();
  useEffect(watchKinds, []);
  useEffect(watchProofs, []);
  useEffect(watchRecordings, []);
  useEffect(watchPresenting, []);
  useEffect(watchRuns, []);
  useEffect(watchLoad, []);
  useEffect(watchChoices, []);
  useEffect(watchAnnotations, []);
  useEffect(watchAdded, []);
  useEffect(watchSources, []);
  return (
    <TooltipProvider delayDuration={450} skipDelayDuration={150}>
      <div className={styles["shell"]}>
        {compared !== null ? (
          <ComparisonView shown={compared} />
        ) : isExperimenting ? (
          <ExperimentView />
        ) : isLecture && !isOnSlides ? (
          <Lecture />
        ) : (
          (!isOnSlides || isKept) && (
            <div className={styles["places"]} inert={isOnSlides}>
              <TopBar />
              <Banners />
              <LessonPlayer value={playLessons}>
                <Places />
              </LessonPlayer>
            </div>
          )
        )}
        {isOnSlides && <Player tools={slideTools} />}
      </div>
      <Dialogs />
      <OpenByHandDialog />
      <Question />
      <Toaster />
      <WorkSign />
      <StallSign />
    </TooltipProvider>
  );
}

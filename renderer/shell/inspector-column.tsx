/** The tall column beside the timeline. It explains the selection, below whatever the person is in the middle of. */
import { X } from "lucide-react";
import { useKind } from "../base/kind-views.ts";
import { labStore, useLab } from "../base/store.ts";
import { IconButton } from "../base/ui/button.tsx";
import { useScrollFocus } from "../base/ui/use-scroll-focus.ts";
import { WhyPanel } from "../causes/why-panel.tsx";
import { Inspector } from "../inspector/inspector.tsx";
import { Cards } from "../lessons/cards.tsx";
import { useProgress } from "../lessons/progress.ts";
import { PlayedRun } from "../scenarios/played-run.tsx";
import { hasWrittenSlides, isAnswered, useSlides } from "../slides/store.ts";
import styles from "./inspector-column.module.css";

export function InspectorColumn() {
  const column = useScrollFocus<HTMLElement>();
  const isLive = useLab((state) => state.mode.kind === "live");
  const isAsking = useLab((state) => state.isAsking);
  const hasSelection = useLab((state) => state.selection !== null);
  const isInCard = useProgress((progress) => progress.lesson !== null);
  // A run on real processes can be watched before it has a recording of its own.
  const run = useLab(({ lab, mode }) => {
    const last = lab?.studio.run ?? null;
    const shown = mode.kind === "recorded" ? mode.session.id : "";
    return last !== null && [last.session, last.watchable].includes(shown) ? last : null;
  });
  // Somebody who comes from a slide asks about its events, so the run stands below them.
  const hasSlides = useSlides(hasWrittenSlides);
  const isOut = useSlides(isAnswered);
  // The cards are about keys. A kind with an overview introduces itself.
  const { Overview, LiveOverview } = useKind();
  const hasCards =
    isLive && (Overview ?? LiveOverview) === undefined && (isInCard || (!hasSelection && !isAsking));
  // An overview of the recording says more than the run does, so it comes first.
  const isRunFirst = !hasSlides && Overview === undefined;
  return (
    <aside ref={column} className={styles["column"]} aria-label="Inspector" data-part="inspector">
      {isAsking && (
        <section aria-label="Why" data-part="why">
          <header className={styles["head"]}>
            Why
            <IconButton icon={X} label="Close the explanation" onClick={labStore.getState().closeWhy} />
          </header>
          <WhyPanel />
        </section>
      )}
      {hasCards && (
        <div data-part="cards">
          <Cards />
        </div>
      )}
      {run !== null && isRunFirst && <PlayedRun run={run} />}
      {(hasSelection || !(hasCards || isAsking || (run !== null && isRunFirst))) && (
        <div>
          <Inspector />
        </div>
      )}
      {run !== null && (hasSlides ? isOut : !isRunFirst) && <PlayedRun run={run} />}
    </aside>
  );
}

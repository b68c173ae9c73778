import { ChevronsLeft, ChevronsRight, Pause, Play, SkipBack, StepBack, StepForward } from "lucide-react";
import type { ReactNode } from "react";
import { asOfText } from "../base/as-of.ts";
import { runCommand } from "../base/commands.ts";
import { useHasTimes } from "../base/session/imported.ts";
import { isGoingOn, isSimulated, type LabStore, labStore, useLab } from "../base/store.ts";
import { Button, IconButton } from "../base/ui/button.tsx";
import { Select } from "../base/ui/field.tsx";
import { elapsed, groupedCount, plural } from "../base/format.ts";
import { useOutline } from "../base/session/use-outline.ts";
import { speeds, step, useReplay } from "./replay.ts";
import styles from "./transport.module.css";

/**
 * The controls for the time cursor. They are the same for live and recorded sessions. While the present is shown, only
 * those that leave it are visible. The others keep their room, so that the strip does not shrink under the pointer.
 * `overview` is drawn behind the slider; it is null where the timeline has its own.
 */
export function Transport({ overview }: { readonly overview: ReactNode }) {
  const hasOverview = overview !== null;
  const empty = useLab((state) => state.eventLog.size === 0);
  const isAtEnd = useLab((state) => state.cursor === null);
  const isLive = useLab(isGoingOn);
  const { playing, speed, toggle, setSpeed } = useReplay();
  const hasTimes = useHasTimes();
  const hasSteps = useLab(
    ({ mode, eventLog }) => mode.kind === "recorded" && eventLog.lab.some(({ name }) => name === "step"),
  );
  const isPresent = isLive && isAtEnd;
  const { follow, setCursor } = labStore.getState();
  return (
    <section className={styles["transport"]} aria-label="Time">
      {hasTimes && <Moment />}
      <div className={styles["strip"]} data-plain={!hasOverview}>
        {overview}
        <Slider />
      </div>
      <div className={styles["buttons"]} data-present={isPresent}>
        {isPresent && <RequestCount />}
        <IconButton
          icon={playing ? Pause : Play}
          label={playing ? "Pause the replay" : isAtEnd ? "Replay from the start" : "Play from here"}
          keys={isLive ? undefined : "Space"}
          disabled={empty}
          onClick={toggle}
        />
        <IconButton
          icon={SkipBack}
          label="Jump to the start"
          keys={isLive ? undefined : "Home"}
          disabled={empty}
          onClick={() => setCursor(labStore.getState().eventLog.first)}
        />
        <IconButton icon={StepBack} label="One event back" disabled={empty} onClick={() => step(-1)} />
        <IconButton
          icon={StepForward}
          label="One event forward"
          disabled={empty || isAtEnd}
          onClick={() => step(1)}
        />
        {hasSteps && (
          <>
            <IconButton
              icon={ChevronsLeft}
              label="Previous step"
              keys="<"
              onClick={() => runCommand("step.previous")}
            />
            <IconButton
              icon={ChevronsRight}
              label="Next step"
              keys=">"
              disabled={isAtEnd}
              onClick={() => runCommand("step.next")}
            />
          </>
        )}
        <Select
          aria-label="Replay speed"
          value={speed}
          onChange={(event) => setSpeed(Number(event.target.value))}
          options={speeds.map((each) => [each, `${each}×`])}
        />
      </div>
      {!isLive && (
        <Button variant="quiet" disabled={isAtEnd} onClick={() => follow(true)}>
          Jump to the end
        </Button>
      )}
    </section>
  );
}

/** The finer levels have a button of their own for a view that was only moved. */
const hasLeftPresent = ({ cursor, detail, following }: LabStore): boolean =>
  cursor !== null || (detail === "story" && !following);

export function BackToPresent() {
  const isPast = useLab((state) => isGoingOn(state) && hasLeftPresent(state));
  return (
    isPast && (
      <Button variant="primary" onClick={labStore.getState().showPresent}>
        Back to the present
      </Button>
    )
  );
}

function RequestCount() {
  const { requests, failed } = useOutline().counts;
  if (requests === 0) return null;
  return (
    <p className={styles["count"]}>
      {plural(requests, "request")}
      {failed > 0 && (
        <>
          , <b>{groupedCount(failed)} failed</b>
        </>
      )}
    </p>
  );
}

function Moment() {
  const text = useLab((state) => {
    const { cursor, eventLog } = state;
    return isGoingOn(state) && !hasLeftPresent(state)
      ? null
      : elapsed((cursor ?? eventLog.last) - eventLog.first, 1);
  });
  const present = useLab(isSimulated) ? "simulated" : "live";
  const asOf = useLab(asOfText);
  return (
    <output className={styles["time"]} aria-live="off" data-live={text === null && asOf === null}>
      {text ?? asOf ?? present}
    </output>
  );
}

/** It changes in every frame, and the buttons beside it do not. */
function Slider() {
  const first = useLab(({ eventLog }) => eventLog.first);
  const last = useLab(({ eventLog }) => eventLog.last);
  const cursor = useLab((state) => state.cursor);
  const empty = useLab(({ eventLog }) => eventLog.size === 0);
  const isLive = useLab(isGoingOn);
  return (
    <input
      className={styles["slider"]}
      type="range"
      aria-label="Moment shown"
      aria-valuetext={cursor === null ? (isLive ? "now" : "the end") : elapsed(cursor - first, 1)}
      min={first}
      max={last}
      step="any"
      disabled={empty}
      value={cursor ?? last}
      data-at-end={cursor === null}
      onChange={({ target: { valueAsNumber: moment } }) =>
        labStore.getState().setCursor(moment >= last ? null : moment)
      }
    />
  );
}

import { ChevronsRight, Pause, Play, SkipBack, StepBack, StepForward } from "lucide-react";
import { isGoingOn, useLab } from "../base/store.ts";
import { IconButton } from "../base/ui/button.tsx";
import { Select } from "../base/ui/field.tsx";
import { speeds, step, useReplay } from "./replay.ts";
import styles from "./transport.module.css";
import { elapsed } from "../base/words.ts";

/** The controls for the time cursor. They are the same for live and recorded sessions. */
export function Transport() {
  const history = useLab((state) => state.history);
  const empty = useLab((state) => state.history.size === 0);
  const isAtEnd = useLab((state) => state.cursor === null);
  const setCursor = useLab((state) => state.setCursor);
  const following = useLab((state) => state.following);
  const follow = useLab((state) => state.follow);
  const isLive = useLab(isGoingOn);
  const { playing, speed, toggle, setSpeed } = useReplay();
  return (
    <section className={styles["transport"]} aria-label="Time">
      <IconButton
        icon={SkipBack}
        label="Jump to the start"
        keys={isLive ? undefined : "Home"}
        disabled={empty}
        onClick={() => setCursor(history.first)}
      />
      <IconButton icon={StepBack} label="One event back" disabled={empty} onClick={() => step(-1)} />
      <IconButton
        icon={playing ? Pause : Play}
        label={playing ? "Pause the replay" : "Play from here"}
        keys={isLive ? undefined : "Space"}
        disabled={empty}
        onClick={toggle}
      />
      <IconButton
        icon={StepForward}
        label="One event forward"
        disabled={empty || isAtEnd}
        onClick={() => step(1)}
      />
      <IconButton
        icon={ChevronsRight}
        label={isLive ? "Follow the present" : "Jump to the end"}
        pressed={isLive ? following : isAtEnd}
        keys={isLive ? "N" : undefined}
        disabled={empty || (isAtEnd && !isLive)}
        onClick={() => follow(!isLive || !following)}
      />
      <Moment />
      <Select
        aria-label="Replay speed"
        value={speed}
        onChange={(event) => setSpeed(Number(event.target.value))}
      >
        {speeds.map((each) => (
          <option key={each} value={each}>
            {each}×
          </option>
        ))}
      </Select>
    </section>
  );
}

/** The slider and its time. They change in every frame, and the buttons beside them do not. */
function Moment() {
  const first = useLab(({ history }) => history.first);
  const last = useLab(({ history }) => history.last);
  const empty = useLab(({ history }) => history.size === 0);
  const cursor = useLab((state) => state.cursor);
  const setCursor = useLab((state) => state.setCursor);
  const isLive = useLab(isGoingOn);
  return (
    <>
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
        onChange={(event) => {
          const moment = event.target.valueAsNumber;
          setCursor(moment >= last ? null : moment);
        }}
      />
      <output className={styles["time"]}>
        {cursor === null && isLive ? (
          <span className={styles["now"]}>now</span>
        ) : (
          elapsed((cursor ?? last) - first, 1)
        )}
      </output>
    </>
  );
}

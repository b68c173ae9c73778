import { readerOf } from "../../shared/kinds/readers.ts";
import { lacksMessages } from "../../shared/trace/imported/highlights.ts";
import { clockWords } from "../../shared/trace/diagram/names.ts";
import { gapsDuring } from "../../shared/trace/gaps.ts";
import { blindnessOf, coneCaveat } from "../../shared/trace/outside.ts";
import { selectionClock } from "../base/event-clock.ts";
import { hasGossip } from "../base/features.ts";
import { useGuessedCones } from "../base/session/imported.ts";
import { selectedId, useLab } from "../base/store.ts";
import styles from "./timeline.module.css";

/** Says how certain the light cone of the selected event is, and chooses which messages count as causes. */
export function ConeKey() {
  const causes = useLab((state) => state.causes);
  const setCauses = useLab((state) => state.setCauses);
  const eventClock = useLab(selectionClock);
  const hasChoice = useLab(hasGossip) && eventClock === null;
  const guessed = useGuessedCones(useLab(selectedId));
  const hasGaps = useLab(({ eventLog }) => gapsDuring(eventLog).length > 0 || lacksMessages(eventLog));
  const caveat = useLab(({ eventLog }) => (readerOf(eventLog).seesInside ? null : coneCaveat(eventLog)));
  const isBlind = useLab(({ eventLog }) => !readerOf(eventLog).seesInside && blindnessOf(eventLog) !== null);
  if (caveat !== null)
    return (
      <div className={styles["coneKey"]} title={caveat}>
        <span data-side="past">it could have known</span>
        <span data-side="future">could have known of it</span>
        <span data-side="concurrent">{isBlind ? "order not known" : "neither could have known"}</span>
      </div>
    );
  return (
    <div className={styles["coneKey"]}>
      <span data-side="past" title="The selected event could have known these">
        past{guessed.includes("past") && ", with guesses"}
      </span>
      <span data-side="future" title="These could have known the selected event">
        future{guessed.includes("future") && ", with guesses"}
      </span>
      <span
        data-side="concurrent"
        title={
          hasGaps
            ? "No recorded messages connect them, but messages may be missing from the recording"
            : "Neither could have known the other"
        }
      >
        concurrent{hasGaps && ", as far as recorded"}
      </span>
      {eventClock !== null && <div>by {clockWords[eventClock].order}</div>}
      {hasChoice && (
        <label>
          by{" "}
          <select
            value={causes}
            onChange={(event) => setCauses(event.target.value === "data" ? "data" : "everything")}
            title="Gossip connects all nodes within a second, so almost no events are concurrent if gossip is treated as a cause."
          >
            <option value="data">data messages</option>
            <option value="everything">every message</option>
          </select>
        </label>
      )}
    </div>
  );
}

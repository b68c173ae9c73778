import { behindText, usePast } from "../base/session/past.ts";
import { labStore, useLab } from "../base/store.ts";
import { useComingPart } from "../base/session/session-pager.ts";
import styles from "./timeline.module.css";

/** Says which events are still being read. It changes with each piece, and the timeline around it does not. */
export function ReadingNotices() {
  const past = usePast();
  const cancelPart = useComingPart((state) => state.cancel);
  const behind = useLab(behindText);
  return (
    <>
      {past !== null && <p className={styles["past"]}>Earlier events are being read: {past}</p>}
      {cancelPart !== null && (
        <button type="button" className={styles["coming"]} onClick={cancelPart}>
          That part of the session is being read… Cancel
        </button>
      )}
      {behind !== null && (
        <button type="button" className={styles["behind"]} onClick={() => labStore.getState().skipToNow()}>
          This window is {behind} behind. Skip to now
        </button>
      )}
    </>
  );
}

/** The conditions of the figures beside it. After slow motion, it offers real speed. */
import type { TimeMs } from "../../shared/ids.ts";
import {
  type Condition,
  conditionRemarks,
  conditionsIn,
  hasSlowMotion,
  withoutHeadline,
} from "../../shared/trace/conditions.ts";
import { runCommand } from "./commands.ts";
import styles from "./conditions-note.module.css";
import { useLab } from "./store.ts";
import { Button } from "./ui/button.tsx";

/** `known`: the conditions of a span that reaches beyond the events that the page holds. */
export function ConditionsNote({
  known,
  ...span
}: {
  readonly from: TimeMs;
  readonly to: TimeMs;
  readonly known?: readonly Condition[];
}) {
  const eventLog = useLab((state) => state.eventLog);
  const isSlowNow = useLab(({ mode, lab }) => mode.kind === "live" && lab?.pace === "slow");
  const conditions = withoutHeadline(known ?? conditionsIn(eventLog, span));
  if (conditions.length === 0) return null;
  return (
    <p className={styles["note"]}>
      <span>{conditionRemarks(conditions)}</span>
      {isSlowNow && hasSlowMotion(conditions) && (
        <Button onClick={() => runCommand("pace.real")}>Switch to real speed</Button>
      )}
    </p>
  );
}

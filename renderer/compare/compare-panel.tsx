import { Columns2 } from "lucide-react";
import { useEffect, useState } from "react";
import { type Side, sides } from "../../shared/trace/compare/comparison.ts";
import { pairs } from "../../shared/trace/compare/pairs.ts";
import type { SessionInfo } from "../../shared/contract/state.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { Select } from "../base/ui/field.tsx";
import { dateText } from "../base/format.ts";
import styles from "./compare.module.css";
import { cancelComparing, compare, openComparison, useComparing } from "./comparing.ts";
import { hasExperiment, openExperiment } from "./experimenting.ts";

/** Chooses the two runs of a comparison. */
export function ComparePanel() {
  const { progress, error, shown } = useComparing();
  const hasTable = useLab(hasExperiment);
  return (
    <>
      <Progress />
      <div className={styles["chooser"]} hidden={progress !== null}>
        {error !== null && <p role="alert">{error}</p>}
        <div className={styles["pairs"]}>
          {pairs.map((pair) => (
            <button key={pair.id} type="button" onClick={() => void compare(pair.title, pair)}>
              <b>{pair.title}</b> {pair.about}
            </button>
          ))}
        </div>
        <div className={styles["bar"]}>
          <OwnSessions />
          {hasTable && <Button onClick={openExperiment}>Back to the table of settings</Button>}
          {shown !== null && (
            <Button variant="primary" onClick={openComparison}>
              Back to the comparison
            </Button>
          )}
        </div>
      </div>
    </>
  );
}

export function Progress() {
  const progress = useComparing((state) => state.progress);
  if (progress === null) return null;
  return (
    <EmptyState title={progress.label} action={<Button onClick={cancelComparing}>Cancel</Button>}>
      <progress aria-label={progress.label} value={progress.share} />
    </EmptyState>
  );
}

function OwnSessions() {
  const run = useLab((state) => state.run);
  const open = useLab((state) => state.session);
  const [sessions, setSessions] = useState<readonly SessionInfo[]>([]);
  const [ids, setIds] = useState<Partial<Record<Side, string>>>({});
  useEffect(() => {
    if (open !== null) void run("session.list", {}).then((answer) => setSessions(answer?.sessions ?? []));
  }, [run, open]);
  if (sessions.length < 2)
    return <p>To compare runs of your own, play a scenario twice, or import a recording.</p>;
  const chosen = (side: Side) => {
    const { id, name } = sessions.find((each) => each.id === ids[side]) ?? sessions[side === "left" ? 1 : 0]!;
    return { session: id, title: name };
  };
  return (
    <>
      {sides.map((side) => (
        <Select
          key={side}
          aria-label={`The ${side} recording`}
          value={chosen(side).session}
          onValue={(id) => setIds({ ...ids, [side]: id })}
          options={sessions.map(({ id, name, createdAt }) => [id, `${name} (${dateText(createdAt)})`])}
        />
      ))}
      <Button
        icon={Columns2}
        onClick={() => void compare("Two recordings", { left: chosen("left"), right: chosen("right") })}
      >
        Compare these
      </Button>
    </>
  );
}

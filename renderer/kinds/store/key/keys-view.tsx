/** All keys, those in conflict first, and the chosen one on its replicas. */
import { KeyRound } from "lucide-react";
import { useFeature } from "../../../base/features.ts";
import { useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { EmptyState } from "../../../base/ui/empty-state.tsx";
import { ScrollPart } from "../../../base/ui/scroll-part.tsx";
import { useSteadyModel } from "../../../base/use-steady-model.ts";
import { ConflictAlerts } from "./conflicts.tsx";
import { KeyList } from "../../../data/key-list.tsx";
import { openRequest } from "../../../data/requests.ts";
import { useSubject } from "../../../base/subject.ts";
import { KeyPanel } from "./key-panel.tsx";
import styles from "./keys-view.module.css";

export function KeysView() {
  const model = useSteadyModel(250);
  const isLive = useLab((state) => state.mode.kind === "live");
  const hasChosen = useSubject().key !== null;
  const hasDots = useFeature("dots");
  if (model.keys.size === 0 && !hasChosen)
    return (
      <EmptyState
        icon={KeyRound}
        title={hasDots ? "Keys and their conflicts appear here" : "Keys appear here"}
        action={
          isLive && (
            <Button variant="primary" onClick={() => openRequest("put")}>
              Write a value…
            </Button>
          )
        }
      >
        {isLive
          ? hasDots &&
            "For a conflict, partition the network, write one key on both sides, and heal: both values stay."
          : "No key was written or read by this moment of the recording."}
      </EmptyState>
    );
  return (
    <div className={styles["view"]}>
      <div className={styles["list"]}>
        <ConflictAlerts />
        <KeyList model={model} isLive={isLive} />
      </div>
      <ScrollPart className={styles["key"]} label="The key on its replicas">
        <KeyPanel />
      </ScrollPart>
    </div>
  );
}

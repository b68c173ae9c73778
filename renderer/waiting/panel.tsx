/** The panel below the timeline in the mode By hand. The cluster map can stand beside its list. */
import { create } from "zustand";
import { useWaiting } from "../actions/waiting.ts";
import { Button } from "../base/ui/button.tsx";
import { Panel } from "../base/ui/panel.tsx";
import type { View } from "../base/view.ts";
import { ClusterInboxes } from "./cluster-inboxes.tsx";
import styles from "./panel.module.css";
import { TimeStatus, TimeTools } from "./time-tools.tsx";

/** It stays in Present, and when another cluster or a recording is shown. */
const useMap = create<{ readonly isWanted: boolean }>()(() => ({ isWanted: false }));

/** `views`: the usual ones of this session. */
export function WaitingPanel({ views }: { readonly views: readonly View[] }) {
  const { isWanted } = useMap();
  const count = useWaiting().length;
  const map = views.find(({ id }) => id === "cluster");
  const status = (
    <p className={styles["status"]}>
      {count > 0 && <b>{count} waiting</b>}
      <TimeStatus />
    </p>
  );
  const tools = (
    <>
      {map && (
        <Button
          variant="quiet"
          title={`Show ${map.named} beside the messages`}
          aria-pressed={isWanted}
          onClick={() => useMap.setState({ isWanted: !isWanted })}
        >
          {map.title}
        </Button>
      )}
      <TimeTools />
    </>
  );
  return (
    <Panel name="waiting" title="Waiting messages" choice={status} toolbar={tools}>
      <div className={styles["pair"]}>
        <ClusterInboxes hasValues={!views.some(({ replacesMapByHand }) => replacesMapByHand)} />
        {isWanted && map?.Content && (
          <section className={styles["beside"]} aria-label={map.title} data-part={map.id}>
            <map.Content />
          </section>
        )}
      </div>
    </Panel>
  );
}

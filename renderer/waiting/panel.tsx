/** The panel below the timeline in the mode By hand. One of the views that it replaces can stand beside its list. */
import { create } from "zustand";
import { useWaiting } from "../actions/waiting.ts";
import { Button } from "../base/ui/button.tsx";
import { Panel } from "../base/ui/panel.tsx";
import type { View, ViewId } from "../base/view.ts";
import { ClusterInboxes } from "./cluster-inboxes.tsx";
import styles from "./panel.module.css";
import { TimeStatus, TimeTools } from "./time-tools.tsx";

/** It stays in Present, and when another cluster or a recording is shown. It is absent until the user chooses. */
const useBeside = create<{ readonly chosen?: ViewId | null }>()(() => ({}));
const choose = (chosen: ViewId | null): void => useBeside.setState({ chosen });

export function WaitingPanel({ views }: { readonly views: readonly View[] }) {
  const { chosen = views.find(({ replacesMapByHand }) => replacesMapByHand)?.id } = useBeside();
  const count = useWaiting().length;
  const beside = views.find(({ id }) => id === chosen);
  const Beside = beside?.Presented ?? beside?.Content;
  const status = (
    <p className={styles["status"]}>
      {count > 0 && <b>{count}</b>}
      <TimeStatus />
    </p>
  );
  const tools = (
    <>
      {views.map(({ id, title, named }) => (
        <Button
          key={id}
          variant="quiet"
          title={`Show ${named} beside the messages`}
          aria-pressed={id === chosen}
          onClick={() => choose(id === chosen ? null : id)}
        >
          {title}
        </Button>
      ))}
      <TimeTools />
    </>
  );
  return (
    <Panel name="waiting" title="Waiting messages" choice={status} toolbar={tools}>
      <div className={styles["pair"]}>
        <ClusterInboxes />
        {beside && Beside && (
          <section className={styles["beside"]} aria-label={beside.title} data-part={beside.id}>
            <Beside />
          </section>
        )}
      </div>
    </Panel>
  );
}

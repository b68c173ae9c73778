import { useState } from "react";
import type { NodeStatus } from "../../shared/contract/state.ts";
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import { describeDurable, describeReplay } from "./describe.ts";
import styles from "./storage.module.css";

/** A start cannot know of records that a power cut has taken whole. The view does, if it has seen them. */
function useLoss(view: NodeStorage): string | null {
  const [seen, setSeen] = useState({ view, reached: view.log.last, loss: null as string | null });
  if (seen.view !== view) {
    const { last } = view.log;
    const loss =
      last < seen.reached
        ? `Its log had reached record ${seen.reached}, and ${last === 0 ? "was then empty" : `then ended at ${last}`}.`
        : null;
    const isNewStart = view.lastStart?.position !== (seen.view.lastStart ?? view.lastStart)?.position;
    setSeen(
      view.source === "live"
        ? { view, reached: last, loss: isNewStart ? null : seen.loss }
        : { ...seen, view, loss },
    );
  }
  return view.kinds.log === "memory" ? null : seen.loss;
}

/** What the next start will do, what a power cut would take, and what the last start did. */
export function Headline(props: {
  readonly view: NodeStorage;
  readonly status: NodeStatus;
  readonly records: readonly RecordView[];
}) {
  const { view, status, records } = props;
  const { node, source, recovery, lastStart } = view;
  const loss = useLoss(view);
  const isFirstStart = lastStart?.position === 0 && !lastStart.isUnusual;
  return (
    <div className={styles["headline"]}>
      <h3>{describeReplay(view, records)}</h3>
      <p>
        {source === "files" &&
          `Read from its files: ${node} is ${status.endsWith("failed") ? "down" : status}. `}
        {describeDurable(view)}
      </p>
      <div aria-live="polite">
        {loss !== null && <p className={styles["notice"]}>{loss}</p>}
        {recovery.length > 0 && !isFirstStart && (
          <section
            aria-label="Last start"
            className={lastStart?.isUnusual === true ? styles["notice"] : undefined}
          >
            <p>
              <b>Last start:</b> {recovery.join(" ")}
            </p>
          </section>
        )}
      </div>
    </div>
  );
}

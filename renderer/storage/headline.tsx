import type { NodeStatus } from "../../shared/contract/state.ts";
import type { NodeStorage } from "../../shared/contract/storage.ts";
import { describeDurable, describeReplay } from "./describe.ts";
import styles from "./storage.module.css";

/** What the next start will do, what a power cut would take, and what the last start did. */
export function Headline({ view, status }: { readonly view: NodeStorage; readonly status: NodeStatus }) {
  const { node, source, recovery, lastStart } = view;
  const isFirstStart = lastStart?.position === 0 && !lastStart.isUnusual;
  // The files were damaged after the last start.
  const isOutdated = view.log.isDamagedAtStart === true;
  return (
    <div className={styles["headline"]}>
      <h3>{describeReplay(view)}</h3>
      <p>
        {source === "files" &&
          `Read from its files: ${node} is ${status.endsWith("failed") ? "down" : status}. `}
        {describeDurable(view)}
      </p>
      <div aria-live="polite">
        {recovery.length > 0 && !isFirstStart && !isOutdated && (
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

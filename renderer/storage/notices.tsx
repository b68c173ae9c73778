import { ChevronDown, TriangleAlert, Undo2 } from "lucide-react";
import { useState } from "react";
import type { NodeState } from "../../shared/contract/contract.ts";
import type { NodeStorage } from "../../shared/contract/storage.ts";
import { undoInLab, undoTitle } from "../actions/fault-commands.ts";
import { plural } from "../base/format.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { cx } from "../base/ui/cx.ts";
import { Problem } from "../base/ui/form.tsx";
import { describeDamage, describeFindings, hasDamage, refusalHelp } from "./describe.ts";
import { firstSeen, nextSeen } from "./loss.ts";
import styles from "./storage.module.css";

/** Undoes the last action if it concerns this node. The label uses the lab's own words for it. */
function UndoButton({ node, onUndone }: { readonly node: NodeState; readonly onUndone: () => void }) {
  const undo = useLab(({ lab }) => (lab?.undoNode === node.id ? lab.undo : null));
  if (undo === null) return null;
  return (
    <Button icon={Undo2} onClick={() => void undoInLab().then(onUndone)}>
      {undoTitle(undo)}
    </Button>
  );
}

function useLoss(view: NodeStorage | null): string | null {
  const [seen, setSeen] = useState(() => view && firstSeen(view));
  if (view !== null && seen?.view !== view) setSeen(seen === null ? firstSeen(view) : nextSeen(seen, view));
  return seen?.loss ?? null;
}

const listedMax = 3;

/**
 * Everything that needs attention: a refused start, damage that the node has not noticed yet, lost records, damage that
 * was found, and active faults. They share one banner of two lines, so that the log keeps its room.
 */
export function Notices(props: {
  readonly node: NodeState;
  readonly view: NodeStorage | null;
  readonly error: string | null;
  readonly onUndone: () => void;
}) {
  const { node, view, error } = props;
  const loss = useLoss(view);
  const { faults = [] } = view ?? {};
  const found = view === null ? [] : describeFindings(view);
  const hasFailed = node.status === "failed" && node.error !== null;
  const lead = hasFailed ? refusalHelp : view && describeDamage(view, node.pid !== null);
  const folded = lead === null ? found.slice(1) : found;
  const sentences = [lead ?? found[0], loss, faults.length > 0 && `In force: ${faults.join(" ")}`].filter(
    (each) => typeof each === "string",
  );
  const isSerious = hasFailed || (view !== null && hasDamage(view));
  return (
    <div className={styles["notices"]}>
      {!hasFailed && <Problem className={styles["problem"]} text={error} />}
      {sentences.length > 0 && (
        <div
          className={cx(styles["notice"], isSerious && styles["refusal"])}
          role={hasFailed ? "alert" : "status"}
        >
          <details className={styles["sentences"]}>
            <summary>
              <TriangleAlert aria-hidden className={styles["icon"]} />
              <span>
                {hasFailed && <b>{node.error} </b>}
                {sentences.map((text) => (
                  <span key={text}>{text} </span>
                ))}
              </span>
              <ChevronDown aria-hidden className={styles["icon"]} />
            </summary>
            {folded.slice(0, listedMax).map((message) => (
              <p key={message}>{message}</p>
            ))}
            {folded.length > listedMax && <p>And {plural(folded.length - listedMax, "more place")}.</p>}
          </details>
          {(hasFailed || found.length > 0) && <UndoButton node={node} onUndone={props.onUndone} />}
        </div>
      )}
    </div>
  );
}

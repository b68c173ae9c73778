import { HardDriveUpload, TriangleAlert, Undo2 } from "lucide-react";
import type { NodeState } from "../../shared/contract/contract.ts";
import type { NodeStorage } from "../../shared/contract/storage.ts";
import { undoInLab, undoTitle } from "../actions/fault-commands.ts";
import { plural } from "../base/format.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Problem } from "../base/ui/form.tsx";
import { refusalHelp } from "./describe.ts";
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

const listedMax = 3;

/**
 * Everything that needs attention: a refused start, damage that the node has not noticed yet, damage that was found,
 * and active faults.
 */
export function Notices(props: {
  readonly node: NodeState;
  readonly view: NodeStorage | null;
  readonly error: string | null;
  readonly isBroken: boolean;
  readonly onUndone: () => void;
}) {
  const { node, view, error, isBroken } = props;
  const found = view?.log.damage ?? [];
  const hasFailed = node.status === "failed" && node.error !== null;
  return (
    <div className={styles["notices"]}>
      {hasFailed && (
        <div className={styles["refusal"]} role="alert">
          <p>
            <TriangleAlert aria-hidden className={styles["icon"]} /> <b>{node.error}</b>
          </p>
          <p>{refusalHelp}</p>
          <UndoButton node={node} onUndone={props.onUndone} />
        </div>
      )}
      {!hasFailed && <Problem className={styles["problem"]} text={error} />}
      {isBroken && (
        <div className={styles["notice"]}>
          <span>
            {node.pid === null
              ? "A file is damaged. Start the node and watch how it recovers."
              : `A file is damaged, and ${node.id} has not noticed: the node reads its log when it starts.`}
          </span>
          <UndoButton node={node} onUndone={props.onUndone} />
        </div>
      )}
      {view !== null && view.faults.length > 0 && (
        <p className={styles["notice"]}>
          <HardDriveUpload aria-hidden className={styles["icon"]} /> In force: {view.faults.join(" ")}
        </p>
      )}
      {found.slice(0, listedMax).map(({ message, file, offset, kind }) => (
        <p
          key={`${file} ${offset} ${kind}`}
          className={kind === "torn-tail" ? styles["notice"] : styles["refusal"]}
        >
          <TriangleAlert aria-hidden className={styles["icon"]} /> {message}
        </p>
      ))}
      {found.length > listedMax && (
        <p className={styles["refusal"]}>
          And {plural(found.length - listedMax, "more place", "more places")}.
        </p>
      )}
    </div>
  );
}

/** The joins, leaves and resyncs that are in progress, and the nodes that each waits for. */
import { openMoves } from "../../../../shared/kinds/store/trace/ring/changes.ts";
import { nodesLabel } from "../../../../shared/trace/faults/labels.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { selectEvent } from "../../../base/store.ts";
import styles from "./ring.module.css";

const verbs: Readonly<Record<string, string>> = { join: "joins", leave: "leaves", rebuild: "resyncs" };

export function OpenMoves({ model }: { readonly model: SessionModel }) {
  const moves = new Map(openMoves(model).map((move) => [move.about, move]));
  if (moves.size === 0) return null;
  return (
    <ul className={styles["rows"]} aria-label="In progress">
      {Array.from(moves.values(), ({ about, kind, waitingFor, event }) => (
        <li key={about}>
          <button type="button" onClick={() => selectEvent(event)}>
            {about} {verbs[kind] ?? kind}
            {waitingFor.length > 0 && `: waiting for ${nodesLabel(waitingFor)}`}
          </button>
        </li>
      ))}
    </ul>
  );
}

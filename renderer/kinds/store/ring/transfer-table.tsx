/** For the preview of a join or leave: how many replicas each node would send, receive and give up. */
import type { ReactNode } from "react";
import type { ChangeTopic } from "../../../../shared/kinds/store/pictures/ring/subject.ts";
import type { Replication } from "../../../../shared/kinds/store/trace/owners.ts";
import { transfersOf } from "../../../../shared/kinds/store/trace/ring/transfers.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { groupedCount } from "../../../base/format.ts";
import { useAtCursor } from "../../../base/use-steady-model.ts";
import styles from "./ring.module.css";

const headings = ["Replicas", "sent", "received", "given up"];

export function TransferTable(props: {
  readonly model: SessionModel;
  readonly cluster: Replication;
  readonly topic: ChangeTopic;
}): ReactNode {
  const { model, cluster, topic } = props;
  const { nodes, doubt } = useAtCursor(
    ({ eventLog }) => transfersOf(eventLog, model, cluster, topic),
    [model, topic],
  );
  const estimate = doubt !== null && <b>This is an estimate: {doubt}. </b>;
  if (nodes.length === 0) return <p className={styles["hint"]}>{estimate}No stored key would move.</p>;
  return (
    <>
      <table className={styles["load"]} aria-label="Replicas that would move">
        <thead>
          <tr>
            {headings.map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ node, sends, receives, givesUp }) => (
            <tr key={node}>
              <th scope="row">{node}</th>
              <td>{groupedCount(sends)}</td>
              <td>{groupedCount(receives)}</td>
              <td>{groupedCount(givesUp)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles["hint"]}>
        {estimate}Every owner sends a key to its new owner, which counts it once. Strong keys are not counted.
      </p>
    </>
  );
}

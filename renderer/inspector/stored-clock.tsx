/** The clock that a node keeps on its disk, before and after a restart. Its numbers are large, so each has a row. */
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { useLab } from "../base/store.ts";
import styles from "./clock-table.module.css";
import type { Restart } from "./restart.ts";

export function StoredClock({ before, after, sentence }: Restart) {
  const eventLog = useLab((state) => state.eventLog);
  const nodes = eventLog.lanes.filter((node) => node in { ...before, ...after });
  return (
    <section className={styles["stored"]}>
      <h3>Its stored vector clock</h3>
      <table>
        <thead>
          <tr>
            <th scope="col">Entry of</th>
            {before !== null && <th scope="col">Before</th>}
            <th scope="col">After the start</th>
          </tr>
        </thead>
        <tbody>
          {nodes.map((node) => (
            <tr key={node} data-changed={before?.[node] !== after[node]}>
              <th scope="row">{laneName(eventLog, node)}</th>
              {before !== null && <td>{before[node] ?? 0}</td>}
              <td>{after[node] ?? 0}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>{sentence} This clock counts all events, also those that are not drawn.</p>
    </section>
  );
}

/** For each node: the keys that it owns and stores, and the requests that it has received and served. */
import type { Replication } from "../../../../shared/kinds/store/trace/owners.ts";
import { type Count, loadOf } from "../../../../shared/kinds/store/trace/ring/load.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { groupedCount } from "../../../base/format.ts";
import { useAtCursor } from "../../../base/use-steady-model.ts";
import styles from "./ring.module.css";

const headings = ["Node", "Keys owned", "Keys stored", "Requests received", "Requests served"];

function countText({ count, isExact }: Count): string {
  if (isExact) return groupedCount(count);
  return count === 0 ? "not known" : `≥ ${groupedCount(count)}`;
}

export function LoadTable({
  model,
  cluster,
}: {
  readonly model: SessionModel;
  readonly cluster: Replication;
}) {
  const rows = useAtCursor(({ eventLog }) => loadOf(eventLog, model, cluster), [model]);
  return (
    <>
      <table className={styles["load"]} aria-label="Load on each node">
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
          {rows.map(({ node, owned, stored, served }) => (
            <tr key={node}>
              <th scope="row">{node}</th>
              <td>{countText(owned)}</td>
              <td>{countText(stored)}</td>
              <td>{groupedCount(model.served.get(node) ?? 0)}</td>
              <td>{countText(served)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className={styles["hint"]}>
        Any node can receive requests from clients. The replicas of the key serve them.
      </p>
    </>
  );
}

import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { groupOfKey, groupsOf } from "../../../../shared/kinds/store/trace/raft/groups.ts";
import { entriesOfKey, loggedAt } from "../../../../shared/kinds/store/trace/raft/logged.ts";
import { describeLogged } from "../../../../shared/trace/keys/versions.ts";
import { formatIndex } from "../../../../shared/kinds/store/trace/raft/state.ts";
import {
  type StrongVersion,
  versionAt,
  knownStrongVersions,
} from "../../../../shared/kinds/store/trace/raft/versions.ts";
import { asKey } from "../../../../shared/ids.ts";
import { selectEvent } from "../../../base/store.ts";
import { cx } from "../../../base/ui/cx.ts";
import { TableHead } from "../../../base/ui/table-head.tsx";
import { useAtCursor } from "../../../base/use-steady-model.ts";
import styles from "./key.module.css";

const listedMax = 12;

/** A strong key: the version that each node has applied, and the newest versions in the order of the log. */
export function StrongCopies(props: { readonly model: SessionModel; readonly keyName: string }) {
  const { model, keyName } = props;
  const versions = useAtCursor(
    ({ eventLog, cursor }) => knownStrongVersions(eventLog, asKey(keyName), cursor),
    [model, keyName],
  );
  const entries = useAtCursor(
    ({ eventLog, cursor }) => entriesOfKey(eventLog, asKey(keyName), cursor),
    [model, keyName],
  );
  const group = groupsOf(model).find(({ number }) => number === groupOfKey(model.raft, keyName));
  if (group === undefined || versions.length + entries.size === 0)
    return (
      <p className={styles["hint"]}>
        No strong write of {keyName} has been committed in this session so far.
      </p>
    );
  // A write that is only in logs may have been acknowledged.
  const hasLogged = group.members.some((member) => loggedAt(member, entries).length > 0);
  const upToDate = hasLogged ? "newest applied" : "up to date";
  return (
    <div className={styles["columns"]}>
      <div className={styles["column"]}>
        <table className={styles["table"]} aria-label={`Raft replicas of ${keyName}`}>
          <TableHead titles={["Node", "Strong version", "State"]} />
          <tbody>
            {group.members.map((member) => {
              const version = versionAt(member, versions);
              const logged = loggedAt(member, entries);
              const { status } = model.nodes.get(member.node)!;
              return (
                <tr key={member.node}>
                  <th scope="row">
                    {member.node}
                    {member === group.leader && <span className={styles["role"]}>leader</span>}
                    {status !== "running" && <span className={styles["down"]}>{status}</span>}
                  </th>
                  <td>
                    {version !== undefined && <Version {...version} />}{" "}
                    {(version === undefined || logged.length > 0) && (
                      <span className={styles["none"]}>
                        {logged.length > 0 ? describeLogged(logged) : "nothing yet"}
                      </span>
                    )}
                  </td>
                  <td>
                    {version === versions.at(-1) ? (
                      upToDate
                    ) : (
                      <span className={styles["behind"]}>behind, at entry {formatIndex(member.commit)}</span>
                    )}
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
      <section className={styles["column"]} aria-label="Versions">
        <p className={styles["hint"]}>
          The Raft log gives all writes of a strong key one order, so it has no siblings. Its versions, newest
          first:
        </p>
        <ol className={styles["versions"]}>
          {versions
            .slice(-listedMax)
            .toReversed()
            .map((version) => (
              <li key={version.event.id}>
                <Version {...version} />
              </li>
            ))}
        </ol>
      </section>
    </div>
  );
}

function Version({ index, value, event }: StrongVersion) {
  return (
    <button
      type="button"
      className={cx(styles["version"], value === null && styles["tombstone"])}
      onClick={() => selectEvent(event.id)}
    >
      <span className={styles["value"]}>{value === "" ? "(empty)" : (value ?? "deleted")}</span>
      <code title={`Version ${index}`}>raft:{formatIndex(index)}</code>
    </button>
  );
}

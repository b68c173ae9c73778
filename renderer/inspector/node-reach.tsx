/** How to reach a node: its process, address and data directory, as far as it has them. */
import type { NodeState } from "../../shared/contract/contract.ts";
import { isJoined } from "../../shared/trace/cluster.ts";
import type { ModelNode } from "../../shared/trace/state/fold.ts";
import { useFeature } from "../base/features.ts";
import { isSimulated, useLab } from "../base/store.ts";
import { type Copied, CopiedList } from "../base/ui/copied-list.tsx";
import styles from "../base/ui/inspector.module.css";
import { curlLine } from "./curl-line.ts";

/** `live` is absent in a recording, whose nodes can no longer be reached. */
export function NodeReach({
  known,
  live,
}: {
  readonly known: ModelNode;
  readonly live: NodeState | undefined;
}) {
  const isProcess = !useLab(isSimulated);
  const isHosted = useFeature("host");
  const isOwn = useLab(({ eventLog }) => !isJoined(eventLog));
  const joinedAt = useLab(({ lab }) => lab?.joined?.addresses);
  const { pid, address } = live ?? known;
  const curl = isHosted && live !== undefined ? curlLine(address, joinedAt) : null;
  const row = (name: string, what: string, text: string | null | undefined, cut?: Copied["cut"]): Copied[] =>
    text == null || text === "" ? [] : [{ name, what: `${what} ${known.node}`, text, cut }];
  const rows = [
    ...row("Process", "the process id of", isOwn ? pid?.toString() : null),
    ...row("Address", "the address of", isHosted ? address : null),
    ...row("Data directory", "the data directory of", isHosted ? live?.dataDir : null, "start"),
    ...row("Request", "the curl command for", curl, "end"),
  ];
  if (!isProcess || rows.length === 0) return null;
  return (
    <div>
      <CopiedList rows={rows} />
      {curl?.includes("https://") === true && (
        <p className={styles["quiet"]}>For a private certificate authority, add --cacert with its file.</p>
      )}
    </div>
  );
}

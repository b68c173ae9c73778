/** Says that the live cluster runs an older text of the file that the lab watches, and offers a restart. */
import { FileCode } from "lucide-react";
import { startAlgorithm } from "./start-cluster.ts";
import { labStore, type LabStore, useLab } from "../../base/store.ts";
import { Button } from "../../base/ui/button.tsx";
import styles from "../../base/ui/banner.module.css";

function changedFile({ lab, mode, place }: LabStore): string | null {
  const [running, watched] = [lab?.cluster.source, lab?.studio.algorithm];
  if (place !== "lab" || mode.kind !== "live" || running === undefined || watched === undefined) return null;
  const isSameFile = watched.path.split(/[/\\]/).at(-1) === running.file;
  return isSameFile && watched.sha256 !== running.sha256 ? running.file : null;
}

/** Nodes that were not chosen by hand follow the file. */
function restart(): void {
  const { cluster, nodes, studio } = labStore.getState().lab!;
  const { path } = studio.algorithm!;
  const ids = nodes.map(({ id }) => id);
  const areOwn = ids.toSorted().join() === cluster.algorithm?.nodes.toSorted().join();
  void startAlgorithm({
    kind: path,
    allowCode: [path],
    settings: cluster.settings,
    nodes: areOwn ? undefined : ids,
  });
}

export function ChangedCode() {
  const file = useLab(changedFile);
  return (
    file !== null && (
      <div className={styles["changed"]}>
        <FileCode aria-hidden />
        <output>
          <b>{file} has changed since this cluster started.</b> Its nodes still run the older code.
        </output>
        <Button onClick={restart}>Restart with the new code</Button>
      </div>
    )
  );
}

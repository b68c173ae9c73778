import { FolderOpen } from "lucide-react";
import { useEffect, useState } from "react";
import type { HuntState, KeptHunt } from "../../shared/contract/studio.ts";
import { messageOf, plural } from "../../shared/text/phrases.ts";
import { dateText } from "../base/format.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { InputField } from "../base/ui/field.tsx";
import { Form } from "../base/ui/form.tsx";
import styles from "./hunt.module.css";

/** Opens a hunt from the disk: one that the lab has kept, or any folder. */
export function HuntOpen({ hunt }: { readonly hunt: HuntState | null }) {
  const [path, setPath] = useState("");
  const [error, setError] = useState<string | null>(null);
  const kept = useKeptHunts(hunt?.status);
  const isRunning = hunt?.status === "running";
  const open = async (folder: string) => {
    try {
      await labStore.getState().connection?.call("hunt.open", { path: folder });
      setError(null);
    } catch (refusal) {
      setError(messageOf(refusal));
    }
  };
  return (
    <Form className={styles["open"]} onSubmit={() => open(path.trim())}>
      <InputField
        label="Folder of a hunt"
        hint={
          isRunning
            ? "Cancel the running hunt to open another."
            : "A hunt's output folder. If the hunt was split into shards, give the merged folder or the folder that contains them."
        }
        error={error}
        value={path}
        onValue={setPath}
      />
      <div>
        <Button type="submit" icon={FolderOpen} disabled={isRunning || path.trim() === ""}>
          Open the hunt
        </Button>
      </div>
      {!isRunning && kept.length > 0 && (
        <ul className={styles["failures"]} aria-label="Saved hunts">
          {kept.map((each) => (
            <li key={each.path}>
              <button type="button" className={styles["failure"]} onClick={() => void open(each.path)}>
                {each.scenario}
                <span className={styles["small"]}>
                  {each.startedAt === undefined ? each.name : dateText(each.startedAt)}
                  {each.failures !== undefined &&
                    ` · ${each.failures === 0 ? "no failure found" : plural(each.failures, "failed seed")}`}
                </span>
              </button>
            </li>
          ))}
        </ul>
      )}
    </Form>
  );
}

/** Reads the list again when a hunt has ended. */
function useKeptHunts(status: HuntState["status"] | undefined): readonly KeptHunt[] {
  const [kept, setKept] = useState<readonly KeptHunt[]>([]);
  const canList = useLab(({ connected, isSite }) => connected === "open" && !isSite);
  useEffect(() => {
    if (!canList || status === "running") return;
    void labStore
      .getState()
      .run("hunt.list", {})
      .then((answer) => setKept(answer?.hunts ?? []));
  }, [canList, status]);
  return kept;
}

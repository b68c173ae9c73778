import { useEffect, useState } from "react";
import { labStore } from "../base/store.ts";
import { closeTransferDialog, useTransferDialog } from "../base/host/transfer-dialog.ts";
import { Button } from "../base/ui/button.tsx";
import { ExportDialog } from "./export-dialog.tsx";
import { ImportDialog } from "./import-dialog.tsx";
import { importable, importFiles } from "./import.ts";
import styles from "./transfer.module.css";
import { endTransfer, useTransfers } from "../base/host/transfer.ts";

/** Imports the files that are dropped anywhere on the window. Returns true while files are held over it. */
function useDrop(): boolean {
  const [isOver, setOver] = useState(false);
  useEffect(() => {
    const ending = new AbortController();
    const onDrag = (event: DragEvent) => {
      if (event.defaultPrevented || event.dataTransfer?.types.includes("Files") !== true)
        return setOver(false);
      event.preventDefault();
      setOver(event.type === "dragover" || (event.type === "dragleave" && event.relatedTarget !== null));
      if (event.type !== "drop") return;
      closeTransferDialog();
      void importFiles([...event.dataTransfer.files]);
    };
    for (const name of ["dragover", "dragleave", "drop"] as const)
      addEventListener(name, onDrag, { signal: ending.signal });
    return () => ending.abort();
  }, []);
  return isOver;
}

/** Everything that exports and imports show: their dialogs, their progress, and the target for dropped files. */
export function Transfers() {
  const { request } = useTransferDialog();
  const { running } = useTransfers();
  const isOver = useDrop();
  return (
    <>
      {request?.kind === "export" && <ExportDialog key={request.format} {...request} />}
      {request?.kind === "import" && <ImportDialog {...request} />}
      <div className={styles["running"]}>
        {running.map(({ id, title, words, share }) => (
          <section key={id} aria-label={title}>
            <output>{title}</output>
            <progress aria-label={words} value={share ?? undefined} />
            <span>{words}</span>
            <Button onClick={() => endTransfer(id)}>Cancel</Button>
          </section>
        ))}
      </div>
      {isOver && (
        <div className={styles["drop"]}>
          <p>
            <b>Drop to open</b>
            {importable(labStore.getState())}
          </p>
        </div>
      )}
    </>
  );
}

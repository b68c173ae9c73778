import { useState } from "react";
import { labStore, type Overlay, useLab } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { Button } from "../base/ui/button.tsx";
import { Dialog } from "../base/ui/dialog.tsx";
import { InputField } from "../base/ui/field.tsx";
import { SnapshotsDialog } from "../snapshots/snapshots-dialog.tsx";
import { DiskDialog } from "../storage/disk-dialog.tsx";
import { RestartDialog } from "../storage/restart-dialog.tsx";
import { GroupDialog, NoteDialog } from "./annotation-dialogs.tsx";
import { Transfers } from "../transfer/transfers.tsx";
import styles from "./dialogs.module.css";
import { KeysSheet } from "./keys-sheet.tsx";
import { NewCluster } from "./new-cluster/new-cluster.tsx";
import { Palette } from "./search/palette.tsx";
import { Tidy } from "./tidy.tsx";
import { dateText } from "../base/format.ts";
import { SpeedDialog } from "../speed/speed-dialog.tsx";

const close = () => labStore.getState().openOverlay(null);

function Save() {
  const session = useLab((state) => state.lab?.session ?? null);
  const [name, setName] = useState(() => (session === null ? "" : `Lab of ${dateText(Date.now())}`));
  const submit = async () => {
    const saved = await labStore.getState().run("session.save", { name: name.trim() });
    if (saved === undefined) return;
    close();
    showToast({
      level: "info",
      text: `Kept as “${saved.name}”. The recording goes on.`,
      action: { label: "Show recordings", run: () => labStore.getState().openPlace("recordings") },
    });
  };
  return (
    <Dialog title="Keep this recording" onClose={close}>
      <form
        className={styles["form"]}
        onSubmit={(event) => {
          event.preventDefault();
          if (name.trim() !== "") void submit();
        }}
      >
        <InputField
          label="Name"
          hint="All that was recorded so far is kept under this name, as one file."
          data-focus
          maxLength={100}
          value={name}
          onValue={setName}
        />
        <div className={styles["actions"]}>
          <Button onClick={close}>Cancel</Button>
          <Button variant="primary" type="submit" disabled={name.trim() === ""}>
            Keep it
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

const dialogs: Record<Exclude<Overlay, null>, () => React.ReactNode> = {
  palette: Palette,
  keys: KeysSheet,
  note: NoteDialog,
  group: GroupDialog,
  "new-cluster": NewCluster,
  save: Save,
  restart: RestartDialog,
  disk: DiskDialog,
  tidy: Tidy,
  snapshots: SnapshotsDialog,
  speed: SpeedDialog,
};

/** The dialog that is open, if any. */
export function Dialogs() {
  const overlay = useLab((state) => state.overlay);
  const isPage = useLab((state) => state.isPage);
  const Open = overlay === null ? null : dialogs[overlay];
  return (
    <>
      {Open !== null && <Open />}
      {!isPage && <Transfers />}
    </>
  );
}

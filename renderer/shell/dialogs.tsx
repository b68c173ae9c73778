import { type ComponentType, useState } from "react";
import { closeOverlay, labStore, type Overlay, useLab } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { InputField } from "../base/ui/field.tsx";
import { FormDialog } from "../base/ui/form.tsx";
import { SettingsDialog } from "../compare/settings-dialog.tsx";
import { CapacityDialog, ClientDialog } from "../controls/overload-dialogs.tsx";
import { kindViews } from "../kinds/index.ts";
import { DiskDialog } from "../storage/disk-dialog.tsx";
import { RestartDialog } from "../storage/restart-dialog.tsx";
import { GroupDialog, NoteDialog } from "./annotation-dialogs.tsx";
import { Transfers } from "../transfer/transfers.tsx";
import styles from "../base/ui/dialog-form.module.css";
import { KeysSheet } from "./keys-sheet.tsx";
import { NewCluster } from "./new-cluster.tsx";
import { Palette } from "./search/palette.tsx";
import { Tidy } from "./tidy.tsx";
import { dateText } from "../base/format.ts";
import { JoinCluster } from "./join-cluster.tsx";

function Save() {
  const session = useLab((state) => state.lab?.session ?? null);
  const [name, setName] = useState(() => (session === null ? "" : `Lab of ${dateText(Date.now())}`));
  const submit = async () => {
    const saved = await labStore.getState().run("session.save", { name: name.trim() });
    if (saved === undefined) return;
    closeOverlay();
    showToast({
      level: "info",
      text: `Kept as “${saved.name}”. The recording continues.`,
      action: { label: "Show recordings", run: () => labStore.getState().openPlace("recordings") },
    });
  };
  return (
    <FormDialog
      title="Keep this recording"
      className={styles["form"]}
      onClose={closeOverlay}
      submitLabel="Keep it"
      onSubmit={name.trim() === "" ? null : submit}
    >
      <InputField
        label="Name"
        hint="All that was recorded so far is kept under this name, as one file."
        data-focus
        maxLength={100}
        value={name}
        onValue={setName}
      />
    </FormDialog>
  );
}

const dialogs: Partial<Record<NonNullable<Overlay>, ComponentType>> = {
  palette: Palette,
  keys: KeysSheet,
  note: NoteDialog,
  group: GroupDialog,
  "new-cluster": NewCluster,
  join: JoinCluster,
  save: Save,
  restart: RestartDialog,
  disk: DiskDialog,
  tidy: Tidy,
  settings: SettingsDialog,
  client: ClientDialog,
  capacity: CapacityDialog,
  ...Object.fromEntries(kindViews.flatMap((kind) => Object.entries(kind.dialogs ?? {}))),
};

/** The dialog that is open, if any. */
export function Dialogs() {
  const overlay = useLab((state) => state.overlay);
  const isPage = useLab((state) => state.isPage);
  const Open = overlay === null ? undefined : dialogs[overlay];
  return (
    <>
      {Open && <Open />}
      {!isPage && <Transfers />}
    </>
  );
}

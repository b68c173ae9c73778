import { useState } from "react";
import type { NodeState } from "../../shared/contract/contract.ts";
import { closeOverlay, labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Dialog } from "../base/ui/dialog.tsx";
import { Disclosure } from "../base/ui/form.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { nodeOfForm, showStorage } from "../actions/disk-commands.ts";
import { RecoveryChoice } from "./recovery-choice.tsx";
import { KindFields, type StorageForm } from "./storage-fields.tsx";
import styles from "./storage.module.css";

/** Starts a node with the chosen settings and shows the result. */
export function RestartDialog() {
  const node = useLab(nodeOfForm);
  if (node === null)
    return (
      <Dialog title="Restart a node" onClose={closeOverlay}>
        <p>The node no longer belongs to the cluster.</p>
      </Dialog>
    );
  return <Restart node={node} />;
}

function Restart({ node }: { readonly node: NodeState }) {
  const [form, setForm] = useState<StorageForm>({ ...node.storage, clockStore: node.clockStore });
  const [keepsClock, setKeepsClock] = useState(true);
  const runs = node.pid !== null;
  const start = () => {
    const { run } = labStore.getState();
    const { clockStore, ...storage } = form;
    const clock = keepsClock ? ("keep" as const) : ("lose" as const);
    closeOverlay();
    const { view, enlarged } = labStore.getState();
    showStorage(node.id, view === "storage" && enlarged === "view");
    void run("node.restart", { node: node.id, clock, clockStore, storage });
  };
  return (
    <Dialog
      title={runs ? `Restart ${node.id}` : `Start ${node.id} again`}
      onClose={closeOverlay}
      actions={
        <>
          <Button onClick={closeOverlay}>Cancel</Button>
          <Button data-focus variant="primary" onClick={start}>
            {runs ? "Restart and watch" : "Start and watch"}
          </Button>
        </>
      }
    >
      <div className={styles["fields"]}>
        {runs && <p>Its process is killed first. Flushed data survives the restart.</p>}
        <RecoveryChoice value={form.recovery} onChange={(recovery) => setForm({ ...form, recovery })} />
        <Toggle label="Keep its clock" checked={keepsClock} onChange={setKeepsClock} />
        <Disclosure title="Storage settings">
          <KindFields form={form} onChange={setForm} />
        </Disclosure>
      </div>
    </Dialog>
  );
}

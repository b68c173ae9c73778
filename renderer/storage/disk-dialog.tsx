import { useState } from "react";
import type { LiveDiskFault } from "../../shared/contract/storage.ts";
import { capitalised } from "../../shared/text/phrases.ts";
import { closeOverlay, isSimulated, labStore, useLab } from "../base/store.ts";
import { Dialog } from "../base/ui/dialog.tsx";
import { InputField, SelectField } from "../base/ui/field.tsx";
import { FormDialog } from "../base/ui/form.tsx";
import { Choice } from "../base/ui/toggle.tsx";
import { nodeOfForm } from "../actions/disk-commands.ts";
import {
  faultFrom,
  type FaultForm,
  firstFault,
  faultProblem,
  describeFault,
} from "../actions/disk-faults.ts";
import { refusalOfDiskFault } from "../base/joined.ts";
import styles from "./storage.module.css";

const operations: readonly { readonly name: FaultForm["operation"]; readonly label: string }[] = [
  { name: "write", label: "Write" },
  { name: "sync", label: "Flush" },
  { name: "rename", label: "Rename" },
];

/** The form for a fault of a node's disk, with all its settings. */
export function DiskDialog() {
  const node = useLab(nodeOfForm);
  const hasFiles = !useLab(isSimulated);
  const [form, setForm] = useState(firstFault);
  const set = (part: Partial<FaultForm>) => setForm({ ...form, ...part });
  const lab = useLab((state) => state.lab);
  const problem = faultProblem(form) ?? (node && refusalOfDiskFault(lab, node.id, faultFrom(form)));
  if (node === null || node.status !== "running")
    return (
      <Dialog title="Break a disk" onClose={closeOverlay}>
        <p>
          {node === null
            ? "The node no longer belongs to the cluster."
            : `${node.id} is ${node.status}: only the disk of a running node can fail.`}
          {node !== null && hasFiles && " Its files can be broken at any time, in the storage view."}
        </p>
      </Dialog>
    );
  const submit = async () => {
    const answer = await labStore.getState().run("disk.fault", { node: node.id, fault: faultFrom(form) });
    if (answer !== undefined) closeOverlay();
  };
  return (
    <FormDialog
      title={`Break the disk of ${node.id}`}
      className={styles["fields"]}
      onClose={closeOverlay}
      submitLabel="Break the disk"
      onSubmit={problem === null ? submit : null}
    >
      <div>
        <Choice
          label="Fault"
          value={form.kind}
          options={[
            { name: "fail", label: "Fail" },
            { name: "full", label: "Full" },
            { name: "slow", label: "Slow" },
          ]}
          onChange={(kind) => set({ kind })}
        />
      </div>
      {form.kind === "fail" && <FailFields form={form} set={set} />}
      {form.kind === "slow" && (
        <InputField
          label="Added latency, ms"
          hint="Each flush."
          inputMode="numeric"
          value={form.ms}
          onValue={(ms) => set({ ms })}
        />
      )}
      <output className={problem === null ? styles["hint"] : styles["problem"]}>
        {problem ?? sentence(faultFrom(form))}
      </output>
    </FormDialog>
  );
}

function sentence(fault: LiveDiskFault): string {
  const description = describeFault(fault);
  const isOnce = fault.kind === "fail" && fault.lasts === "once";
  const end = isOnce ? "; those after it succeed." : " until it is healed or the node ends.";
  return capitalised(description) + end;
}

function FailFields({
  form,
  set,
}: {
  readonly form: FaultForm;
  readonly set: (part: Partial<FaultForm>) => void;
}) {
  const canRename = !useLab(isSimulated);
  const offered = operations.filter(({ name }) => canRename || name !== "rename");
  return (
    <div className={styles["kinds"]}>
      <SelectField
        label="Operation"
        data-focus
        value={form.operation}
        onValue={(operation) => set({ operation })}
        options={offered.map(({ name, label }) => [name, label])}
      />
      <InputField
        label="Which, counted from now"
        inputMode="numeric"
        value={form.nth}
        onValue={(nth) => set({ nth })}
      />
      <SelectField label="For how long" value={form.lasts} onValue={(lasts) => set({ lasts })}>
        <option value="once">that one only</option>
        <option value="always">that one and all after it</option>
      </SelectField>
    </div>
  );
}

import { ChevronDown, ChevronRight } from "lucide-react";
import { useState } from "react";
import { type ClockStoreKind, clockStoreKinds } from "../../shared/contract/state.ts";
import {
  logKinds,
  snapshotKinds,
  type StorageSettings,
  syncPolicies,
} from "../../shared/contract/storage.ts";
import { Button } from "../base/ui/button.tsx";
import { SelectField } from "../base/ui/field.tsx";
import { RecoveryChoice } from "./recovery-choice.tsx";
import styles from "./forms.module.css";
import { clockLabels, logLabels, snapshotLabels, syncLabels } from "./describe.ts";

export type StorageForm = StorageSettings & { readonly clockStore: ClockStoreKind };

interface FieldsProps {
  readonly form: StorageForm;
  readonly onChange: (form: StorageForm) => void;
}

type ChoiceLabels = Readonly<Record<string, { readonly label: string; readonly text: string }>>;

function OneOf<Name extends string>(props: {
  readonly label: string;
  readonly names: readonly Name[];
  readonly words: ChoiceLabels;
  readonly value: Name;
  readonly onChange: (name: Name) => void;
}) {
  const { words } = props;
  return (
    <SelectField
      label={props.label}
      hint={words[props.value]?.text}
      value={props.value}
      onValue={props.onChange}
      options={props.names.map((name) => [name, words[name]?.label])}
    />
  );
}

/** Chooses where a node stores its log, its snapshots and its clock, and when it flushes. */
export function KindFields({ form, onChange }: FieldsProps) {
  const set = (part: Partial<StorageForm>) => onChange({ ...form, ...part });
  return (
    <div className={styles["kinds"]}>
      <OneOf
        label="Log"
        names={logKinds}
        words={logLabels}
        value={form.log}
        onChange={(log) => set({ log })}
      />
      <OneOf
        label="Snapshots"
        names={snapshotKinds}
        words={snapshotLabels}
        value={form.snapshots}
        onChange={(snapshots) => set({ snapshots })}
      />
      <OneOf
        label="Clock store"
        names={clockStoreKinds}
        words={clockLabels}
        value={form.clockStore}
        onChange={(clockStore) => set({ clockStore })}
      />
      <OneOf
        label="Flush"
        names={syncPolicies}
        words={syncLabels}
        value={form.sync}
        onChange={(sync) => set({ sync })}
      />
    </div>
  );
}

/**
 * Chooses how the nodes of a new cluster store their data. While this part is closed, the settings of the present nodes
 * are used.
 */
export function StorageFields({ form, onChange }: FieldsProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <section className={styles["fields"]} aria-label="Storage">
      <Button
        variant="quiet"
        icon={isOpen ? ChevronDown : ChevronRight}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        Storage
      </Button>
      {isOpen && (
        <>
          <KindFields form={form} onChange={onChange} />
          <RecoveryChoice value={form.recovery} onChange={(recovery) => onChange({ ...form, recovery })} />
        </>
      )}
    </section>
  );
}

import { Plus, X } from "lucide-react";
import { conflictStrategies } from "../../../../shared/clock/strategies.ts";
import { Button, IconButton } from "../../../base/ui/button.tsx";
import { Input, InputField, Select, SelectField } from "../../../base/ui/field.tsx";
import { Disclosure } from "../../../base/ui/form.tsx";
import { Toggle } from "../../../base/ui/toggle.tsx";
import styles from "../../../base/ui/dialog-form.module.css";
import type { ReplicationForm, Strategy } from "./replication.ts";

const strategyLabels: Record<Strategy, string> = {
  siblings: "siblings: all are kept, the client decides",
  "last-write-wins": "last write wins: the others are lost",
  "server-vectors": "server vectors: may lose writes, for lessons",
  counter: "counter: additions are summed",
  set: "set: a union, with removals",
  map: "map: merged field by field",
  max: "max: the largest number",
  text: "text: three-way merge",
};

/**
 * The replication settings of the new cluster, except for its quorum. While this part is closed, the defaults are used.
 */
export function ReplicationFields(props: {
  readonly fields: ReplicationForm;
  readonly onChange: (fields: ReplicationForm) => void;
}) {
  const { fields, onChange } = props;
  const set = (part: Partial<ReplicationForm>) => onChange({ ...fields, ...part });
  return (
    <section className={styles["replication"]} aria-label="Replication">
      <Disclosure title="Replication">
        <Toggle
          label="Sloppy quorum: fallback nodes substitute for unreachable owners"
          checked={fields.sloppy}
          onChange={(sloppy) => set({ sloppy })}
        />
        <Toggle
          label="Hinted handoff: a fallback node keeps writes for an owner until it is back"
          checked={fields.hints}
          onChange={(hints) => set({ hints })}
        />
        <Toggle
          label="Automatic cleanup: a node drops the keys that it no longer owns"
          checked={fields.autoCleanup}
          onChange={(autoCleanup) => set({ autoCleanup })}
        />
        <div className={styles["pair"]}>
          <SelectField
            label="Read repair"
            hint="What to do when a read finds a stale replica."
            value={fields.readRepair}
            onValue={(readRepair) => set({ readRepair })}
          >
            <option value="background">in the background</option>
            <option value="blocking">before the response</option>
            <option value="off">off</option>
          </SelectField>
          <InputField
            label="Anti-entropy interval, s"
            hint="0: only on command."
            inputMode="decimal"
            value={fields.antiEntropy}
            onValue={(antiEntropy) => set({ antiEntropy })}
          />
        </div>
        <Strategies fields={fields} set={set} />
      </Disclosure>
    </section>
  );
}

function Strategies(props: {
  readonly fields: ReplicationForm;
  readonly set: (part: Partial<ReplicationForm>) => void;
}) {
  const { conflicts } = props.fields;
  const setAt = (index: number, part: Partial<(typeof conflicts)[number]>) =>
    props.set({ conflicts: conflicts.map((each, at) => (at === index ? { ...each, ...part } : each)) });
  return (
    <fieldset className={styles["strategies"]}>
      <legend>Conflict strategies by key prefix; siblings if no prefix matches</legend>
      {conflicts.map(({ prefix, strategy }, index) => (
        <div key={index} className={styles["strategy"]}>
          <Input
            mono
            aria-label={`Prefix ${index + 1}`}
            placeholder="cart:"
            value={prefix}
            onChange={(event) => setAt(index, { prefix: event.target.value })}
          />
          <Select
            aria-label={`Strategy ${index + 1}`}
            value={strategy}
            onValue={(next) => setAt(index, { strategy: next })}
            options={conflictStrategies.map((name) => [name, strategyLabels[name]])}
          />
          <IconButton
            icon={X}
            label={`Remove strategy ${index + 1}`}
            onClick={() => props.set({ conflicts: conflicts.filter((_, at) => at !== index) })}
          />
        </div>
      ))}
      <Button
        icon={Plus}
        onClick={() => props.set({ conflicts: [...conflicts, { prefix: "", strategy: "last-write-wins" }] })}
      >
        Add a strategy
      </Button>
    </fieldset>
  );
}

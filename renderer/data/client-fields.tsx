/** The fields of the form that are about its client: who asks, and what a write replaces. */
import { asKey, asNodeId } from "../../shared/ids.ts";
import { clientRowsMax } from "../../shared/pictures/story/clients.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { copiesAt } from "../../shared/trace/keys/copies.ts";
import { contentOf } from "../../shared/trace/keys/versions.ts";
import { choiceMoment } from "../base/demonstration.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Picker } from "../base/ui/picker.tsx";
import { chooseClient } from "./clients.ts";
import styles from "./data-form.module.css";
import { chooseConsistency, consistencyOf, memoryOf, useData } from "./operations.ts";
import { describeReplacing, type PlannedWrite } from "./replacing.ts";
import { strategyOf } from "./key-kind.ts";
import { focusField } from "./typing.ts";

export function AddClient({ onAdd }: { readonly onAdd: () => void }) {
  return (
    <Button
      onClick={({ currentTarget }) => {
        // The button moves or disappears.
        focusField(currentTarget.form!);
        onAdd();
      }}
    >
      Add a client
    </Button>
  );
}

export function ClientPicker({ onAdd }: { readonly onAdd: () => void }) {
  const { client, clients } = useData();
  const options = [...clients.keys()].map((name, index) => ({
    value: name,
    face: String(index + 1),
    label: name,
    isChosen: name === client,
  }));
  return (
    <div className={styles["clients"]}>
      <Picker label="Client" type="radio" options={options} onPick={chooseClient} />
      {clients.size < clientRowsMax && <AddClient onAdd={onAdd} />}
    </div>
  );
}

const consistencies = ["eventual", "causal", "strong"] as const;

export function ConsistencyPicker() {
  const { consistency, isStrong } = consistencyOf(useData().key);
  const chosen = isStrong ? "strong" : consistency || "eventual";
  return (
    <div className={styles["words"]}>
      <Picker
        label="Consistency"
        type="radio"
        options={consistencies.map((name) => ({
          value: name,
          face: name,
          label: name,
          isChosen: name === chosen,
        }))}
        onPick={(name) => chooseConsistency(name as typeof chosen)}
      />
    </div>
  );
}

/** `coordinator` is null when the chosen node will forward the write. */
export function Replacing({ coordinator }: { readonly coordinator: string | null }) {
  const eventLog = useLab((state) => state.eventLog);
  const state = useData();
  const { key, mode, client, clients, asked } = state;
  const isDecidedThere = mode === "coordinator" && coordinator !== null && asked.token === "";
  const sentence = describeReplacing({
    key,
    mode,
    strategy: strategyOf(eventLog, key),
    client: clients.size > 1 ? client : null,
    memory: memoryOf(state),
    isCausal: consistencyOf(key).consistency === "causal",
    held: isDecidedThere ? heldBy(eventLog, key, coordinator) : null,
  });
  return <p className={styles["replacing"]}>{sentence}</p>;
}

function heldBy(eventLog: EventLog, key: string, node: string): PlannedWrite["held"] {
  const all = copiesAt(eventLog, asKey(key), choiceMoment(), [asNodeId(node)]);
  const copy = all.copies.find((each) => each.node === node)!;
  const live = copy.versions
    .map(({ dot }) => contentOf(all, dot))
    .filter((content) => content?.op !== "delete");
  const values = live.flatMap((content) => content?.value ?? []);
  return copy.isUnknown === true || values.length < live.length ? null : { node, values };
}

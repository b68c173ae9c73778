import { readerFor } from "../../shared/kinds/readers.ts";
import { firstOfLab, isJoined } from "../../shared/trace/cluster.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { detailOf } from "../../shared/events/typed.ts";
import { shownNodes } from "../base/nodes.ts";
import { useLab } from "../base/store.ts";
import { InputField, SelectField } from "../base/ui/field.tsx";
import styles from "./data-form.module.css";
import { type Asked, consistencyOf, useData, chooseConsistency } from "./operations.ts";

/** The option that leaves a setting to the cluster. */
const Default = ({ is }: { readonly is: string | number | undefined }) => (
  <option value="">{is === undefined ? "cluster default" : `${is} (default)`}</option>
);

/** A joined cluster may not have told it. */
function quorumOf(eventLog: EventLog): "sloppy" | "strict" | undefined {
  const { sloppy, hints } = detailOf(firstOfLab(eventLog), "cluster").replication ?? {};
  if (sloppy === undefined && isJoined(eventLog)) return undefined;
  return sloppy === true && hints !== false ? "sloppy" : "strict";
}

/**
 * Settings of a request that are rarely needed: its number of replicas, its consistency, and the token that prevents a
 * retry from being carried out twice.
 */
export function MoreFields({
  isStrong,
  model,
  hasConsistency,
}: {
  /** False when the form shows it elsewhere. */
  readonly hasConsistency: boolean;
  readonly isStrong: boolean;
  readonly model: SessionModel;
}) {
  const { asked, key } = useData();
  const usualQuorum = useLab(({ eventLog }) => quorumOf(eventLog));
  const set = (part: Partial<Asked>) => useData.setState({ asked: { ...asked, ...part } });
  return (
    <div className={styles["pair"]}>
      {!isStrong && <ReplicasField model={model} />}
      {isStrong ? (
        <SelectField
          label="A follower"
          hint="Only the leader orders strong requests."
          value={String(asked.forward)}
          onValue={(next) => set({ forward: next === "true" })}
        >
          <option value="true">asks the leader</option>
          <option value="false">refuses</option>
        </SelectField>
      ) : (
        <SelectField
          label="Quorum"
          hint="Sloppy: fallback nodes substitute for unreachable owners."
          value={asked.sloppy}
          onValue={(sloppy) => set({ sloppy })}
        >
          <Default is={usualQuorum} />
          <option value="sloppy">sloppy</option>
          <option value="strict">strict</option>
        </SelectField>
      )}
      {hasConsistency && (
        <SelectField
          label="Consistency"
          hint={
            isStrong
              ? "Strong keys are separate from eventual keys."
              : "Causal: reads include this client’s earlier reads and writes."
          }
          value={consistencyOf(key).consistency}
          onValue={chooseConsistency}
        >
          <Default is={readerFor(model.cluster).isStrong(model, key, "") ? "strong" : "eventual"} />
          <option value="eventual">eventual</option>
          <option value="causal">causal</option>
          <option value="strong">strong</option>
        </SelectField>
      )}
      <InputField
        label="Request token"
        hint="Writes with the same token are applied only once."
        mono
        maxLength={100}
        value={asked.token}
        placeholder="order-17"
        onValue={(next) => set({ token: next.replaceAll(/[^\x21-\x7e]/g, "") })}
      />
    </div>
  );
}

function ReplicasField({ model }: { readonly model: SessionModel }) {
  const quorum = useData((state) => state.quorum);
  return (
    <SelectField
      label="N"
      hint="The number of nodes that own the key."
      value={quorum.n}
      onValue={(next) => useData.setState({ quorum: { ...quorum, n: next } })}
    >
      <Default is={model.replication?.n} />
      {Array.from({ length: Math.max(shownNodes(model).length, Number(quorum.n)) }, (_, index) => (
        <option key={index}>{index + 1}</option>
      ))}
    </SelectField>
  );
}

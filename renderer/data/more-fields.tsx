import { InputField, SelectField } from "../base/ui/field.tsx";
import styles from "./data-form.module.css";
import { type Asked, consistencyOf, useData } from "./operations.ts";

/**
 * Settings of a request that are rarely needed: its number of replicas, its consistency, and the token that prevents a
 * retry from being carried out twice.
 */
export function MoreFields({ isStrong, nodes }: { readonly isStrong: boolean; readonly nodes: number }) {
  const { asked, key } = useData();
  const set = (part: Partial<Asked>) => useData.setState({ asked: { ...asked, ...part } });
  return (
    <div className={styles["pair"]}>
      {!isStrong && <ReplicasField nodes={nodes} />}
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
          hint="Sloppy: stand-ins count for owners out of reach."
          value={asked.sloppy}
          onValue={(sloppy) => set({ sloppy })}
        >
          <option value="">as the cluster</option>
          <option value="sloppy">sloppy</option>
          <option value="strict">strict</option>
        </SelectField>
      )}
      <SelectField
        label="Consistency"
        hint={
          isStrong
            ? "Strong keys are a store of their own."
            : "Causal: never less than was read or written here before."
        }
        value={consistencyOf(key).consistency}
        onValue={(consistency) => useData.setState({ asked: { ...asked, consistency }, chosenFor: key })}
      >
        <option value="">as the cluster</option>
        <option value="eventual">eventual</option>
        <option value="causal">causal</option>
        <option value="strong">strong</option>
      </SelectField>
      <InputField
        label="Request token"
        hint="A write under the same token is carried out once."
        mono
        maxLength={100}
        value={asked.token}
        placeholder="order-17"
        onValue={(next) => set({ token: next.replaceAll(/[^\x21-\x7e]/g, "") })}
      />
    </div>
  );
}

function ReplicasField({ nodes }: { readonly nodes: number }) {
  const quorum = useData((state) => state.quorum);
  return (
    <SelectField
      label="N"
      hint="The number of nodes that own the key."
      value={quorum.n}
      onValue={(next) => useData.setState({ quorum: { ...quorum, n: next } })}
    >
      <option value="">as the cluster</option>
      {Array.from({ length: Math.max(nodes, Number(quorum.n)) }, (_, index) => (
        <option key={index}>{index + 1}</option>
      ))}
    </SelectField>
  );
}

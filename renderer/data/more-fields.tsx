import { Field, Input, Select } from "../base/ui/field.tsx";
import styles from "./data-form.module.css";
import { type Asked, useData } from "./operations.ts";

/**
 * Settings of a request that are rarely needed: its number of replicas, its consistency, and the token that prevents a
 * retry from being carried out twice.
 */
export function MoreFields({ isStrong, nodes }: { readonly isStrong: boolean; readonly nodes: number }) {
  const asked = useData((state) => state.asked);
  const set = (part: Partial<Asked>) => useData.setState({ asked: { ...asked, ...part } });
  return (
    <div className={styles["pair"]}>
      {!isStrong && <ReplicasField nodes={nodes} />}
      {isStrong ? (
        <Field label="A follower" hint="Only the leader orders strong requests.">
          {(control) => (
            <Select
              {...control}
              value={String(asked.forward)}
              onChange={(event) => set({ forward: event.target.value === "true" })}
            >
              <option value="true">asks the leader</option>
              <option value="false">refuses</option>
            </Select>
          )}
        </Field>
      ) : (
        <Field label="Quorum" hint="Sloppy: stand-ins count for owners out of reach.">
          {(control) => (
            <Select
              {...control}
              value={asked.sloppy}
              onChange={(event) => set({ sloppy: event.target.value as Asked["sloppy"] })}
            >
              <option value="">as the cluster</option>
              <option value="sloppy">sloppy</option>
              <option value="strict">strict</option>
            </Select>
          )}
        </Field>
      )}
      <Field
        label="Consistency"
        hint={
          isStrong
            ? "Strong keys are a store of their own."
            : "Causal: never less than was read or written here before."
        }
      >
        {(control) => (
          <Select
            {...control}
            value={asked.consistency}
            onChange={(event) => set({ consistency: event.target.value as Asked["consistency"] })}
          >
            <option value="">as the cluster</option>
            <option value="eventual">eventual</option>
            <option value="causal">causal</option>
            <option value="strong">strong</option>
          </Select>
        )}
      </Field>
      <Field label="Request token" hint="A write under the same token is carried out once.">
        {(control) => (
          <Input
            {...control}
            mono
            maxLength={100}
            value={asked.token}
            placeholder="order-17"
            onChange={(event) => set({ token: event.target.value.replaceAll(/[^\x21-\x7e]/g, "") })}
          />
        )}
      </Field>
    </div>
  );
}

function ReplicasField({ nodes }: { readonly nodes: number }) {
  const quorum = useData((state) => state.quorum);
  return (
    <Field label="N" hint="The number of nodes that own the key.">
      {(control) => (
        <Select
          {...control}
          value={quorum.n}
          onChange={(event) => useData.setState({ quorum: { ...quorum, n: event.target.value } })}
        >
          <option value="">as the cluster</option>
          {Array.from({ length: Math.max(nodes, Number(quorum.n)) }, (_, index) => (
            <option key={index}>{index + 1}</option>
          ))}
        </Select>
      )}
    </Field>
  );
}

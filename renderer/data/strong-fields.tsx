import { Choice } from "../base/ui/toggle.tsx";
import styles from "./data-form.module.css";
import { type Condition, expectedVersion, useData } from "./operations.ts";

const conditions: readonly { readonly name: Condition; readonly label: string }[] = [
  { name: "always", label: "Always" },
  { name: "unchanged", label: "If unchanged" },
  { name: "absent", label: "If it has no value" },
];

/** The condition of a strong write: compare-and-set. */
export function StrongFields() {
  const { key, condition, operations } = useData();
  const version = expectedVersion(condition, operations, key);
  return (
    <div className={styles["seen"]}>
      <span className={styles["label"]}>Write</span>
      <Choice
        label="Condition of the write"
        options={conditions}
        value={condition}
        onChange={(next) => useData.setState({ condition: next })}
      />
      <p className={styles["hint"]}>
        {version === undefined
          ? "A strong write goes through the leader, and needs a majority of the voters."
          : `Compare-and-set: it fails unless the key ${version === 0 ? "has no value" : `still has version ${version}, the last one seen here`}.`}
        {condition === "unchanged" && version === 0 && " No value was read here."}
      </p>
    </div>
  );
}

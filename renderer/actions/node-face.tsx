import styles from "./node-face.module.css";

/** The words on a button that acts on the selected node at once. The name has its own line, so that the bar hardly grows. */
export function NodeFace({ label, node }: { readonly label: string; readonly node: string | undefined }) {
  if (node === undefined) return label;
  return (
    <span className={styles["face"]}>
      {label} <span>{node}</span>
    </span>
  );
}

/** A row that opens to show more. */
import { type ReactNode, useState } from "react";
import styles from "./fold.module.css";

/** The children are rendered only while the row is open, so that a closed one costs nothing. */
export function Fold({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={styles["fold"]} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <div className={styles["inside"]}>{children}</div>}
    </details>
  );
}

/** A row that opens to show more. */
import { type ReactNode, useState } from "react";
import styles from "./fold.module.css";

/** A row at the lower edge would otherwise open out of sight. */
function reveal(inside: HTMLElement | null): void {
  inside?.parentElement?.scrollIntoView({ block: "nearest" });
}

/** The children are rendered only while the row is open, so that a closed one costs nothing. */
export function Fold({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={styles["fold"]} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && (
        <div ref={reveal} className={styles["inside"]}>
          {children}
        </div>
      )}
    </details>
  );
}

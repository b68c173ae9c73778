/** What the lab is doing with the code, and the button that ends it. */
import { useEffect, useState } from "react";
import { runCommand } from "../../../base/commands.ts";
import { groupedCount, plural } from "../../../base/format.ts";
import { Button } from "../../../base/ui/button.tsx";
import styles from "./place.module.css";
import type { Work } from "./store.ts";

/** Most runs are over before this, and their progress would only flicker. */
const patienceMs = 400;

export function Progress({ work }: { readonly work: Work }) {
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLong(true), patienceMs);
    return () => clearTimeout(timer);
  }, []);
  if (work.kind === "run" && !isLong) return null;
  const words =
    work.kind === "hunt"
      ? `${groupedCount(work.tried)} of ${plural(work.of, "seed")} tried`
      : work.kind === "minimise"
        ? `Seed ${work.seed} fails. Minimising…`
        : "Running…";
  return (
    <div className={styles["progress"]}>
      <progress aria-label={words} value={work.kind === "hunt" ? work.tried / work.of : undefined} />
      <span>{words}</span>
      <Button onClick={() => runCommand("algorithm.cancel")}>Cancel</Button>
    </div>
  );
}

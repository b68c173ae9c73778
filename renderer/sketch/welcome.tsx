/** Stands in place of the diagram until the sketch has a lane. */
import { runCommand } from "../base/commands.ts";
import { Button } from "../base/ui/button.tsx";
import { Notation } from "./notation.tsx";
import styles from "./place.module.css";

export function Welcome({ title }: { readonly title: string | null }) {
  return (
    <section className={styles["welcome"]} aria-label="How to begin">
      <div>
        <h2>{title ?? "Sketch a space-time diagram"}</h2>
        <p>
          Type one event or message in each line, or paste a Mermaid sequence diagram. Its picture and its
          clocks appear here.
        </p>
        <div className={styles["row"]}>
          <Button variant="primary" onClick={() => runCommand("sketch.example")}>
            Open an example
          </Button>
          <Button onClick={() => runCommand("sketch.lanes")}>Draw on three lanes</Button>
        </div>
        <Notation />
      </div>
    </section>
  );
}

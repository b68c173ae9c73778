import type { ReactNode } from "react";
import styles from "./panel.module.css";
import { useScrollFocus } from "./use-scroll-focus.ts";

/** A view under its title row. */
export function Panel(props: {
  readonly name: string;
  readonly title: string;
  /** A control that belongs to the title. */
  readonly choice?: ReactNode;
  /** A few words behind the title. */
  readonly subtitle?: ReactNode;
  readonly toolbar?: ReactNode;
  readonly children: ReactNode;
}) {
  const body = useScrollFocus<HTMLDivElement>();
  return (
    <section className={styles["panel"]} aria-label={props.title} data-part={props.name}>
      <header className={styles["head"]}>
        <h2 className={styles["title"]} data-panel-title>
          {props.title}
        </h2>
        {props.choice}
        <div className={styles["subtitle"]}>{props.subtitle}</div>
        <div className={styles["tools"]}>{props.toolbar}</div>
      </header>
      <div ref={body} className={styles["body"]}>
        {props.children}
      </div>
    </section>
  );
}

import { ToggleGroup } from "radix-ui";
import type { ClockKind } from "../../../shared/sketch/types.ts";
import styles from "./picture.module.css";

export const clockTitles: Readonly<Record<ClockKind, string>> = {
  none: "none",
  lamport: "Lamport",
  vector: "vector",
};

export function ClockChoice<Kind extends ClockKind>(props: {
  readonly kinds: readonly Kind[];
  readonly value: Kind;
  readonly onChange: (kind: Kind) => void;
}) {
  return (
    <ToggleGroup.Root
      type="single"
      className={styles["clocks"]}
      aria-label="Clocks"
      value={props.value}
      onValueChange={(kind) => {
        if (kind !== "") props.onChange(kind as Kind);
      }}
    >
      <span aria-hidden>Clocks:</span>
      {props.kinds.map((kind) => (
        <ToggleGroup.Item key={kind} value={kind} aria-label={clockTitles[kind]}>
          <span>{clockTitles[kind]}</span>
        </ToggleGroup.Item>
      ))}
    </ToggleGroup.Root>
  );
}

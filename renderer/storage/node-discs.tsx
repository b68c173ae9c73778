import { ToggleGroup } from "radix-ui";
import type { CSSProperties } from "react";
import { useNodeColours } from "../base/colours.ts";
import { shortName } from "../base/nodes.ts";
import styles from "./storage.module.css";

/** Chooses the node whose storage is shown. */
export function NodeDiscs(props: {
  readonly nodes: readonly string[];
  readonly node: string;
  readonly onChoose: (node: string) => void;
}) {
  const colourOf = useNodeColours();
  return (
    <ToggleGroup.Root
      type="single"
      className={styles["discs"]}
      aria-label="Node"
      value={props.node}
      onValueChange={(next) => next !== "" && props.onChoose(next)}
    >
      {props.nodes.map((node) => (
        <ToggleGroup.Item
          key={node}
          value={node}
          aria-label={node}
          title={node}
          style={{ "--lc-disc": colourOf(node).strong } as CSSProperties}
        >
          {shortName(node)}
        </ToggleGroup.Item>
      ))}
    </ToggleGroup.Root>
  );
}

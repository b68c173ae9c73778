/** What the labels of the cluster picture leave out: the value that most nodes hold, and labels without room. */
import { colourOf } from "../base/colours.ts";
import { select } from "../base/store.ts";
import { Menu } from "../base/ui/menu.tsx";
import styles from "./cluster-map.module.css";
import { describeNode, type NodeFacts } from "./node-facts.ts";
import type { ValueChip } from "./value-chips.ts";

export function UsualValue({ chip }: { readonly chip: ValueChip }) {
  const { strong, soft } = colourOf(chip.tone);
  return (
    <p className={styles["usual"]}>
      <b style={{ color: strong, background: soft }}>{chip.text}</b> unless another value is shown
    </p>
  );
}

/** The room that its button takes from the caption, in em. */
export const foldEms = 5;

export function FoldedLabels({ nodes }: { readonly nodes: readonly NodeFacts[] }) {
  const entries = nodes.map((facts) => ({
    label: describeNode(facts),
    run: () => select({ kind: "node", node: facts.node }),
  }));
  return (
    <Menu entries={entries}>
      <button type="button" className={styles["folded"]} title="Labels that have no room in the picture">
        {nodes.length} more…
      </button>
    </Menu>
  );
}

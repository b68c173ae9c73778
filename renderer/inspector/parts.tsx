/** What the inspectors of nodes, keys and links share. */
import type { Fault } from "../../shared/trace/faults/in-force.ts";
import { FaultChips } from "../actions/fault-chip.tsx";
import { useNodeColours } from "../base/colours.ts";
import { select } from "../base/store.ts";
import { Section } from "../base/ui/event-parts.tsx";
import styles from "./parts.module.css";

export function NodeDot({ node }: { readonly node: string }) {
  const colourOf = useNodeColours();
  return <span className={styles["dot"]} style={{ background: colourOf(node).strong }} aria-hidden />;
}

/** A node's colour and name. A click selects it. */
export function NodeName({ node }: { readonly node: string }) {
  return (
    <button type="button" className={styles["node"]} onClick={() => select({ kind: "node", node })}>
      <NodeDot node={node} />
      {node}
    </button>
  );
}

export function Faults({ faults, of }: { readonly faults: readonly Fault[]; readonly of: string }) {
  if (faults.length === 0) return null;
  return (
    <Section title="Faults">
      <FaultChips faults={faults} label={`Faults of ${of}`} />
    </Section>
  );
}

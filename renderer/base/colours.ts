/** The colours of nodes and values, for styles. */
import { nodeTone, type NodeTone, type ValueTone } from "../../shared/pictures/story/tones.ts";
import { useLab } from "./store.ts";

export interface Colour {
  /** For signs, lines and text. */
  readonly strong: string;
  /** For bands and arcs. A value's strong colour is readable on it. */
  readonly soft: string;
}

export const colourOf = (tone: NodeTone | ValueTone): Colour => ({
  strong: `var(--lc-${tone})`,
  soft: `var(--lc-${tone}-soft)`,
});

export function useNodeColours(): (node: string) => Colour {
  const lanes = useLab((state) => state.eventLog.lanes);
  return (node) => colourOf(nodeTone(node, lanes));
}

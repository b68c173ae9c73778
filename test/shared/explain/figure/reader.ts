/** Reads the figure of a proof, and fails unless it has each operation at its time, and only the suspects are red. */
import { expect } from "vitest";
import { suspectsOf } from "../../../../shared/checks/suspects.ts";
import type { Verdict } from "../../../../shared/checks/types.ts";
import { proofFigure } from "../../../../shared/explain/figure/figure.ts";
import type { Label } from "../../../../shared/explain/figure/types.ts";

interface Reading {
  readonly bars: readonly { readonly words: string; readonly isRed: boolean }[];
  /** All texts below the bars. */
  readonly words: string;
}

const labelText = ({ badge = "", text }: Label) => `${badge} ${text}`.trim();

export function readWholeProof({ checker, counterExample }: Verdict): Reading {
  const { bars, chains, objections, notes } = proofFigure(checker, counterExample)!;
  const { operations, order, failures = [] } = counterExample!;
  const all = [...operations, ...(order?.others ?? []), ...failures].sort((a, b) => a.invoked - b.invoked);
  const suspects = suspectsOf(counterExample!);
  expect(bars.map(({ from, to, tone }) => [from, to ?? Infinity, tone === "danger"])).toEqual(
    all.map((operation) => [operation.invoked, operation.returned, suspects.includes(operation)]),
  );
  for (const { from, after = -1 } of bars) expect(after).toBeLessThan(from);
  for (const [at, { operation }] of order?.steps.entries() ?? [])
    expect(bars[all.findIndex(({ id }) => id === operation)]!.badge).toBe(String(at + 1));
  const links = chains.flatMap((chain) => [
    chain.heading,
    ...chain.links.map((link) => `${labelText(link)} ${link.note}`),
  ]);
  return {
    bars: bars.map((bar) => ({ words: labelText(bar), isRed: bar.tone === "danger" })),
    words: [...links, ...objections, ...notes].join(" "),
  };
}

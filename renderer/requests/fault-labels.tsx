/** The names of the faults in a chart. Each opens its fault. */
import type { TimeMs } from "../../shared/ids.ts";
import { counted } from "../../shared/text/phrases.ts";
import type { ChartFault } from "../../shared/trace/impact/sums.ts";
import { describeFault } from "./describe.ts";
import type { FaultBand } from "./layout.ts";

interface Props {
  readonly bands: readonly FaultBand[];
  readonly origin: TimeMs;
  readonly onFault: (fault: ChartFault) => void;
}

/** Those that have room above their bands. */
export function FaultLabels({ bands, origin, onFault }: Props) {
  return bands.map(
    ({ fault, label }, index) =>
      label !== null && (
        <button
          key={index}
          type="button"
          style={label}
          title={describeFault(fault, origin)}
          onClick={() => onFault(fault)}
        >
          {fault.name}
        </button>
      ),
  );
}

export function MoreFaults({ bands, origin, onFault }: Props) {
  const unnamed = bands.filter(({ label }) => label === null);
  if (unnamed.length === 0) return null;
  return (
    <details>
      <summary>{counted(unnamed.length, "more fault")}</summary>
      {unnamed.map(({ fault }, index) => (
        <button key={index} type="button" onClick={() => onFault(fault)}>
          {describeFault(fault, origin)}
        </button>
      ))}
    </details>
  );
}

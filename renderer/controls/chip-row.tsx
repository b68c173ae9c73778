/** The faults in force in one row. Those that do not fit are behind a button. */
import { useLayoutEffect, useState } from "react";
import { faultLabel } from "../../shared/trace/fault-labels.ts";
import type { Fault } from "../../shared/trace/faults.ts";
import { FaultChips } from "../actions/fault-chip.tsx";
import { Popover } from "../base/ui/popover.tsx";
import { useSize } from "../base/ui/use-size.ts";
import { plural } from "../base/format.ts";
import styles from "./lab-bar.module.css";

const shownMax = 8;

export function ChipRow({ faults }: { readonly faults: readonly Fault[] }) {
  const [row, size] = useSize<HTMLDivElement>();
  // For each content and width, chips are taken away one by one until the row fits. That ends before it is painted.
  const layout = [size?.width, size?.em, ...faults.map(faultLabel)].join("\n");
  const [fit, setFit] = useState({ layout: "", count: 0 });
  const count = fit.layout === layout ? fit.count : Math.min(faults.length, shownMax);
  useLayoutEffect(() => {
    const { scrollWidth, clientWidth } = row.current!;
    if (scrollWidth > clientWidth && count > 0) setFit({ layout, count: count - 1 });
  }, [row, layout, count]);
  return (
    <div ref={row} className={styles["chips"]}>
      <FaultChips isRow label="Faults in force" faults={faults.slice(0, count)} />
      {count < faults.length && <MoreChips faults={faults.slice(count)} isAll={count === 0} />}
    </div>
  );
}

function MoreChips({ faults, isAll }: { readonly faults: readonly Fault[]; readonly isAll: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const button = (
    <button type="button" className={styles["more"]}>
      {isAll ? plural(faults.length, "fault") : `+${faults.length} more`}
    </button>
  );
  return (
    <Popover label="More faults" button={button} isOpen={isOpen} onOpenChange={setOpen}>
      <FaultChips label="More faults in force" faults={faults} />
    </Popover>
  );
}

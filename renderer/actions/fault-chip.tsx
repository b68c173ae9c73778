/** A fault in force, with the button that ends it. */
import { X } from "lucide-react";
import { choiceMoment, choiceProblem } from "../base/demonstration.ts";
import { faultsIn } from "../base/present.ts";
import { type LabStore, labStore, useLab } from "../base/store.ts";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { labOf, perform } from "./act.ts";
import { type Ending, endingOf } from "./end-fault.ts";
import styles from "./fault-chip.module.css";
import { chipLabel, type ShownFault, withZoneFaults } from "./zone-faults.ts";

/** With the cursor in the past, a fault that is shown may be over by now. */
function endingNow(label: string, state: LabStore): Ending | null {
  if (state.mode.kind !== "live") return null;
  const at = choiceMoment(state);
  const faults = faultsIn(state, at);
  const fault = [...faults, ...withZoneFaults(faults, state, at)].find((each) => chipLabel(each) === label);
  return fault === undefined ? null : endingOf(fault, labOf(state));
}

function FaultChip({ label }: { readonly label: string }) {
  // The ending is worked out again only when one of these changes, not for every event.
  useLab((state) => faultsIn(state, null));
  useLab((state) => state.mode);
  useLab(choiceMoment);
  useLab(choiceProblem);
  useLab((state) => state.lab);
  const ending = endingNow(label, labStore.getState());
  return (
    <li className={styles["chip"]}>
      <span title={label}>{label}</span>
      {ending !== null && (
        <Tooltip text={ending.refusal ?? ending.title}>
          <button
            type="button"
            aria-label={`End: ${label}`}
            aria-disabled={ending.refusal !== undefined}
            onClick={() => void perform(ending)}
          >
            <X aria-hidden />
          </button>
        </Tooltip>
      )}
    </li>
  );
}

/** In a row the chips keep their widths, so that the row can be measured. Otherwise they wrap. */
export function FaultChips(props: {
  readonly faults: readonly ShownFault[];
  readonly label: string;
  readonly isRow?: boolean;
}) {
  if (props.faults.length === 0) return null;
  const labels = props.faults.map(chipLabel);
  return (
    <ul className={styles[props.isRow === true ? "row" : "chips"]} aria-label={props.label}>
      {labels.map((label, place) => (
        // A disk can have the same fault twice.
        <FaultChip
          key={`${label} ${labels.slice(0, place).filter((each) => each === label).length}`}
          label={label}
        />
      ))}
    </ul>
  );
}

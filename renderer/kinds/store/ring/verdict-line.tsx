/** One answer of the model of availability. */
import { CircleCheck, CircleHelp, TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import {
  type Availability,
  availabilityAt,
} from "../../../../shared/kinds/store/trace/availability/availability.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { useLab } from "../../../base/store.ts";
import { cx } from "../../../base/ui/cx.ts";
import type { Verdict } from "./health.ts";
import styles from "./ring.module.css";

export function useAvailability(model: SessionModel): Availability | null {
  const eventLog = useLab((state) => state.eventLog);
  return availabilityAt(eventLog, model);
}

const icons = { good: CircleCheck, warning: TriangleAlert, unknown: CircleHelp };

export function VerdictLine({ tone, text, children }: Verdict & { readonly children?: ReactNode }) {
  const Icon = icons[tone];
  return (
    <p
      className={cx(
        styles["verdict"],
        tone === "warning" && styles["warning"],
        tone === "unknown" && styles["unknown"],
      )}
    >
      <Icon aria-hidden className={styles["icon"]} />
      <span>
        {text} {children}
      </span>
    </p>
  );
}

/** The keys that have too few copies, or whose requests fail. */
import { useMemo, useState } from "react";
import type { Key } from "../../../../shared/ids.ts";
import type { Ring } from "../../../../shared/kinds/store/ring/ring.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import type { Replication } from "../../../../shared/kinds/store/trace/owners.ts";
import { Button } from "../../../base/ui/button.tsx";
import { openKey } from "../../../base/chosen-key.ts";
import { copiesWarning, risksOf, type Verdict } from "./health.ts";
import styles from "./ring.module.css";
import { useAvailability, VerdictLine } from "./verdict-line.tsx";

export function HealthPanel(props: {
  readonly model: SessionModel;
  readonly cluster: Replication;
  readonly ring: Ring;
  readonly keys: readonly Key[];
}) {
  const { model, cluster, ring, keys } = props;
  const availability = useAvailability(model);
  const risks = useMemo(
    () => (availability === null ? [] : risksOf(availability, keys)),
    [availability, keys],
  );
  const warning = copiesWarning(ring.nodes.length, cluster.n);
  return (
    <section className={styles["health"]} aria-label="Keys at risk">
      {warning !== null && <VerdictLine tone="warning" text={warning} />}
      {risks.map((risk, place) => (
        // The place is the key, so that a list stays open while its count changes.
        // oxlint-disable-next-line react/no-array-index-key
        <Risk key={place} {...risk} />
      ))}
    </section>
  );
}

const listedMax = 40;

function Risk({ keys, ...verdict }: Verdict) {
  const [isOpen, setOpen] = useState(false);
  if (keys === undefined) return <VerdictLine {...verdict} />;
  return (
    <div>
      <VerdictLine {...verdict}>
        <Button variant="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? "Hide them" : "Which"}
        </Button>
      </VerdictLine>
      {isOpen && (
        <ul className={styles["atRisk"]}>
          {keys.slice(0, listedMax).map((key) => (
            <li key={key}>
              <button type="button" onClick={() => openKey(key, false)}>
                {key}
              </button>
            </li>
          ))}
          {keys.length > listedMax && <li>and {keys.length - listedMax} more</li>}
        </ul>
      )}
    </div>
  );
}

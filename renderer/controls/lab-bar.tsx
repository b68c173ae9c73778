/** The row above the timeline: the cluster, what can be done to it, and the faults in force. */
import { type ReactNode, useCallback, useEffect, useLayoutEffect, useRef, useState } from "react";
import { useShownFaults } from "../actions/use-faults.ts";
import { chipLabel, type ShownFault } from "../actions/zone-faults.ts";
import { registerCommands } from "../base/commands.ts";
import { useFeature } from "../base/features.ts";
import { useRefusal } from "../base/joined.ts";
import { liveKind } from "../base/kind-views.ts";
import { isSimulated, useLab } from "../base/store.ts";
import { showOverview } from "../base/subject.ts";
import { Button } from "../base/ui/button.tsx";
import { Popover } from "../base/ui/popover.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { DataForm } from "../data/data-form.tsx";
import { useData } from "../data/operations.ts";
import { closeRequest, type FormName, openRequest, requestCommands } from "../data/requests.ts";
import { FaultChips } from "../actions/fault-chip.tsx";
import { useSize } from "../base/ui/use-size.ts";
import { plural } from "../base/format.ts";
import { ClusterMenu } from "./cluster-menu.tsx";
import { useClusterWords } from "./describe-cluster.ts";
import { EndFaultsButton, HealButton, NodeButton } from "./fault-buttons.tsx";
import { FaultMenu } from "./fault-menu.tsx";
import { LoadMenu } from "./load-menu.tsx";
import styles from "./lab-bar.module.css";
import { PartitionButton } from "./partition-button.tsx";
import { PaceChoice } from "./pace-choice.tsx";
import { BarConditions } from "./bar-conditions.tsx";

export function LabBar() {
  const isLive = useLab((state) => state.mode.kind === "live");
  return isLive ? <LiveBar /> : <RecordedBar />;
}

function LiveBar() {
  const faults = useShownFaults();
  const hasKeys = useFeature("keys");
  const hasLoad = useFeature("load");
  const { buttons } = useLab(liveKind);
  const hasActions = useLab(({ lab }) => lab !== null && buttons?.hasActions(lab));
  useEffect(() => registerCommands(requestCommands), []);
  useEffect(() => closeRequest, []);
  const faultButtons = useRef<HTMLDivElement>(null);
  const focusHeal = useCallback(
    () => faultButtons.current?.querySelector<HTMLElement>(":scope > button:last-of-type")?.focus(),
    [],
  );
  return (
    <section className={styles["bar"]} aria-label="Lab controls">
      <SimulatedSign />
      <JoinedSign />
      <div className={styles["buttons"]}>
        <ClusterMenu />
      </div>
      <div className={styles["buttons"]}>
        {hasKeys && <RequestButton form="put" label="Write" />}
        {hasKeys && <RequestButton form="get" label="Read" />}
        {buttons && hasActions && <buttons.Actions />}
        {hasLoad && <LoadMenu />}
      </div>
      <div ref={faultButtons} className={styles["buttons"]}>
        <NodeButton id="node.kill" />
        {buttons?.Faults && <buttons.Faults />}
        <NodeButton id="node.pause" />
        <NodeButton id="node.restart" />
        <PartitionButton />
        <FaultMenu />
        <HealButton />
      </div>
      <div className={styles["rest"]}>
        <ChipRow faults={faults}>{faults.length > 0 && <EndFaultsButton onFocusLost={focusHeal} />}</ChipRow>
        {buttons?.Last ? <buttons.Last /> : <PaceChoice />}
      </div>
    </section>
  );
}

function SimulatedSign() {
  if (!useLab(isSimulated)) return null;
  return (
    <Tooltip text="The nodes run Lightcone’s own code inside this page. Their network, disks and time are simulated.">
      <strong className={styles["sign"]}>Simulated</strong>
    </Tooltip>
  );
}

/** Says that the nodes are not the lab's own, and where they are. */
function JoinedSign() {
  const address = useLab(({ lab }) => lab?.joined?.addresses[0]);
  if (address === undefined) return null;
  return (
    <Tooltip text="The lab did not start these nodes. Click to see what it may do with them.">
      <button type="button" className={styles["sign"]} onClick={showOverview}>
        Joined {address}
      </button>
    </Tooltip>
  );
}

/** It stands inside the bar of the recording. An imported log has neither a cluster nor faults. */
function RecordedBar() {
  const words = useClusterWords();
  const faults = useShownFaults();
  if (words === null && faults.length === 0) return null;
  return (
    <section className={styles["recorded"]} aria-label="Cluster and faults">
      {words !== null && (
        <p className={styles["cluster"]} data-alone={faults.length === 0}>
          <span>
            {[words.name, words.settings].filter(Boolean).join(" · ")}
            <BarConditions />
          </span>
        </p>
      )}
      <ChipRow faults={faults} />
    </section>
  );
}

function RequestButton({ form, label }: { readonly form: FormName; readonly label: string }) {
  const isOpen = useData((state) => state.open === form);
  const refusal = useRefusal(`data.${form}`);
  if (refusal !== null) return <Button problem={refusal}>{label}</Button>;
  return (
    <Popover
      label={label}
      button={<Button>{label}</Button>}
      isOpen={isOpen}
      onOpenChange={(isWanted) => {
        if (isWanted) openRequest(form);
        else if (useData.getState().open === form) closeRequest();
      }}
    >
      <DataForm form={form} />
    </Popover>
  );
}

const chipsMax = 8;

/** The faults in force in one row. Those that do not fit beside the children are behind a button. */
function ChipRow({
  faults,
  children,
}: {
  readonly faults: readonly ShownFault[];
  readonly children?: ReactNode;
}) {
  const [row, size] = useSize<HTMLDivElement>();
  // For each content and width, chips are taken away one by one until the row fits. That ends before it is painted.
  const layout = [size?.width, size?.em, ...faults.map(chipLabel)].join("\n");
  const [fit, setFit] = useState({ layout: "", count: 0 });
  const count = fit.layout === layout ? fit.count : Math.min(faults.length, chipsMax);
  const more = faults.length - count;
  const [isOpen, setOpen] = useState(false);
  // The list changes only when the row fits. Otherwise its chips would be replaced, and lose the focus.
  const [firstListed, setFirstListed] = useState(0);
  useLayoutEffect(() => {
    // The list of a single chip shrinks, and then overflows by itself.
    const boxes = [row.current!, ...row.current!.querySelectorAll(":scope > ul")];
    const fits = boxes.every(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth);
    if (!fits && count > 0) setFit({ layout, count: count - 1 });
    else setFirstListed(count);
    if (fits && more === 0) setOpen(false);
  }, [row, layout, count, more]);
  const button = (
    <button type="button" className={styles["more"]} hidden={more === 0}>
      {count === 0 ? plural(more, "fault") : `+${more} more`}
    </button>
  );
  return (
    <div ref={row} className={styles["chips"]} data-several={faults.length > 1}>
      <FaultChips isRow label="Faults in force" faults={faults.slice(0, count)} />
      {/* An open list stays while the row is fitted again. */}
      {(more > 0 || isOpen) && (
        <Popover label="Active faults" button={button} isOpen={isOpen} onOpenChange={setOpen}>
          <FaultChips label="More active faults" faults={faults.slice(firstListed)} />
        </Popover>
      )}
      {children}
    </div>
  );
}

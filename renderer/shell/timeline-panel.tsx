import { Eye, EyeOff, FilterX } from "lucide-react";
import { runCommand } from "../base/commands.ts";
import { usePointed } from "../base/pointed.ts";
import { useLab, showsMembership } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Panel } from "../base/ui/panel.tsx";
import { Choice } from "../base/ui/toggle.tsx";
import { Asked } from "../scenarios/asked.tsx";
import { Opening } from "../scenarios/opening.tsx";
import { StepStrip } from "../scenarios/step-strip.tsx";
import { AnnotationMenus } from "../timeline/menus.tsx";
import { Timeline } from "../timeline/timeline.tsx";
import { axisTitles } from "./view-commands.ts";
import styles from "./timeline-panel.module.css";
import { Transport } from "../session/transport.tsx";

const axes = ["1", "2", "3"] as const;
const axisLabels = { "1": "Time", "2": "Events", "3": "Depth" } as const;

function Tools() {
  const axis = useLab((state) => state.axis);
  const setAxis = useLab((state) => state.setAxis);
  const membershipShown = useLab(showsMembership);
  const only = usePointed((state) => state.only);
  return (
    <>
      {only !== null && (
        <Button
          variant="quiet"
          icon={FilterX}
          title="Only what is about this key is drawn. Click to draw all."
          onClick={() => usePointed.setState({ only: null })}
        >
          Only {only}
        </Button>
      )}
      <Button
        variant="quiet"
        icon={membershipShown ? Eye : EyeOff}
        aria-label="Membership"
        aria-pressed={membershipShown}
        onClick={() => runCommand("membership")}
      >
        <span className={styles["word"]}>Membership</span>
      </Button>
      <AnnotationMenus />
      <Choice
        label="Axis"
        options={axes.map((name) => ({
          name,
          label: axisLabels[name],
          title: `${axisTitles[Number(name) as 1 | 2 | 3]} (key ${name})`,
        }))}
        value={String(axis) as (typeof axes)[number]}
        onChange={(name) => setAxis(Number(name) as 1 | 2 | 3)}
      />
    </>
  );
}

export function TimelinePanel() {
  return (
    <Panel name="timeline" title="Timeline" toolbar={<Tools />}>
      <div className={styles["column"]}>
        <Asked />
        <div className={styles["canvas"]}>
          <Timeline />
          <Opening />
        </div>
        <StepStrip />
        <Transport />
      </div>
    </Panel>
  );
}

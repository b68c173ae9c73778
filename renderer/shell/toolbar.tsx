import { ChevronDown, Pause, Play, Undo2, Unplug } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { findCommand, runCommand, titleOf } from "../base/commands.ts";
import { labStore, type LabStore, useLab } from "../base/store.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { Button, IconButton } from "../base/ui/button.tsx";
import { Menu } from "../base/ui/menu.tsx";
import { Choice } from "../base/ui/toggle.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { type LabState, paces } from "../../shared/contract/state.ts";
import { paceTexts, paceTitles } from "./cluster-commands.ts";
import { clusterMenu, faultMenu, loadMenu } from "./toolbar-menus.ts";
import styles from "./toolbar.module.css";
import { plural } from "../base/words.ts";
import { editToUndo, useAnnotations } from "../base/annotations.ts";

function Load() {
  const load = useLab((state) => state.lab?.load ?? null);
  const running = load?.running === true;
  return (
    <Tooltip
      text={running ? "Pause the load that runs against the cluster" : "Run a load against the cluster"}
      keys="Space"
    >
      <Button
        icon={running ? Pause : Play}
        disabled={load === null}
        onClick={() => runCommand("load.toggle")}
      >
        <span>
          <Aloud>{running ? "Pause the load: " : "Run the load: "}</Aloud>
          {load === null ? "none yet" : `${load.opsPerSecond} ops/s`}
        </span>
      </Button>
    </Tooltip>
  );
}

function PaceSwitch() {
  const pace = useLab((state) => state.lab?.pace ?? null);
  if (pace === null) return null;
  return (
    <Choice
      label="Speed"
      value={pace}
      options={paces.map((name) => ({ name, label: paceTitles[name], about: paceTexts[name] }))}
      onChange={(next) => runCommand(`pace.${next}`)}
    />
  );
}

/** The state for menus. It changes only when the menus change, not with every event that arrives. */
function useMenuState(): LabStore {
  useLab(useShallow(({ lab, mode, theme, hidden, selection }) => ({ lab, mode, theme, hidden, selection })));
  return labStore.getState();
}

/** In slow motion, the timing of membership does not follow the preset. */
function ClusterWords({ nodes, cluster, pace }: LabState) {
  return (
    <span>
      {plural(nodes.length, "node")}
      {pace === "real" && <span className={styles["preset"]}>, {cluster.preset} preset</span>}
    </span>
  );
}

/** Controls that would change the past. They are hidden, not disabled, while a recording is shown. */
function LiveControls() {
  const state = useMenuState();
  useAnnotations((annotations) => annotations.done);
  const undo = editToUndo(state) ?? state.lab?.undo ?? null;
  return (
    <span className={styles["live"]}>
      <Menu entries={clusterMenu(state)}>
        <Button variant="quiet">
          {state.lab === null ? "Cluster" : <ClusterWords {...state.lab} />}
          <ChevronDown className={styles["chevron"]} aria-hidden />
        </Button>
      </Menu>
      {/* Where there is no room for this menu and the pace, the menu of the cluster has both. */}
      <span className={styles["load"]}>
        <Load />
        <span className={styles["pace"]}>
          <Menu entries={loadMenu(state)}>
            <Button variant="quiet" aria-label="Choose the load">
              <ChevronDown className={styles["chevron"]} aria-hidden />
            </Button>
          </Menu>
        </span>
      </span>
      <span className={styles["pace"]}>
        <PaceSwitch />
      </span>
      <Menu entries={faultMenu(state)}>
        <Button icon={Unplug}>
          Faults
          <ChevronDown className={styles["chevron"]} aria-hidden />
        </Button>
      </Menu>
      <span className={styles["undo"]}>
        <IconButton
          icon={Undo2}
          label={undo === null ? "Nothing to undo" : titleOf(findCommand("undo")!, state)}
          keys="Ctrl+Z"
          disabled={undo === null}
          onClick={() => runCommand("undo")}
        />
      </span>
    </span>
  );
}

export function Toolbar() {
  return (
    <div className={styles["toolbar"]}>
      <LiveControls />
    </div>
  );
}

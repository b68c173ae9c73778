import {
  ChevronDown,
  Circle,
  Pause,
  Play,
  Search,
  Settings2,
  SquareTerminal,
  Undo2,
  Unplug,
  X,
} from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { findCommand, runCommand, titleOf } from "../base/commands.ts";
import { labStore, type LabStore, useLab } from "../base/store.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { Button, IconButton } from "../base/ui/button.tsx";
import { Menu } from "../base/ui/menu.tsx";
import { Choice } from "../base/ui/toggle.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { Mark } from "./brand.tsx";
import { type LabState, paces } from "../../shared/contract/state.ts";
import { paceTexts, paceTitles } from "./cluster-commands.ts";
import { selectMatch } from "../session/search.ts";
import { useMatches } from "../timeline/use-matches.ts";
import { TransferMenu } from "../transfer/transfer-menu.tsx";
import { clusterMenu, faultMenu, loadMenu, viewMenu } from "./toolbar-menus.ts";
import styles from "./toolbar.module.css";
import { groupedCount, plural } from "../base/words.ts";
import { editToUndo, useAnnotations } from "../base/annotations.ts";
import { typeSearch } from "../base/searching.ts";
import { SearchHelp } from "./search-help.tsx";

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

function Recording() {
  const session = useLab((state) => state.lab?.session ?? null);
  if (session === null) return null;
  const { name, recording, note } = session;
  if (!recording) {
    return (
      <Tooltip text={note ?? "What happens now is not recorded."}>
        <span className={styles["notRecording"]}>Not recording</span>
      </Tooltip>
    );
  }
  return (
    <Tooltip text={`Recording as “${name}”. Click to keep what was recorded so far.`} keys="Ctrl+S">
      <Button variant="quiet" onClick={() => runCommand("session.save")}>
        <Circle className={styles["recording"]} fill="currentColor" aria-hidden />
        <span className={styles["word"]}>Recording</span>
      </Button>
    </Tooltip>
  );
}

/** The number of events that match the search, and the position of the selected one, counted from the newest. */
function Found({ search }: { readonly search: string }) {
  const matches = useMatches(
    useLab((state) => state.history),
    search,
  );
  const selected = useLab(({ selection }) => (selection?.kind === "event" ? selection.id : null));
  const place = selected !== null && matches.has(selected) ? [...matches].toReversed().indexOf(selected) : -1;
  return (
    <output className={styles["found"]}>
      {place === -1
        ? groupedCount(matches.size)
        : `${groupedCount(place + 1)} of ${groupedCount(matches.size)}`}
    </output>
  );
}

function SearchField() {
  const search = useLab((state) => state.search);
  const setSearch = useLab((state) => state.setSearch);
  return (
    <search className={styles["search"]}>
      <Search aria-hidden />
      <input
        data-search
        type="text"
        aria-label="Search the events"
        placeholder="Search events, keys, nodes"
        spellCheck={false}
        value={search}
        onChange={(event) => typeSearch(event.target.value)}
        onKeyDown={(event) => {
          // Enter goes to the newest match first and then back in time.
          if (event.key === "Enter") selectMatch(event.shiftKey ? 1 : -1);
          if (event.key !== "Escape") return;
          setSearch("");
          event.currentTarget.blur();
        }}
      />
      {search !== "" && <Found search={search} />}
      {search !== "" && <IconButton icon={X} label="Clear the search" onClick={() => setSearch("")} />}
      <SearchHelp />
    </search>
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
  const state = useMenuState();
  const isLive = state.mode.kind === "live";
  return (
    <header className={styles["toolbar"]}>
      <h1 className={styles["brand"]} aria-label="Lightcone">
        <Mark />
        <span>Lightcone</span>
      </h1>
      {isLive && <LiveControls />}
      <span className={styles["gap"]} />
      {isLive && <Recording />}
      <SearchField />
      <TransferMenu />
      <IconButton
        icon={SquareTerminal}
        label="Command palette"
        keys="Ctrl+Shift+P"
        onClick={() => runCommand("palette")}
      />
      <Menu entries={viewMenu(state)}>
        <Button variant="quiet" icon={Settings2} aria-label="View and help">
          <ChevronDown className={styles["chevron"]} aria-hidden />
        </Button>
      </Menu>
    </header>
  );
}

/** The menu Load. Its button says whether the load runs, and at which rate. */
import { describeUnsent } from "../../shared/trace/words/lab-sentences.ts";
import { isByHand } from "../actions/waiting.ts";
import { commandItem, findCommand } from "../base/commands.ts";
import { isSupported } from "../base/features.ts";
import { groupedCount } from "../base/format.ts";
import { type LabStore, labStore, useLab } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import styles from "./lab-bar.module.css";
import { clientCommandIds } from "./load-commands.ts";
import { MenuButton } from "./menu-button.tsx";
import { loadRates } from "./speeds.ts";

const overloadEntries = (state: LabStore): MenuEntry[] => [
  "separator",
  { heading: "Client" },
  ...clientCommandIds.map((id) => commandItem(id, state, undefined, findCommand(id)?.choice)),
  "separator",
  commandItem("load.capacity", state),
];

function loadEntries(): MenuEntry[] {
  const state = labStore.getState();
  return [
    commandItem("load.toggle", state),
    "separator",
    { heading: "Operations a second" },
    ...loadRates.map((rate) => commandItem(`load.rate.${rate}`, state, undefined, String(rate))),
    ...(isSupported({ needs: ["ring"] }, state) ? overloadEntries(state) : []),
    "separator",
    commandItem("check.run", state),
  ];
}

export function LoadMenu() {
  const load = useLab(({ lab }) => (lab?.load.running === true ? lab.load : null));
  const isPaused = useLab(isByHand);
  const notes = [
    ...(load?.skipped === undefined ? [] : [`${groupedCount(load.skipped)} not sent`]),
    ...(load === null || load.to === "all" ? [] : ["to running nodes"]),
  ];
  return (
    <MenuButton entries={loadEntries}>
      Load: {load === null ? "off" : isPaused ? "paused" : `${load.opsPerSecond} ops/s`}
      {notes.length > 0 && !isPaused && (
        <span
          className={styles["conditions"]}
          title={
            load?.skipped === undefined
              ? notes.join("\n")
              : [describeUnsent(load.skipped), ...notes.slice(1)].join("\n")
          }
        >
          {notes.join(" · ")}
        </span>
      )}
    </MenuButton>
  );
}
